// Checks what incidents state against the raw records. It shares no code with the diagnosis, and needs no list of faults.
import type { Incident, IncidentReport } from '#diagnosis/basics/incident.ts';
import type { StoredRecord } from '#trace/record/record.ts';

type Fields = StoredRecord['record'];

/** Nodes notice a fault this long before or after the time that an incident gives. */
const TOLERANCE_MS = 15_000;
const LAST_WORDS = new Set(['stopped', 'panic', 'start_failed']);

const timeOf = (record: Fields): number => Date.parse(record['@timestamp']);
const hostOf = (id: string): string => id.slice(id.indexOf('/') + 1);
const isExit = ({ ftl }: Fields): boolean => LAST_WORDS.has(ftl.event ?? '') && ftl.stage !== 'ended';
const withoutNumbers = (text: string): string => text.replaceAll(/\S*\d\S*/g, '');

/** A log goes by the name of its file until it names its node, so one name may be the beginning of the other. */
function isWrittenBy(record: Fields, id: string): boolean {
  const [writer, host] = [record['service.node.name'], hostOf(id)];
  return writer !== undefined && (`${host}.`.startsWith(`${writer}.`) || writer.startsWith(`${host}.`));
}

/**
 * Returns the statements of incidents that their records do not support, or that the whole recording refutes.
 * @param given the records from which the incidents were derived
 */
export function falseClaims(report: IncidentReport, given: readonly StoredRecord[], whole = given): string[] {
  const byId = new Map(given.map(({ id, record }) => [id, record]));
  const exits = whole.map(({ record }) => record).filter(isExit);
  const failures = given.map(({ record }) => record).filter(({ ftl }) => ftl.error !== undefined);
  return report.incidents.flatMap((incident) => {
    const txIds = (report.affected.get(incident.id) ?? []).map(({ txId }) => txId);
    return [
      ...missingRecords(incident, byId),
      ...proofProblems(incident, byId),
      ...countProblems(incident, txIds, failures),
      ...refutations(incident, exits),
    ].map((problem) => `${incident.kind} at ${incident.from}: ${problem}`);
  });
}

function missingRecords({ evidence, errors = [], proof }: Incident, byId: ReadonlyMap<string, Fields>): string[] {
  const cited = [...evidence, ...errors, ...(proof ? [proof] : [])].flatMap(({ records }) => records);
  // A failure that only a metric counted has no record.
  return cited.filter((id) => id !== '' && !byId.has(id)).map((id) => `cites the unknown record ${id}`);
}

function proofProblems(incident: Incident, byId: ReadonlyMap<string, Fields>): string[] {
  const { certainty, proof, nodes, from, to } = incident;
  if ((certainty === 'established') !== (proof !== undefined)) {
    return [`is ${certainty} ${proof ? 'with' : 'without'} a proof`];
  }
  const cited = (proof?.records ?? []).flatMap((id) => byId.get(id) ?? []);
  const isInTime = (record: Fields) =>
    timeOf(record) >= Date.parse(from) - TOLERANCE_MS && timeOf(record) <= Date.parse(to ?? '9999') + TOLERANCE_MS;
  const isOwnEvent = (one: Fields) => one.ftl.point === 'node.start' || one.ftl.point === 'node.event';
  const holds = {
    own_log: () =>
      cited.length > 0 &&
      cited.every((one) => isOwnEvent(one) && isInTime(one) && nodes.some((id) => isWrittenBy(one, id))),
    platform_event: () => cited.some(({ ftl }) => ftl.point === 'container.event'),
    error: () => cited.some((one) => one.ftl.error !== undefined && isInTime(one)),
  }[proof?.kind as string];
  return holds?.() === false ? [`its records are no proof of the kind ${proof!.kind}`] : [];
}

/** Counts again how many of the incident's transactions have each error. */
function countProblems({ errors = [] }: Incident, txIds: readonly string[], failures: readonly Fields[]): string[] {
  const total = errors.reduce((sum, { count }) => sum + count, 0);
  const miscounted = errors.flatMap(({ error, count }) => {
    const alike = failures.filter(({ ftl }) => withoutNumbers(ftl.error!).includes(withoutNumbers(error)));
    const ids = new Set(alike.map(({ ftl }) => (ftl.tx_id ?? ftl.tx_id_prefix)?.slice(0, 8)));
    const found = txIds.filter((id) => ids.has(id.slice(0, 8))).length;
    return found < count ? `counts ${count} calls with “${error}”, but ${found} have it` : [];
  });
  return total > txIds.length ? [`counts ${total} errors in ${txIds.length} transactions`] : miscounted;
}

/** A node that logged its exit as the incident began was neither cut off, frozen nor slow. */
function refutations({ kind, certainty, nodes, from }: Incident, exits: readonly Fields[]): string[] {
  const saysItRan = certainty === 'established' && /^node_(?:cut_off|frozen|slow)$/.test(kind);
  const exited = (saysItRan ? nodes : []).filter((id) =>
    exits.some((one) => isWrittenBy(one, id) && Math.abs(timeOf(one) - Date.parse(from)) < TOLERANCE_MS / 3),
  );
  return exited.map((id) => `${id} had exited`);
}
