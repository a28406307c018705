import type { ProposalCount } from '#diagnosis/verdict/evidence.ts';
import { PROPOSALS } from '../proposals.ts';
import { type MetricSample, parseSamples } from '#trace/metrics/prometheusText.ts';
import type { SampleHistory } from './sampleHistory.ts';

/** A history splits a metric by one label, so each value of `success` becomes a metric of its own. */
const metricOf = (success: string | undefined): string => `${PROPOSALS}:${success}`;

export const PROPOSAL_SERIES = ['true', 'false'].map(
  (success) => ({ metric: metricOf(success), how: 'rate', by: 'chaincode' }) as const,
);

/** Adds the samples of `PROPOSAL_SERIES`. */
export function* withProposalSeries(samples: Iterable<MetricSample>): Generator<MetricSample> {
  for (const sample of samples) {
    yield sample;
    if (sample.name === PROPOSALS) {
      yield { ...sample, name: metricOf(sample.labels['success']) };
    }
  }
}

export const scrapedProposals = (history: SampleHistory, since: number): ProposalCount[] =>
  [true, false].flatMap((isEndorsed) =>
    Array.from(history.lastGauges(metricOf(String(isEndorsed))).values, ([chaincode, total]) => ({
      chaincode,
      isEndorsed,
      total,
      recent: history.increaseSince(metricOf(String(isEndorsed)), chaincode, since),
    })),
  );

/** Returns the counters of a single scrape. `recent` is 0, because one scrape cannot show an increase. */
export const proposalsIn = (text: string): ProposalCount[] =>
  Array.from(parseSamples(text, new Set([PROPOSALS])), ({ labels, value }) => ({
    chaincode: labels['chaincode'] ?? '',
    isEndorsed: labels['success'] === 'true',
    total: value,
    recent: 0,
  }));
