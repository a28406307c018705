import { defineTexts, paragraph } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import { firstAfter, SECOND } from '../../signals/time.ts';
import type { Timeline } from '../../signals/timeline.ts';
import type { Signals } from '../../hypotheses/check.ts';
import { explained, nodeList } from '../../signals/seen.ts';
import { uniqueIds } from '../../basics/distinct.ts';
import { type End, NODE_QUIET_MS, quietEnd } from '../../signals/episodes.ts';
import { causeCheck, clearestOf, lastEnd, type Particulars, refusalEnd } from './namedCause.ts';
import { type CauseEpisode, type Errors, isForbidden, type ReportedCause } from './reportedCauses.ts';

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
export const certificate = causeCheck({ kinds: ['certificate_expired', 'certificate_wrong_name'], endOf, describe });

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
function endOf(timeline: Timeline, errors: Errors, overdueMs: number): End | null {
  const last = errors.at(-1)!.report;
  // The node's own warning is logged once, and holds until a restart. Callers repeat their last error for a while after that.
  const warning = errors.findLast(({ report }) => report.says.has('own_certificate_expired'));
  const times = holdersOf(timeline, errors).map((id) => {
    const { starts, work, contacts } = timeline.node(id);
    const start = firstAfter(starts, (warning ?? last).at + SAME_START_MS);
    const reached = contacts.find(({ at, by }) => by !== null && at > (start ?? last).at)?.at;
    return start === undefined ? (warning ? null : reached) : (firstAfter(work, start.at)?.at ?? reached);
  });
  if (times.length === 0) {
    return refusalEnd(timeline, errors, overdueMs);
  }
  return lastEnd([...times, last.at]) ?? (warning ? null : quietEnd(timeline, last, NODE_QUIET_MS));
}

function describe({ timeline }: Signals, { errors }: CauseEpisode): Particulars {
  const { cause, kind } = clearestOf(errors);
  const nodes = holdersOf(timeline, errors);
  const isExpired = kind === 'certificate_expired';
  // An address may lead to another node, so only the names in a certificate say whose it is.
  const owners = uniqueIds(certifiedIn(timeline, clearestOf(errors)).filter((id) => isKnown(timeline, id)));
  const isOfOther = nodes.length === 1 && owners.length === 1 && owners[0] !== nodes[0];
  const values = { nodes: nodeList(nodes), owner: nodeList(owners) };
  return {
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
      nodes.length > 1 ? TEXTS.forEach(values) : null,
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
  };
}

/** Go's peers refuse an expired client without naming it. */
function expiredClients({ evidence: { certificates } }: Timeline, errors: Errors): Text | null {
  const { at, says } = errors[0]!.report;
  const named = uniqueIds(errors.map((one) => one.report.refused ?? one.transaction?.summary.creator ?? null));
  const last = certificates.findLast(({ identity, notAfter }) => identity !== null && Date.parse(notAfter) <= at);
  // Offer no candidates for a TLS error, because blocks do not contain the TLS certificates of clients.
  const expired = says.has('caller_address') ? [] : certificates.filter(({ notAfter }) => notAfter === last?.notAfter);
  const ids = named.length > 0 ? named : uniqueIds(expired.map(({ identity }) => identity));
  const clients = { list: ids.slice(0, MAX_CERTIFICATES).map((client) => ({ client })) };
  return ids.length === 0 ? null : (named.length > 0 ? TEXTS.callers : TEXTS.candidates)({ clients });
}

/** Several certificates often expire together, or lack their host names for the same reason. */
function furtherExplanations(errors: Errors): Text[] {
  const texts = [clearestOf(errors), ...errors].map(({ cause, report }) => explained(cause, report));
  const distinct = new Map(texts.map((text) => [JSON.stringify(text).replace(/\d{4}-[\d-]+T[\d:]+Z/g, ''), text]));
  return [...distinct.values()].slice(1, MAX_CERTIFICATES);
}
