import { useEffect } from 'react';
import { Link, useNavigate } from 'react-router';
import { searchOf } from '#trace/figures.ts';
import { useChannels } from '../shared/api/channels.ts';
import type { BlockDetails } from '../shared/api/types.ts';
import { formatValue } from '../shared/metrics/panel.ts';
import { hiddenTexts } from '../shared/model/hidden.ts';
import { useNodeName } from '../shared/parts/useNodeNames.ts';
import { blockPath, blocksPath, channelPath } from '../shared/model/paths.ts';
import { formatDateTime, formatDuration } from '../shared/model/time.ts';
import { userText } from '../shared/model/userText.ts';
import { Figure } from '../shared/parts/figure.tsx';
import { useBlockTransactions } from './blockQueries.ts';
import { GoToBlock } from './goToBlock.tsx';
import { contradictionsOf } from './model/contradictions.ts';
import { outcomeCounts } from './model/txRows.ts';
import { OutcomeCountsView } from './outcomeCountsView.tsx';
import { blockTexts } from './texts.ts';

const { text } = blockTexts;

/** The block's number, its result in one sentence, and links to other blocks. */
export function BlockHeader({ block }: { readonly block: BlockDetails }) {
  const { channel, number, txCount, hidden, signedBy, missing } = block;
  const nameOf = useNodeName();
  const namesOf = (ids: readonly string[]) => ids.map(nameOf).join(', ');
  const signers = signedBy.length === 0 ? [] : [text('signedBy', { orderers: namesOf(signedBy) })];
  const lacking = { peers: namesOf(missing), count: missing.length };
  // Link to the search only if it finds all transactions. It omits those that no record names, and finds a duplicate ID only in its first
  // block.
  const isListed = useBlockTransactions(channel, number).data?.length === txCount;
  const search = isListed ? searchOf('total', { channel, block: String(number) }) : null;
  return (
    <section className="panel pad block-header" aria-label={text('block', { number })}>
      <div className="header-line">
        <h1>{text('block', { number })}</h1>
        <Link className="what" to={channelPath(channel)}>
          {userText(channel)}
        </Link>
        <span>
          {txCount === null ? (
            text('transactionsUnknown')
          ) : (
            <Figure count={txCount} search={search}>
              {hidden === undefined
                ? text('transactions', { count: txCount })
                : hiddenTexts.text('ownTransactions', { count: txCount })}
            </Figure>
          )}
        </span>
        {block.dataBytes !== null && <span title={text('sizeHint')}>{formatValue(block.dataBytes, 'bytes')}</span>}
        <OutcomeCountsView counts={outcomeCounts(block)} />
        <BlockNavigation channel={channel} number={number} />
      </div>
      <p className="conclusion">
        {[creationOf(block, namesOf), ...signers, ...commitsOf(block)].join(text('betweenSentences'))}
      </p>
      {block.discarded.map(({ orderer, at }) => (
        <p key={`${orderer} ${at}`} className="conclusion muted">
          {text('discarded', { orderer: nameOf(orderer), time: formatDateTime(at), number })}
        </p>
      ))}
      {missing.length > 0 && block.settlesAt === null && (
        <p className="conclusion bad-text">
          <span aria-hidden="true">{'⚠ '}</span>
          <b>{text(missing.length <= 3 ? 'missingOnPeers' : 'missingOn', lacking)}</b>
        </p>
      )}
      {contradictionsOf(block).map((one) => (
        <p key={one} className="conclusion bad-text">
          <span aria-hidden="true">{'✘ '}</span>
          <b>{text(one, { number: number - 1 })}</b>
        </p>
      ))}
    </section>
  );
}

const PROPOSED = { block: 'proposedInView', leader: 'proposedByLeader', record: 'proposedAsRecorded' } as const;

function creationOf(block: BlockDetails, namesOf: (ids: readonly string[]) => string): string {
  const { number, ordering, firstSeenAt, createdBy, createdBySource, bft } = block;
  // A single BFT orderer's record does not override the block itself or the other orderers' records.
  const created = ordering.filter(
    ({ stage, orderer }) => stage === 'created' && (bft === undefined || orderer === createdBy),
  );
  const creators = [...new Set(created.map(({ orderer }) => orderer))];
  const [only] = created;
  if (only === undefined && createdBy !== null) {
    const proposed = text(PROPOSED[createdBySource ?? 'leader'], { orderer: namesOf([createdBy]) });
    return `${formatDateTime(firstSeenAt)}. ${proposed}`;
  }
  if (only === undefined) {
    return number === 0 ? text('genesis') : `${formatDateTime(firstSeenAt)}. ${text('creatorUnknown')}`;
  }
  if (creators.length > 1) {
    return text('createdBySeveral', { orderers: namesOf(creators) });
  }
  return text('createdAt', { orderer: namesOf(creators), time: formatDateTime(only.at) });
}

/** Says that all peers committed the block only if that is known of every known peer. */
function commitsOf({ commits, missing, unobserved, spreadUs, number }: BlockDetails): string[] {
  const committed = commits.length;
  const count = committed + missing.length + unobserved.length;
  if (committed === 0) {
    return [text('onNone')];
  }
  const late = commits.filter(({ catchUp }) => catchUp).length;
  const parts = [committed === count ? text('onAll', { count }) : text('onSome', { committed, count })];
  // Each peer commits the genesis block when it joins, so the delay between those commits is meaningless.
  if (number > 0 && late > 0) {
    parts.push(text('caughtUp', { count: late }));
  }
  if (number > 0 && spreadUs !== null) {
    parts.push(text(late > 0 ? 'othersWithin' : 'within', { spread: formatDuration(spreadUs) }));
  }
  parts.push(text('stop'));
  return [parts.join(''), ...(unobserved.length === 0 ? [] : [text('unknownOn', { count: unobserved.length })])];
}

/** Links to the previous and the next block. The arrow keys open them too. */
export function BlockNavigation({ channel, number }: { readonly channel: string; readonly number: number }) {
  const navigate = useNavigate();
  const channels = useChannels();
  const height = channels.data?.items.find((one) => one.channel === channel)?.height;
  const previous = number > 0 && (height === undefined || number <= height) ? blockPath(channel, number - 1) : null;
  // Offer the next block while the height is unknown, because that block may exist.
  const next = height === undefined || number + 1 < height ? blockPath(channel, number + 1) : null;
  useEffect(() => {
    const press = (event: KeyboardEvent) => {
      const to = { ArrowLeft: previous, ArrowRight: next }[event.key] ?? null;
      const isModified = event.altKey || event.ctrlKey || event.metaKey || event.shiftKey;
      if (to !== null && !isModified && !usesArrows(event.target)) {
        void navigate(to);
      }
    };
    window.addEventListener('keydown', press);
    return () => window.removeEventListener('keydown', press);
  }, [previous, next, navigate]);
  return (
    <nav className="block-navigation" aria-label={text('neighbours')} title={text('byKeyboard')}>
      {previous !== null && <Link to={previous}>{`← ${text('previous', { number: number - 1 })}`}</Link>}
      {next !== null && <Link to={next}>{`${text('next', { number: number + 1 })} →`}</Link>}
      <Link to={blocksPath(channel)}>{text('allBlocks')}</Link>
      <GoToBlock channel={channel} />
    </nav>
  );
}

/** Whether the focused element itself needs the arrow keys: fields, and areas that scroll sideways. */
function usesArrows(target: EventTarget | null): boolean {
  return (
    target instanceof HTMLElement &&
    (target.closest('input, select, textarea, [role="combobox"]') !== null ||
      target.scrollWidth > target.clientWidth + 1)
  );
}
