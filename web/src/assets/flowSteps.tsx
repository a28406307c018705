import { quantityText } from '#ledger/assets/transferText.ts';
import { blocksText } from '#ledger/wording/periodText.ts';
import { withShortNames } from '#ledger/wording/shortNames.ts';
import { keyed, shownText } from '../shared/assets/transferParts.tsx';
import { shownLabel } from '../shared/names/longNames.tsx';
import { LinkButton } from '../shared/parts/linkButton.tsx';
import { Panel } from '../shared/parts/panel.tsx';
import { TraceLink } from '../shared/parts/transactionCells.tsx';
import { Party } from '../shared/assets/transferCells.tsx';
import { AmountCell, Table } from './assetParts.tsx';
import { Empty } from './certainty.tsx';
import type { Direction, Step } from './model/trail.ts';
import type { Choice } from './model/trailLayout.ts';
import { assetTexts } from './texts.ts';

interface Props {
  readonly direction: Direction;
  readonly steps: readonly Step[];
  readonly onChoose: (choice: Choice) => void;
}

/** One side of the graph as tables, which also work with a keyboard and link to the transactions. */
export function FlowSteps({ direction, steps, onChoose }: Props) {
  const text = assetTexts.useText();
  const isBack = direction === 'back';
  return (
    <Panel title={text(direction)}>
      {keyed(steps).map(({ item: step, key: depth }) => (
        <details key={depth} open>
          <summary className="pad">
            {text(`step_${direction}`, { number: depth + 1, name: shownLabel(step.account) })}
          </summary>
          {step.flows.length === 0 ? (
            <Empty answer={step} className="pad" />
          ) : (
            <Table columns={[isBack ? 'from' : 'to', 'amount', 'transfers', 'largestTransfer', 'follow']}>
              {keyed(step.flows).map(({ item: flow, key: index }) => (
                <tr key={index} aria-current={index === step.chosen}>
                  <td className="wrapping">
                    <Party account={flow.account} place={step} otherwise={isBack ? 'mint' : 'burn'} />{' '}
                    <small className="muted">{shownText(blocksText(flow))}</small>
                  </td>
                  <td className="number">{shownText(quantityText(withShortNames(flow), step))}</td>
                  <AmountCell of={flow.count} />
                  <td>
                    <TraceLink of={{ channel: step.channel, txId: flow.txId }} />
                  </td>
                  <td data-column="follow">
                    {flow.account !== null && (
                      <LinkButton onClick={() => onChoose({ direction, depth, index })}>
                        {text(index === step.chosen ? 'followed' : 'follow')}
                      </LinkButton>
                    )}
                  </td>
                </tr>
              ))}
            </Table>
          )}
          {step.more > 0 && <p className="pad muted">{text('smallerFlows', { count: step.more })}</p>}
        </details>
      ))}
    </Panel>
  );
}
