import { defineTexts, paragraph } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import { firstAfter, SECOND } from '../../signals/time.ts';
import type { Timeline } from '../../signals/timeline.ts';
import type { Check } from '../check.ts';
import { explained, type Hypothesis, nodeList, uniqueIds } from '../hypothesis.ts';
import { type End, type Episode, NODE_QUIET_MS, quietEnd } from './episodes.ts';
import { clearestOf, episodesOfCause, type Errors, lastEnd, namedCause, refusalEnd } from './namedCause.ts';
import { isForbidden, type ReportedCause, reportedCauses } from './reportedCauses.ts';

const TEXTS = defineTexts('incident.certificate', {
  expired: ['A certificate has expired', '证书已过期'],
  renew: [
    'Renew the certificate, and restart the node or client that uses it.',
    '更新证书，并重启使用它的节点或客户端。',
  ],
  holder: ['It is a certificate of {holder}.', '这是 {holder} 的证书。'],
  named: ['The certificate names {owner}.', '该证书上的名称属于 {owner}。'],
  misrouted: [
    'Check whether DNS, a proxy or NAT sends the calls for {nodes} to {owner}. Otherwise give {nodes} its own certificate.',
    '请检查 DNS、代理或 NAT 是否将发往 {nodes} 的调用转给了 {owner}。否则请为 {nodes} 配置其自己的证书。',
  ],
  callers: ['Refused calls came from {clients}.', '被拒绝的调用来自 {clients}。'],
  candidates: [
    'The error does not name the holder. Among the certificates in blocks, the last one to expire before the error belonged to {clients}.',
    '错误未指明持有者。在区块中出现过的证书里，此前最近过期的属于 {clients}。',
  ],
  forEach: ['This affects each of {nodes}.', '这涉及 {nodes} 中的每一个。'],
});

const MAX_CERTIFICATES = 3;
/** A warning this soon before a start belongs to that start, because an orderer checks its certificates just before it logs it. */
const SAME_START_MS = 2 * SECOND;

/** Finds certificates that have expired, or that lack the host name by which their node is called. */
export const certificate: Check = (signals) => {
  const { timeline } = signals;
  return episodesOfCause(
    timeline,
    reportedCauses(signals, 'certificate_expired', 'certificate_wrong_name'),
    ({ kind }) => kind,
    (_, errors, overdueMs) =>
      holdersOf(timeline, errors).length === 0 ? refusalEnd(timeline, errors, overdueMs) : renewedEnd(timeline, errors),
  ).map((episode) => hypothesisOf(timeline, episode));
};

function holdersOf(timeline: Timeline, errors: Errors): string[] {
  const all = uniqueIds(
    errors.map((one) => (one.kind === 'certificate_expired' ? expiredNode : misnamedNode)(timeline, one)),
  );
  // A handshake error gives only the IP address of a node that other errors name.
  const named = all.filter((id) => !/^(?:[\d.]+|\[.*\]):\d+$/.test(id));
  return named.length > 0 ? named : all;
}

/**
 * The node whose certificate has expired. The node logged the expiry itself, a caller refused its certificate, or it was called by the node
 * that refused it.
 */
function expiredNode({ names }: Timeline, { report: { node, other, says } }: ReportedCause): string | null {
  if (says.has('own_certificate_expired') || says.has('refused_as_expired')) {
    return node;
  }
  return says.has('tls') && other !== null && names.kindOf(other) !== 'chaincode' ? other : null;
}

const isKnown = ({ evidence }: Timeline, id: string): boolean => evidence.nodes.some((node) => node.id === id);

const certifiedIn = ({ names }: Timeline, { report: { says, certifiedNames } }: ReportedCause): string[] =>
  certifiedNames.map((name) => names.of({ ...(says.has('cluster_call') && { kind: 'orderer' }), name }));

/** A node that is called by a wrong name is identified by the names in its certificate. */
function misnamedNode(timeline: Timeline, error: ReportedCause): string | null {
  const [called, holders] = [error.report.other, certifiedIn(timeline, error)];
  const qualified = holders.find((id) => id.includes('.') && !/^[\d.]+$/.test(id));
  return called && ([called, ...holders].find((id) => isKnown(timeline, id)) ?? qualified ?? called);
}

/**
 * A node loads its certificates when it starts, so a restart can end the incident. Without its log, a caller that reaches it again is the
 * evidence.
 */
function renewedEnd(timeline: Timeline, errors: Errors): End | null {
  const last = errors.at(-1)!.report;
  // The node's own warning is logged once, and holds until a restart. Callers repeat their last error for a while after that.
  const warning = errors.findLast(({ report }) => report.says.has('own_certificate_expired'));
  const times = holdersOf(timeline, errors).map((id) => {
    const { starts, work, contacts } = timeline.node(id);
    const start = firstAfter(starts, (warning ?? last).at + SAME_START_MS);
    const reached = contacts.find(({ at, by }) => by !== null && at > (start ?? last).at)?.at;
    if (start === undefined) {
      return warning ? null : reached;
    }
    return firstAfter(work, start.at)?.at ?? reached;
  });
  return lastEnd([...times, last.at]) ?? (warning ? null : quietEnd(timeline, last, NODE_QUIET_MS));
}

function hypothesisOf(timeline: Timeline, episode: Episode<ReportedCause>): Hypothesis {
  const { errors } = episode;
  const { cause, kind } = clearestOf(errors);
  const nodes = holdersOf(timeline, errors);
  const isExpired = kind === 'certificate_expired';
  // An address may lead to another node, so only the names in a certificate say whose it is.
  const owners = uniqueIds(certifiedIn(timeline, clearestOf(errors)).filter((id) => isKnown(timeline, id)));
  const isOfOther = nodes.length === 1 && owners.length === 1 && owners[0] !== nodes[0];
  const values = { nodes: nodeList(nodes), owner: nodeList(owners) };
  return namedCause(timeline, episode, {
    area: 'certificates',
    nodes,
    title: cause?.title ?? TEXTS.expired(),
    details: [
      isOfOther ? TEXTS.named(values) : null,
      nodes.length === 1 && isExpired ? TEXTS.holder({ holder: { node: nodes[0]! } }) : null,
      nodes.length === 0 && isExpired ? expiredClients(timeline, errors) : null,
      ...furtherExplanations(errors),
    ],
    remedy: paragraph(
      isOfOther ? TEXTS.misrouted(values) : (cause?.remedy ?? TEXTS.renew()),
      nodes.length > 1 ? TEXTS.forEach({ nodes: nodeList(nodes) }) : null,
    ),
    fitOfOthers: (transaction) => {
      const isOfNode = transaction.errors.some(({ called, says }) =>
        called === null ? says.has('too_few_peers') : nodes.includes(called),
      );
      if (nodes.length > 0 && transaction.summary.state === 'rejected' && isOfNode) {
        return 'by_cause';
      }
      return isExpired && isForbidden(transaction) ? 'by_time' : null;
    },
  });
}

const clientList = (ids: readonly string[]) => ({ list: ids.map((client) => ({ client })) });

/** Go's peers refuse an expired client without naming it. */
function expiredClients({ evidence }: Timeline, errors: Errors): Text | null {
  const named = uniqueIds(
    errors.map(({ report, transaction }) => report.refused ?? transaction?.summary.creator ?? null),
  );
  if (named.length > 0) {
    return TEXTS.callers({ clients: clientList(named.slice(0, MAX_CERTIFICATES)) });
  }
  const { at, says } = errors[0]!.report;
  // Offer no candidates for a TLS error, because blocks do not contain the TLS certificates of clients.
  const expired = says.has('caller_address')
    ? []
    : evidence.certificates.filter(({ identity, notAfter }) => identity !== null && Date.parse(notAfter) <= at);
  const last = uniqueIds(
    expired.map(({ identity, notAfter }) => (notAfter === expired.at(-1)!.notAfter ? identity : null)),
  );
  return last.length === 0 ? null : TEXTS.candidates({ clients: clientList(last.slice(0, MAX_CERTIFICATES)) });
}

/** Several certificates often expire together, or lack their host names for the same reason. */
function furtherExplanations(errors: Errors): Text[] {
  const texts = [clearestOf(errors), ...errors].map(({ cause, report }) => explained(cause, report));
  const distinct = new Map(texts.map((text) => [JSON.stringify(text).replace(/\d{4}-[\d-]+T[\d:]+Z/g, ''), text]));
  return [...distinct.values()].slice(1, MAX_CERTIFICATES);
}
