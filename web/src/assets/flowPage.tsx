import { Button } from 'antd';
import { transferTexts } from '../shared/assets/texts.ts';
import { AccountLink, keyed, TransferSentence } from '../shared/assets/transferParts.tsx';
import { PendingPage } from '../shared/parts/states.tsx';
import { TraceLink } from '../shared/parts/transactionCells.tsx';
import { usePageTitle } from '../shared/parts/usePageTitle.ts';
import { usePutAddress } from '../shared/parts/usePutAddress.ts';
import { AssetHead } from './assetHead.tsx';
import { AssetsFrame } from './assetsFrame.tsx';
import { FlowGraph } from './flowGraph.tsx';
import { FlowSteps } from './flowSteps.tsx';
import { choicesOf, type Direction, DIRECTIONS } from './model/trail.ts';
import type { Choice } from './model/trailLayout.ts';
import { useScope } from './scope.ts';
import { assetTexts } from './texts.ts';
import { useTrail } from './useTrail.ts';

/** One click follows the first, which is the largest, flow of the next five steps. */
const LARGEST_FLOWS = [0, 0, 0, 0, 0];

/** `/assets/:channel/:chaincode/flow?account=…&transfer=70:0&back=0.0&forward=1`: where an account's money came from, and where it went. */
export const FlowPage = () => (
  <AssetsFrame>
    <FollowedMoney />
  </AssetsFrame>
);

function FollowedMoney() {
  const text = assetTexts.useText();
  const scope = useScope();
  const put = usePutAddress('push');
  const query = useTrail(scope);
  usePageTitle(`FTL: ${transferTexts.text('follow')}`);
  const trail = query.data;
  if (trail === undefined) {
    return <PendingPage query={query} />;
  }
  const first = trail.forward[0]!;
  const steps = [...trail.back, ...trail.forward];
  const follow = (direction: Direction, depth: number, further: readonly number[]) =>
    put({ [direction]: [...choicesOf(trail[direction]).slice(0, depth), ...further].join('.') });
  // A second click on a followed flow closes its steps.
  const choose = ({ direction, depth, index }: Choice) =>
    follow(direction, depth, trail[direction][depth]?.chosen === index ? [] : [index]);
  const proof = first.mapping.isConfigured ? 'provenPath' : 'guessedPath';
  const omissions = new Map([first, ...steps].flatMap((step) => step.omissions).map((one) => [one.kind, one]));
  return (
    <>
      <AssetHead
        title={
          <>
            <AccountLink account={first.account} place={scope} /> / {transferTexts.text('follow')}
          </>
        }
        scope={scope}
        coverage={{ ...first, omissions: [...omissions.values()] }}
      >
        {keyed(trail.start).map(({ item, key }) => (
          <p key={key}>
            <TransferSentence transfer={item} source={first} /> ·{' '}
            <TraceLink of={{ channel: scope.channel, txId: item.txId }} />
          </p>
        ))}
        <p className="range-note">
          {text(steps.every(({ isProven }) => isProven) ? proof : 'possiblePath')}{' '}
          {trail.start.length === 0 && text('separateSides')}
        </p>
        <div className="header-line screen-only">
          {DIRECTIONS.map((direction) => (
            <Button
              key={direction}
              disabled={query.isPlaceholderData || (trail[direction].at(-1)?.flows[0]?.account ?? null) === null}
              onClick={() => follow(direction, Infinity, LARGEST_FLOWS)}
            >
              {text(`largest_${direction}`)}
            </Button>
          ))}
          {choicesOf(steps).length > 0 && (
            <Button onClick={() => put({ back: '', forward: '' })}>{text('reset')}</Button>
          )}
          <span className="muted">{text('flowHint')}</span>
        </div>
        <FlowGraph trail={trail} onChoose={choose} />
      </AssetHead>
      <div className="asset-columns">
        {DIRECTIONS.map((direction) => (
          <FlowSteps key={direction} direction={direction} steps={trail[direction]} onChoose={choose} />
        ))}
      </div>
    </>
  );
}
