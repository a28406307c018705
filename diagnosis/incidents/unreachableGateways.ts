import { hash } from 'node:crypto';
import type { ReportedCall } from '#trace/record/clientCall.ts';
import { defineTexts, paragraph } from '#trace/texts/templates.ts';
import { between, isoOf, MINUTE, overlaps, runsBy, SECOND } from '../signals/time.ts';
import type { Timeline } from '../signals/timeline.ts';
import type { TroubledTransaction } from '../signals/troubledTransaction.ts';
import type { Incident, Observation } from './incident.ts';
import { countEffects, periodOf, type TiedIncident } from './stored/storedIncident.ts';

const TEXTS = defineTexts('incident.gateway', {
  title: ['An application reports that it cannot reach its gateway {gateway}', '应用程序报告无法访问其网关 {gateway}'],
  cause: [
    'The application reports that at least {count} calls to {address} got no response, and no collected log shows them.',
    '应用程序报告至少有 {count} 次对 {address} 的调用没有得到响应，已收集的日志中也没有这些调用。',
  ],
  working: [
    '{gateway} kept working, so the fault is probably between the application and this peer.',
    '{gateway} 在此期间仍在工作，因此故障很可能位于应用程序与该节点之间。',
  ],
  faulty: ['Another incident concerns {gateway} at the same time.', '同一时间另有一起故障涉及 {gateway}。'],
  unknown: ['No record shows whether the gateway was working.', '没有记录表明网关当时是否在工作。'],
  silent: ['The reports have stopped, but nothing proves a recovery.', '报告已停止，但没有证据表明已恢复。'],
  remedy: [
    'From the application’s host, check the address, DNS, firewalls, proxies and TLS settings for {address}.',
    '请在应用程序所在主机上检查 {address} 的地址、DNS、防火墙、代理和 TLS 设置。',
  ],
  seen: ['The application {service} reported: “{error}”', '应用程序 {service} 报告：“{error}”'],
});

const MIN_CALLS = 3;
/** After this long without a failure, the incident ends even without a success, because the application may have been stopped. */
const SILENCE_MS = 5 * MINUTE;
/** A success ends the incident only after a pause in the failures, because several applications may share an identity. */
const MIN_PAUSE_MS = 30 * SECOND;

type Failure = ReportedCall & { readonly at: number; readonly channel: string; readonly txId: string };

/**
 * Finds the applications that cannot reach their gateway. This is not a check, because spans can be invented or sampled: they must not
 * be weighed against the nodes' evidence, nor add to the cost of a node's fault.
 *
 * @param reported the transactions that only applications know, sorted by start
 * @param others the incidents that the nodes' evidence shows
 */
export function unreachableGateways(
  timeline: Timeline,
  reported: readonly TroubledTransaction[],
  others: readonly Incident[],
): TiedIncident[] {
  // A report from the future would keep an incident open until then.
  const latest = (timeline.evidence.followedSince === null ? Date.now() : timeline.at) + MINUTE;
  const failures = reported.flatMap(({ at, summary: { channel, txId }, details }) =>
    details?.unanswered === undefined || at > latest ? [] : { ...details.unanswered, at, channel, txId },
  );
  return runsBy(failures, ['channel', 'address', 'gateway'], (a, b) => b.at - a.at > SILENCE_MS)
    .filter(({ length }) => length >= MIN_CALLS)
    .map((run) => describe(timeline, run, others));
}

function describe(timeline: Timeline, run: readonly Failure[], others: readonly Incident[]): TiedIncident {
  const [first, last] = [run[0]!, run.at(-1)!];
  const { channel, address, gateway: name, at: from } = first;
  const { id } = timeline.evidence.network.resolve({ kind: 'peer', ...(name === undefined ? { address } : { name }) });
  const peer = timeline.nodes.find((node) => node.id === id);
  const isFaulty = others.some(
    (one) => one.severity !== 'warning' && one.nodes.includes(id) && overlaps(periodOf(one), { from, to: last.at }),
  );
  const hasWorked = between(peer?.life ?? [], from, last.at).length > 0;
  const recoveredAt = recoveryOf(timeline, run);
  const isSilent = recoveredAt === null && timeline.at - last.at > SILENCE_MS;
  const to = isSilent ? last.at : recoveredAt;
  const gateway = peer === undefined ? { quote: name ?? address } : { node: id };
  const affected = run.map(({ txId }) => ({ channel, txId, effect: 'rejected' as const }));
  const incident: Incident = {
    id: hash('sha256', JSON.stringify([channel, address, name, from])).slice(0, 12),
    kind: 'gateway_unreachable',
    area: 'peers',
    // The gateway's own incident already alerts somebody.
    severity: isFaulty ? 'warning' : 'error',
    channel,
    nodes: [],
    certainty: 'unknown',
    place: { stage: null, party: null, organization: null, nodes: peer === undefined ? [] : [id], chaincode: null },
    from: isoOf(from),
    to: to === null ? null : isoOf(to),
    relapses: 0,
    title: TEXTS.title({ gateway }),
    cause: paragraph(
      TEXTS.cause({ count: run.length, address: { quote: address } }),
      isFaulty ? TEXTS.faulty({ gateway }) : hasWorked ? TEXTS.working({ gateway }) : TEXTS.unknown(),
      isSilent ? TEXTS.silent() : null,
    ),
    remedy: TEXTS.remedy({ address: { quote: address } }),
    transactions: countEffects(affected),
    evidence: [first, last].map(observationOf),
    clues: [],
    lanes: [],
    blockTimes: [],
  };
  return { incident, affected, related: [] };
}

/** The start of the creator's next successful transaction according to blocks or logs; null if there is none yet. */
function recoveryOf({ evidence, at: now }: Timeline, run: readonly Failure[]): number | null {
  const { at, channel, creator } = run.at(-1)!;
  const usualPause = (at - run[0]!.at) / (run.length - 1);
  if (creator === undefined || (evidence.followedSince !== null && now - at < Math.max(MIN_PAUSE_MS, 2 * usualPause))) {
    return null;
  }
  const success = evidence.firstSuccess({ after: at, channel, participant: creator });
  return success !== null && success - at <= SILENCE_MS ? success : null;
}

const observationOf = ({ at, channel, service = '', status, error = status, record }: Failure): Observation => ({
  at: isoOf(at),
  node: null,
  text: TEXTS.seen({ service: { quote: service }, error: { quote: error } }),
  records: [record],
  about: { channel, starter: null },
});
