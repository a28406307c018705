import type { Identity, PartialIdentity } from '../record/identity.ts';
import type { StoredRecord } from '../record/record.ts';
import { COMPLAINT_REASONS, type ComplaintReason } from '../record/recordedConsensus.ts';
import type { ChannelConfig } from '../record/recordedNetwork.ts';
import type { Folds } from './folds.ts';

/** An orderer's report of the channel's consensus leader from some time on. */
export interface LeaderReport {
  readonly at: string;
  readonly observer: string;
  /** Null if it had no leader, or complained about it (BFT). */
  readonly leader: Identity | null;
  /** Number of the BFT view, which only grows. */
  readonly view: number | undefined;
  /** Raft's term. Only FTL's own orderers report it. */
  readonly term?: number;
  /** The minimum time for which the leader had been silent when the orderer abandoned it; 0 if unknown. */
  readonly silenceMs: number;
  /** The complaint, if the report comes from one of FTL's own BFT orderers. */
  readonly complaint?: { readonly reason: ComplaintReason; readonly leader: Identity };
  /** The view began after a view change of this duration. Only FTL's own orderers report it. */
  readonly viewChangeUs?: number;
  /** The leaders rotate, and the orderer does not report each turn. */
  readonly rotates?: true;
}

/** The orderers of a channel by their consenter numbers. An orderer's own records take precedence over the configuration. */
export function consentersOf(
  channel: string,
  records: readonly StoredRecord[],
  configs: readonly ChannelConfig[],
  folds: Folds,
): Consenters {
  const orderers = new Map<number, PartialIdentity>();
  for (const { node, name, msp, address } of configs.flatMap(({ consenters = [] }) => consenters)) {
    const known = { ...(name !== undefined && { name }), ...(msp !== undefined && { msp }) };
    orderers.set(node, { kind: 'orderer', address, ...known });
  }
  return new Map([...orderers, ...folds.reduce(`consenters ${channel}`, records, ownNumbers)]);
}

type Consenters = ReadonlyMap<number, PartialIdentity>;

function ownNumbers(records: readonly StoredRecord[], before?: Consenters): Consenters {
  const orderers = new Map(before);
  for (const { record } of records) {
    const { sender, consensus } = record.ftl;
    if (consensus?.node !== undefined && sender) {
      orderers.set(consensus.node, { kind: 'orderer', ...sender });
    }
  }
  return orderers;
}

/** Returns when the orderer last heard from the leader that it abandoned. */
export function silenceBegan({ at, silenceMs }: LeaderReport): string {
  return silenceMs === 0 ? at : new Date(Math.max(0, Date.parse(at) - silenceMs)).toISOString().replace('Z', '000Z');
}

/** A placeholder for a consenter of which only the number is known. */
export const unnamedConsenter = (node: number): Identity => ({
  id: `consensus node ${node}`,
  kind: 'orderer',
  msp: null,
});

/**
 * @param records of one channel, sorted by time
 * @param configAt the channel's configuration at a time, if it was collected
 */
export function leaderReportsOf(
  records: readonly StoredRecord[],
  consenters: ReadonlyMap<number, Identity>,
  configAt: (time: string) => ChannelConfig | undefined,
  resolve: (partial: PartialIdentity) => Identity,
): LeaderReport[] {
  const reports: LeaderReport[] = [];
  for (const { record } of records) {
    const { point, sender, consensus, stage, source, error = '', duration_us: durationUs } = record.ftl;
    const at = record['@timestamp'];
    const isReport = point === 'leader.consensus' && consensus?.leader !== undefined;
    const reason = point === 'leader.complaint' ? COMPLAINT_REASONS.find((one) => one === stage) : undefined;
    const isLogged =
      record.ftl.event === 'no_leader' && source === 'log' && stage !== 'ended' && BFT_COMPLAINT.test(error);
    if (!sender || !(isReport || isLogged || reason !== undefined)) {
      continue;
    }
    const node = consensus?.leader ?? 0;
    const named = consenters.get(node) ?? unnamedConsenter(node);
    const isSilent = stage === 'timeout' || reason === 'heartbeat';
    reports.push({
      at,
      observer: resolve({ kind: 'orderer', ...sender }).id,
      leader: isReport && node !== 0 ? named : null,
      view: consensus?.view,
      ...(consensus?.term !== undefined && { term: consensus.term }),
      silenceMs: isSilent ? (durationUs ?? configAt(at)?.election_timeout_us ?? 0) / 1000 : (silenceIn(error) ?? 0),
      ...(reason !== undefined && { complaint: { reason, leader: named } }),
      ...(isReport && stage === 'view_change' && { viewChangeUs: durationUs ?? 0 }),
      ...(consensus?.rotation !== undefined && { rotates: true }),
    });
  }
  return reports;
}

/** Go's BFT orderer never logs that it has no leader, only that it complains about it. */
const BFT_COMPLAINT = /^Heartbeat timeout | expired, complaining about leader/;
/** Matches a duration of silence in the messages of Go's BFT orderer, FTL's peer, and FTL's consenters (if they lack `duration_us`). */
const SILENCE =
  /(?:last heartbeat was observed|^consenter \d+ has not responded for|not received within) (?:(\d+)h)?(?:(\d+)(?:m| min ))?(\d+(?:\.\d+)?)(?:s ago| s$)/;

/** Returns for how many milliseconds a node had not heard from another; null if its message does not say. */
export function silenceIn(message: string): number | null {
  const [, hours = 0, minutes = 0, seconds] = SILENCE.exec(message) ?? [];
  return seconds === undefined
    ? null
    : Math.floor(((Number(hours) * 60 + Number(minutes)) * 60 + Number(seconds)) * 1000);
}
