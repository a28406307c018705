import { Button } from 'antd';
import { Link } from 'react-router';
import type { KeyTransaction } from '../../../trace/keys/keyHistory.ts';
import type { Direction } from '../../../trace/keys/provenance.ts';
import type { Provenance } from '../shared/api/types.ts';
import { ContentValue } from '../shared/contents/contentValue.tsx';
import { displayNames } from '../shared/model/names.ts';
import { provenancePath } from '../shared/model/paths.ts';
import { formatDateTime } from '../shared/model/time.ts';
import { KeyLink } from '../shared/parts/keyLink.tsx';
import { TransactionLink, TransactionOutcome } from '../shared/parts/keyTransaction.tsx';
import { TableHead } from '../shared/parts/tableHead.tsx';
import type { Flow, FlowNode, Link as KeyVersion } from './model/flow.ts';
import { provenanceTexts } from './texts.ts';

interface Props {
  readonly flow: Flow;
  readonly direction: Direction;
  readonly onToggle: (node: FlowNode) => void;
}

/** One half of the graph as a table, with the values and the reasons why it ends. It also serves keyboard users. */
export function StepTable({ flow, direction, onToggle }: Props) {
  const text = provenanceTexts.useText();
  const steps = flow.steps.filter((step) => step.direction === direction);
  const hasValues = steps.some(({ links }) => links.some(({ value }) => value !== undefined));
  const names = displayNames(
    steps.flatMap(({ links }) =>
      links.flatMap(({ transactions }) => transactions.flatMap(({ creator }) => creator ?? [])),
    ),
  );
  const columns = [
    `from_${direction}`,
    `key_${direction}`,
    ...(hasValues ? (['value'] as const) : []),
    `other_${direction}`,
  ] as const;
  const other = (channel: string, transaction: KeyTransaction) => {
    const node = flow.nodes.find((one) => one.transaction.txId === transaction.txId);
    return (
      <li key={transaction.txId}>
        <TransactionLink channel={channel} of={transaction} /> ·{' '}
        {names.get(transaction.creator ?? '') ?? text('unknown')} · {text('block', { block: transaction.block })} ·{' '}
        {formatDateTime(transaction.time).slice(0, 19)}{' '}
        {transaction.code !== 'VALID' && <TransactionOutcome of={transaction} />}{' '}
        {node !== undefined && (
          <Button size="small" aria-expanded={node.state !== 'closed'} onClick={() => onToggle(node)}>
            {text(node.state === 'closed' ? 'follow' : 'close')}
          </Button>
        )}{' '}
        <Link to={provenancePath(channel, transaction.txId)} className="muted node-link">
          {text('startHere')}
        </Link>
      </li>
    );
  };
  return (
    <section className="panel" aria-label={text(direction)}>
      <h2 className="panel-title">{text(direction)}</h2>
      <div className="table-scroll">
        <table className="plain-table provenance-steps">
          <TableHead columns={columns} text={text} />
          {steps.map((step) => {
            const { channel, transaction, links } = step;
            const notes = notesOf(step);
            const head = (
              <td rowSpan={links.length + notes.length} className="provenance-from">
                <TransactionLink channel={channel} of={transaction} /> · {text('block', { block: transaction.block })}
              </td>
            );
            return (
              <tbody key={transaction.txId}>
                {links.map((link, n) => (
                  <tr key={JSON.stringify([link.namespace, link.collection, link.key])}>
                    {n === 0 && head}
                    <td>
                      <KeyLink
                        channel={channel}
                        namespace={link.namespace}
                        collection={link.collection}
                        name={link.key}
                      />
                    </td>
                    {hasValues && <td>{link.value && <ContentValue value={link.value} compact />}</td>}
                    <td>
                      <ul>{link.transactions.map((one) => other(channel, one))}</ul>
                      <span className="muted">{endOf(link, direction)}</span>
                    </td>
                  </tr>
                ))}
                {notes.map((note, n) => (
                  <tr key={note}>
                    {n + links.length === 0 && head}
                    <td colSpan={columns.length - 1} className="muted">
                      {note}
                    </td>
                  </tr>
                ))}
              </tbody>
            );
          })}
        </table>
      </div>
    </section>
  );
}

function notesOf({ links, limits, direction }: Provenance): string[] {
  const { text } = provenanceTexts;
  const isEmpty = links.length === 0 && !limits.includes('not_applied');
  return [...(isEmpty ? [text(`none_${direction}`)] : []), ...limits.map((limit) => text(`limit_${limit}`))];
}

/** Says why a version leads to no transaction, or to no further transactions. */
function endOf({ version, transactions, hasMore, possibleReader }: KeyVersion, direction: Direction): string | null {
  const { text } = provenanceTexts;
  if (possibleReader !== undefined) {
    return text('possibleReader', { id: possibleReader.slice(0, 8) });
  }
  if (hasMore) {
    return text('moreReaders');
  }
  if (transactions.length > 0) {
    return null;
  }
  if (direction === 'readers') {
    return text('noReader');
  }
  return version === null ? text('didNotExist') : text('writerUnknown', { block: version.split(':')[0] ?? '' });
}
