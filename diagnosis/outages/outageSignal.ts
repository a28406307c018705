import { defineTexts } from '#trace/texts/templates.ts';
import type { Failure } from '../signals/failures.ts';
import type { Lag } from '../signals/lags.ts';
import type { ProbeFailure } from '../signals/probeFailures.ts';
import type { Report } from '../signals/reports.ts';
import type { Seen } from '../signals/seen.ts';
import { isSilence } from '../signals/silences.ts';

/** The evidence of signals that have no log message to quote. Stored incidents contain the IDs of these texts. */
export const SIGNAL_TEXTS = defineTexts('incident.symptom', {
  lostLeader: ['{node} lost its leader {leader}', '{node} 失去了领导者 {leader}'],
  late: [
    'Block {block} was ordered, and {node} did not add it to its ledger in time',
    '区块 {block} 已排序，但 {node} 未及时将其写入账本',
  ],
});

/** An event that suggests that a node does not work. `judgeOutage` decides whether a node's signals prove an outage. */
export type OutageSignal = ReportedFailure | FailedContact | LateBlocks;

interface Signal {
  /** When the failure began. A timeout is dated back to the start of the wait, so this may be earlier than `seen.at`. */
  readonly at: number;
  /** The node that may have failed. */
  readonly node: string;
  /** The evidence that an incident shows for this signal. */
  readonly seen: Seen;
}

/** The node logged a failure itself (`own`), or it failed one of FTL's requests (`probe`). */
export interface ReportedFailure extends Signal {
  readonly type: 'own' | 'probe';
  readonly report: Report | ProbeFailure;
}

/** Another node could not reach the node. */
export interface FailedContact extends Signal {
  readonly type: 'failed_contact';
  /** The reporter, which is the node that tried. */
  readonly by: string;
  readonly channel: string | null;
  readonly failure: Failure;
  readonly source: Report['source'];
  /** The reporter has just started and has not reached the node yet, as happens in every start of a network. */
  readonly isEarly?: boolean;
  /**
   * The failure lasts until the reporter logs a success. A Raft leader calls twice a second and logs only the first failure, and FTL's
   * consenters do the same.
   */
  readonly holdsUntilSuccess?: boolean;
  /** The failure is the error of a gateway's call for one transaction. */
  readonly isOfCall?: true;
  /** The reporter found that a stream between the two orderers had already ended at some earlier time. */
  readonly isOfStream?: boolean;
  /** A follower only reported that the node is no longer its leader. */
  readonly isOfLostLeader?: true;
}

/** The node wrote or committed blocks late, or not at all. */
export interface LateBlocks extends Signal {
  readonly type: 'lag';
  readonly lag: Lag;
}

export const splitByType = (signals: readonly OutageSignal[]) => ({
  own: signals.flatMap((one) => (one.type === 'own' ? one.report : [])),
  probes: signals.flatMap((one) => (one.type === 'probe' ? one.report : [])),
  failedContacts: signals.filter((one) => one.type === 'failed_contact'),
  lags: signals.flatMap((one) => (one.type === 'lag' ? one.lag : [])),
});

/** The failures that `--probe` found. Unlike other signals, each is a period with its own end. */
export const probeFailuresIn = (signals: readonly OutageSignal[]): ProbeFailure[] =>
  signals.flatMap((one) => ('report' in one && 'topic' in one.report ? one.report : []));

export const isOnlyProbed = (signals: readonly OutageSignal[]): boolean =>
  signals.length > 0 && probeFailuresIn(signals).length === signals.length;

/** Whether only FTL's own requests show a fault: the requests of `--probe`, or requests to the node's operations port. */
export const isOnlySeenByFtl = (signals: readonly OutageSignal[]): boolean =>
  isOnlyProbed(signals) || (signals.length > 0 && signals.every((one) => 'report' in one && isSilence(one.report)));

/** Whether the signal only shows that the node lacks blocks. */
export const isOfLag = (signal: OutageSignal): boolean =>
  signal.type === 'lag' || ('report' in signal && signal.report.kind === 'behind');
