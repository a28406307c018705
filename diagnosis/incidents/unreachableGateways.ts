import { hash } from 'node:crypto';
import { MINUTE_MS, SECOND_MS } from '#base/timeUnits.ts';
import type { ReportedCall } from '#trace/record/clientCall.ts';
import { defineTexts, paragraph } from '#trace/texts/templates.ts';
import { between, isoOf, overlaps, runsBy, runsOf } from '../signals/time.ts';
import type { Timeline } from '../signals/timeline.ts';
import type { TroubledTransaction } from '../signals/troubledTransaction.ts';
import type { Incident, Citation } from '../basics/incident.ts';
import { CANNOT_TELL } from '../basics/responsibility.ts';
import { asGuess, sideOfNodes } from '../responsibility/parties.ts';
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
  manyTitle: ['Applications report further calls that no gateway answered', '应用程序报告还有更多调用没有得到网关响应'],
  manyCause: [
    'Applications report unanswered calls for more than {count} combinations of gateway and channel at the same time, and no collected log shows these calls. This incident covers the combinations that have no incident of their own.',
    '应用程序报告同一时间有超过 {count} 个网关与通道组合的调用没有得到响应，已收集的日志中也没有这些调用。此故障汇总了没有单独故障记录的组合。',
  ],
  manyRemedy: [
    'Open the affected transactions to see the addresses. If they are not yours, find the sender of these spans. If FTL accepts spans without a token, require one (--otlp-token-file).',
    '请打开受影响的交易查看地址。如果这些地址不属于您，请找出这些 span 的发送方。如果 FTL 目前无需令牌即可接收 span，请要求使用令牌（--otlp-token-file）。',
  ],
  seen: ['The application {service} reported: “{error}”', '应用程序 {service} 报告：“{error}”'],
});

const MIN_CALLS = 3;
/** After this long without a failure, the incident ends even without a success, because the application may have been stopped. */
const SILENCE_MS = 5 * MINUTE_MS;
/** A success ends the incident only after a pause in the failures, because several applications may share an identity. */
const MIN_PAUSE_MS = 30 * SECOND_MS;
/**
 * Spans can name any number of gateways and channels. At one time, this many known peers and this many other gateways have their own
 * incident, so that invented names do not displace a real peer. All others share one incident.
 */
const MAX_GATEWAYS = 10;

type Failure = ReportedCall & { readonly at: number; readonly channel: string; readonly txId: string };
/** Failures in order of time, without a long pause between them. */
type Run = readonly Failure[];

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
  const { followedSince, readAt = Infinity } = timeline.evidence;
  const latest = (followedSince === null ? readAt : timeline.at) + MINUTE_MS;
  const failures = reported.flatMap(({ at, summary: { channel, txId }, details }) =>
    details?.unanswered === undefined || at > latest ? [] : { ...details.unanswered, at, channel, txId },
  );
  const runs = runsBy(failures, ['channel', 'address', 'gateway'], isApart)
    .filter(({ length }) => length >= MIN_CALLS)
    .toSorted((a, b) => a[0]!.at - b[0]!.at);
  const classes = Map.groupBy(runs, ([first]) => peerOf(timeline, first!).peer !== undefined);
  const surplus = new Set<Run>(classes.values().flatMap(beyondLimit));
  const combined = [...surplus].flat().toSorted((a, b) => a.at - b.at);
  return [
    ...runs.filter((run) => !surplus.has(run)).map((run) => describe(timeline, run, others)),
    ...runsOf(combined, isApart).map((run) => describeCombined(timeline, run)),
  ];
}

const isApart = (earlier: Failure, later: Failure): boolean => later.at - earlier.at > SILENCE_MS;

/** The runs that begin while `MAX_GATEWAYS` others last. @param runs sorted by start */
function* beyondLimit(runs: readonly Run[]): Generator<Run> {
  let lasting: Run[] = [];
  for (const run of runs) {
    lasting = lasting.filter((earlier) => !isApart(earlier.at(-1)!, run[0]!));
    if (lasting.length < MAX_GATEWAYS) {
      lasting.push(run);
    } else {
      yield run;
    }
  }
}

function peerOf({ evidence, nodes }: Timeline, { address, gateway: name }: Failure) {
  const { id } = evidence.network.resolve({ kind: 'peer', ...(name === undefined ? { address } : { name }) });
  return { id, peer: nodes.find((node) => node.id === id) };
}

function describe(timeline: Timeline, run: Run, others: readonly Incident[]): TiedIncident {
  const [first, last] = [run[0]!, run.at(-1)!];
  const { channel, address, gateway: name, at: from } = first;
  const { id, peer } = peerOf(timeline, first);
  const isFaulty = others.some(
    (one) => one.severity !== 'warning' && one.nodes.includes(id) && overlaps(periodOf(one), { from, to: last.at }),
  );
  const hasWorked = between(peer?.life ?? [], from, last.at).length > 0;
  const recoveredAt = recoveryOf(timeline, run);
  const isSilent = recoveredAt === null && timeline.at - last.at > SILENCE_MS;
  const to = isSilent ? last.at : recoveredAt;
  const gateway = peer === undefined ? { quote: name ?? address } : { node: id };
  const side = isFaulty || hasWorked ? sideOfNodes(timeline, [id], isFaulty ? 'own_node' : 'own_connection') : null;
  return incidentOf(run, [channel, address, name], to, {
    // The gateway's own incident already alerts somebody.
    severity: isFaulty ? 'warning' : 'error',
    channel,
    place: { ...NOWHERE, nodes: peer === undefined ? [] : [id] },
    responsibility: asGuess(side ?? CANNOT_TELL),
    title: TEXTS.title({ gateway }),
    cause: paragraph(
      TEXTS.cause({ count: run.length, address: { quote: address } }),
      isFaulty ? TEXTS.faulty({ gateway }) : hasWorked ? TEXTS.working({ gateway }) : TEXTS.unknown(),
      isSilent ? TEXTS.silent() : null,
    ),
    remedy: TEXTS.remedy({ address: { quote: address } }),
  });
}

/** Its texts neither name nor count the gateways, because some may be on channels that a reader cannot see. */
function describeCombined(timeline: Timeline, run: Run): TiedIncident {
  const { at, channel } = run.at(-1)!;
  const isSilent = timeline.at - at > SILENCE_MS;
  return incidentOf(run, [], isSilent ? at : null, {
    severity: 'error',
    channel: run.every((failure) => failure.channel === channel) ? channel : null,
    place: NOWHERE,
    responsibility: CANNOT_TELL,
    title: TEXTS.manyTitle(),
    cause: paragraph(TEXTS.manyCause({ count: MAX_GATEWAYS }), isSilent ? TEXTS.silent() : null),
    remedy: TEXTS.manyRemedy(),
  });
}

const NOWHERE: Incident['place'] = { stage: null, party: null, organization: null, nodes: [], chaincode: null };

/** @param subject determines the ID, together with the start */
function incidentOf(
  run: Run,
  subject: readonly (string | undefined)[],
  to: number | null,
  description: Pick<Incident, 'severity' | 'channel' | 'place' | 'responsibility' | 'title' | 'cause' | 'remedy'>,
): TiedIncident {
  const [first, last] = [run[0]!, run.at(-1)!];
  const affected = run.map(({ channel, txId }) => ({ channel, txId, effect: 'rejected' as const }));
  const incident: Incident = {
    id: hash('sha256', JSON.stringify([...subject, first.at])).slice(0, 12),
    kind: 'gateway_unreachable',
    area: 'peers',
    nodes: [],
    certainty: 'unknown',
    from: isoOf(first.at),
    to: to === null ? null : isoOf(to),
    relapses: 0,
    ...description,
    transactions: countEffects(affected),
    // Only the applications that report their calls are counted.
    isCountPartial: true,
    evidence: [first, last].map(observationOf),
    clues: [],
    lanes: [],
    blockTimes: [],
  };
  return { incident, affected, related: [] };
}

/** The start of the creator's next successful transaction according to blocks or logs; null if there is none yet. */
function recoveryOf({ evidence, at: now }: Timeline, run: Run): number | null {
  const { at, channel, creator } = run.at(-1)!;
  const usualPause = (at - run[0]!.at) / (run.length - 1);
  if (creator === undefined || (evidence.followedSince !== null && now - at < Math.max(MIN_PAUSE_MS, 2 * usualPause))) {
    return null;
  }
  const success = evidence.firstSuccess({ after: at, channel, participant: creator });
  return success !== null && success - at <= SILENCE_MS ? success : null;
}

const observationOf = ({ at, channel, service = '', status, error = status, record }: Failure): Citation => ({
  at: isoOf(at),
  node: null,
  text: TEXTS.seen({ service: { quote: service }, error: { quote: error } }),
  records: [record],
  about: { channel, starter: null },
});
