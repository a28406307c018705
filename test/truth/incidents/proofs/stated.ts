// Proofs in which a node, a probe or the platform states the fault.
import type { IncidentKind } from '#diagnosis/basics/kinds.ts';
import { loadedEnds } from '../contraryRecords.ts';
import { isExit, isFailure, isStart, type Row } from '../recorded.ts';
import { areInTime, inTime, isBlamed, isOnChannel, type Proof } from './proof.ts';

/** The events and the words with which Fabric, gRPC and Go report each kind of fault. */
const WORDS: Partial<Record<IncidentKind, RegExp>> = {
  certificate_expired: /expired/i,
  certificate_revoked: /revoked/i,
  certificate_wrong_name: /valid for|not valid for any names|IP SANs|Common Name|altnames|subject alternative/i,
  chaincode_unavailable: /chaincode|container|builder|docker/i,
  channel_stopped: /channel_stopped|halt|panic/i,
  clock_skew: /timestamp|time ?window|not yet valid|clock/i,
  disk_full: /disk_full|no space left|quota/i,
  limit_reached: /too many|limit|exceed/i,
  orderer_not_consenter: /My height: /,
  orderer_removed: /consenter_removed|evict/i,
  state_database_unavailable: /state_database_unreachable|couchdb/i,
};

/** An error that ends in these words says only that a call failed. */
const VAGUE = /(?:deadline exceeded|context canceled|connection refused|i\/o timeout|EOF|timed out)\W*$/i;

/** The kinds that stand for any reason need an error that gives one. */
const states = (kind: IncidentKind, row: Row): boolean =>
  isFailure(row) &&
  (WORDS[kind]?.test(`${row.event} ${row.error}`) ?? (row.error !== undefined && !VAGUE.test(row.error)));

/** Each blamed node wrote one of the records. */
const byEachNode =
  (shows: (row: Row, kind: IncidentKind) => boolean): Proof =>
  (one, cited) => {
    const { incident, given } = one;
    const own = inTime(one, cited).filter((row) => shows(row, incident.kind) && isBlamed(one, row.writer));
    return (
      own.length === cited.length && incident.nodes.every((id) => own.some(({ writer }) => writer === given.name(id)))
    );
  };

export const endedProcess = byEachNode((row) => isExit(row) || isStart(row));
export const loggedExit = byEachNode(isExit);
export const loggedFault = byEachNode((row, kind) => row.point === 'node.event' && states(kind, row));

export const containerEvent =
  (events: RegExp): Proof =>
  (one, cited) =>
    areInTime(one, cited) &&
    cited.every(
      ({ container, stage }) =>
        container !== undefined &&
        stage !== 'ended' &&
        events.test(container.event) &&
        (one.incident.nodes.length === 0 || isBlamed(one, container.node)),
    );

export const statingError: Proof = (one, cited) =>
  areInTime(one, cited) &&
  cited.every((row) => row.writer !== undefined && isOnChannel(one, row) && states(one.incident.kind, row));

/** No node writes the record of a health check. */
export const statingResponse: Proof = (one, cited) =>
  areInTime(one, cited) &&
  cited.every((row) => row.writer === undefined && row.event !== 'not_answering' && states(one.incident.kind, row));

/** Each blamed node logged the end of a certificate, and the same process was refused after that time. */
export const refusedAfterEnd: Proof = (one, cited) =>
  one.incident.nodes.length > 0 &&
  one.incident.nodes.every((id) => {
    const line = cited.find(({ writer, trait }) => writer === one.given.name(id) && trait?.name === 'expiry');
    const [end, use] = [Date.parse(`${line?.trait!.value}Z`), line?.trait!.of === 'enrollment' ? 'identity' : 'tls'];
    const words = use === 'tls' ? /remote error: tls: / : /FORBIDDEN|unacceptable identity|denied/;
    return inTime(one, cited).some(
      ({ at, error = '' }) => words.test(error) && at >= end && loadedEnds(one.given, id, use, at).includes(end),
    );
  });

/** Each of two nodes reported a failure about the other. */
export const mutualFailures: Proof = (one, cited) => {
  const [a, b] = inTime(one, cited.filter(isFailure));
  return (
    a?.writer !== undefined &&
    b?.writer !== undefined &&
    one.given.is(a.receiver, b.writer) &&
    one.given.is(b.receiver, a.writer)
  );
};
