import { median } from '#base/quantile.ts';
import { isSlow, MIN_EXCESS_US } from '#trace/topology/peerSpeeds.ts';
import type { Trace } from '#trace/trace.ts';
import type { AdviceOf, AdviceResult } from './advice.ts';
import { mean } from './orderedTransaction.ts';

const MIN_COMPARED = 10;
const MIN_SLOWEST_SHARE = 0.9;

type Endorsed = Pick<Trace, 'channel' | 'txId' | 'edges'>;

/**
 * Finds the peers that nearly always take longest. It compares the endorsers of the same transaction, so that a peer does not look slow
 * because it is asked for slower functions.
 * @param traces the newest first
 */
export function slowEndorsers(traces: readonly Endorsed[]): AdviceResult<'slow_endorser'> {
  const comparisons = traces.flatMap(comparisonsOf);
  const byNode = [...Map.groupBy(comparisons, ({ node }) => node)].filter(([, own]) => own.length >= MIN_COMPARED);
  if (byNode.length === 0) {
    return comparisons.length === 0 && traces.length >= MIN_COMPARED ? 'no_times' : 'too_few';
  }
  return byNode.flatMap(([node, own]): AdviceOf<'slow_endorser'> | [] => {
    const slowest = own.filter(({ ownUs, othersUs }) => ownUs > othersUs);
    const medianUs = roundedMedian(own.map((one) => one.ownUs));
    const othersUs = roundedMedian(own.map((one) => one.othersUs));
    const isAlways = slowest.length >= MIN_SLOWEST_SHARE * own.length;
    if (!isAlways || !isSlow({ count: own.length, medianUs, othersUs }, MIN_EXCESS_US.endorse)) {
      return [];
    }
    const savedUs = mean(own.map((one) => Math.max(0, one.ownUs - one.othersUs)))!;
    const [{ example }, compared] = [slowest[0]!, own.length];
    return { kind: 'slow_endorser', node, compared, slowest: slowest.length, medianUs, othersUs, savedUs, example };
  });
}

function comparisonsOf({ channel, txId, edges }: Endorsed) {
  const times = new Map<string, number>();
  for (const { point, to, status, durationUs } of edges) {
    if (point === 'endorse' && durationUs !== null && typeof status === 'number' && status < 400) {
      times.set(to, durationUs);
    }
  }
  return (times.size < 2 ? [] : [...times]).map(([node, ownUs]) => ({
    node,
    ownUs,
    othersUs: Math.max(...[...times].filter(([other]) => other !== node).map(([, us]) => us)),
    example: { channel, txId },
  }));
}

const roundedMedian = (values: readonly number[]): number => Math.round(median(values, 'higher')!);
