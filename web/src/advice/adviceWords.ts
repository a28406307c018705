import { namedKeyLabel } from '#ledger/names/withNames.ts';
import type { AdviceList } from '../shared/api/types.ts';
import { formatCount } from '../shared/model/countWords.ts';
import { commonName } from '../shared/model/names.ts';
import { formatDuration, formatMinute } from '../shared/model/time.ts';
import { userText } from '../shared/model/userText.ts';
import { adviceTexts } from './adviceTexts.ts';
import { calledWords } from './names.tsx';

export type Advice = AdviceList['items'][number];
export type BatchAdvice = Extract<Advice, { kind: 'batch' }>;
export type IndexAdvice = Extract<Advice, { kind: 'index' }>;

export interface AdviceWords {
  /** The recommended action. */
  readonly title: string;
  readonly seen: string;
  readonly effect: string;
  readonly limits: string;
}

const { text } = adviceTexts;

/** As in a channel's configuration: `2s`, `250ms`. */
export const timeoutWords = (us: number): string => (us % 1_000_000 === 0 ? `${us / 1_000_000}s` : `${us / 1000}ms`);

const sentences = (...all: readonly (string | false)[]): string => all.filter((one) => one !== false).join(' ');

export function adviceWords(advice: Advice): AdviceWords {
  switch (advice.kind) {
    case 'deltas': {
      const values = {
        key: userText(namedKeyLabel(advice.key)),
        namespace: userText(advice.namespace),
        functions: advice.functions.map(calledWords).join(', '),
        updates: formatCount(advice.updates),
        saved: formatCount(advice.saved),
      };
      const isOther = advice.value === 'other';
      return {
        title: text(`${advice.value}ValueTitle`, values),
        seen: sentences(text('deltasSeen', values), text(`${advice.value}ValueSeen`)),
        effect: text(isOther ? 'inTurnEffect' : 'deltasEffect', values),
        limits: text(isOther ? 'inTurnLimits' : 'deltasLimits'),
      };
    }
    case 'reorder': {
      const values = {
        first: calledWords(advice.first),
        second: calledWords(advice.second),
        saved: formatCount(advice.saved),
        conflicts: formatCount(advice.conflicts),
      };
      return {
        title: text(values.first === values.second ? 'reorderOwnTitle' : 'reorderTitle', values),
        seen: text('reorderSeen', values),
        effect: text('reorderEffect', values),
        limits: text('reorderLimits'),
      };
    }
    case 'submitted_queries': {
      const { latencyUs, endorseUs, conflicts } = advice;
      const values = { called: calledWords(advice), transactions: formatCount(advice.transactions) };
      return {
        title: text('queriesTitle', values),
        seen: text('queriesSeen', values),
        effect: sentences(
          latencyUs !== null &&
            text('queriesFaster', { from: formatDuration(latencyUs), to: formatDuration(endorseUs) }),
          text('queriesEffect', values),
          conflicts > 0 && text('queriesConflicts', { conflicts: formatCount(conflicts) }),
        ),
        limits: text('queriesLimits'),
      };
    }
    case 'slow_endorser': {
      const values = {
        node: userText(commonName(advice.node)),
        slowest: advice.slowest,
        compared: advice.compared,
        own: formatDuration(advice.medianUs),
        others: formatDuration(advice.othersUs),
        saved: formatDuration(advice.savedUs),
      };
      return {
        title: text('endorserTitle', values),
        seen: text('endorserSeen', values),
        effect: text('endorserEffect', values),
        limits: text('endorserLimits'),
      };
    }
    case 'index':
      return indexWords(advice);
    default:
      return batchWords(advice);
  }
}

function indexWords({ fields, nodes, lastAt, recorded }: IndexAdvice): AdviceWords {
  const values = {
    fields: userText(fields.join(', ')),
    nodes: userText(nodes.map(commonName).join(', ')),
    time: formatMinute(lastAt),
  };
  const title = text(fields.length === 0 ? 'indexUnknownTitle' : 'indexTitle', values);
  if (recorded === undefined) {
    return { title, seen: text('indexSeen', values), effect: text('indexEffect'), limits: text('indexLimits') };
  }
  const { chaincode, collection, transactions, last } = recorded;
  const figures = {
    chaincode: userText(collection === null ? chaincode : `${chaincode}/${collection}`),
    transactions: formatCount(transactions),
    returned: formatCount(last.returned),
    examined: formatCount(last.examined ?? 0),
    duration: formatDuration(last.durationUs),
  };
  return {
    title,
    seen: sentences(
      text('indexRecorded', { ...values, ...figures }),
      last.error === null && text(last.examined === null ? 'indexReturned' : 'indexExamined', figures),
    ),
    effect: text(last.error === null ? 'indexFewer' : 'indexSorts'),
    limits: sentences(text('indexRecordedLimits'), last.database === 'peer' && text('indexInPeer')),
  };
}

function batchWords(advice: BatchAdvice): AdviceWords {
  const { recorded, recommended, change } = advice;
  const values = {
    channel: userText(advice.channel),
    blocks: formatCount(recorded.blocks),
    byTimeout: formatCount(advice.cutByTimeout),
    byCount: formatCount(advice.cutByCount),
    fill: advice.medianFill,
    size: recorded.maxMessageCount,
    newSize: recommended.maxMessageCount,
    timeout: timeoutWords(recorded.timeoutUs),
    newTimeout: timeoutWords(recommended.timeoutUs),
    commit: formatDuration(advice.commitUs),
  };
  const blocks = text('blocksEffect', { from: values.blocks, to: formatCount(recommended.blocks) });
  if (change === 'larger_blocks') {
    return {
      title: text('sizeTitle', values),
      seen: text('sizeSeen', values),
      effect: blocks,
      limits: sentences(text('batchLimits'), text('sizeLimits')),
    };
  }
  const figure = recorded.latencyUs === null ? 'waitUs' : 'latencyUs';
  const times = { from: formatDuration(recorded[figure]), to: formatDuration(recommended[figure]) };
  const [before, after] = [recorded.conflicts ?? 0, recommended.conflicts];
  return {
    title: text('timeoutTitle', values),
    seen: text(advice.cutByCount > advice.cutByTimeout ? 'fullSeen' : 'timeoutSeen', values),
    effect: sentences(
      text(figure === 'waitUs' ? 'waitEffect' : 'latencyEffect', times),
      before > 0 && after !== null && text('conflictsEffect', { from: formatCount(before), to: formatCount(after) }),
      blocks,
    ),
    limits: sentences(text('batchLimits'), figure === 'waitUs' && text('clientClocks')),
  };
}
