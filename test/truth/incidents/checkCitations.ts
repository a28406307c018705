import type { Citation, RelatedObservation } from '#diagnosis/basics/incident.ts';
import { isFailure, type Row } from './recorded.ts';
import { type Case, partsOf, TOLERANCE_MS } from './statements.ts';

const withoutNumbers = (text: string): string => text.replaceAll(/\S*\d\S*/g, '');

/** A quote may be shortened, and a setting's name may be in another case. */
const contains = (row: Row, quote: string): boolean => {
  const words = JSON.stringify(row).toLowerCase();
  return quote.split('…').every((part) => words.includes(JSON.stringify(part).slice(1, -1).toLowerCase()));
};

const quotesIn = (text: unknown) =>
  partsOf(text).filter(({ quote }) => typeof quote === 'string') as { quote: string; by?: string }[];

export function citationProblems(one: Case): string[] {
  const { incident, given } = one;
  const { evidence, observations = [], errors = [], proof } = incident;
  const ids = [...evidence, ...observations, ...errors, ...(proof ? [proof] : [])].flatMap(({ records }) => records);
  return [
    // A failure that only a metric counted has no record.
    ...ids.filter((id) => id !== '' && !given.byId.has(id)).map((id) => `cites the unknown record ${id}`),
    ...evidence.flatMap((citation) => evidenceProblems(one, citation)),
    ...observations.flatMap((citation) => observationProblems(one, citation)),
    ...quoteProblems(one, [
      incident.title,
      incident.cause,
      observations,
      evidence.filter(({ records }) => records.length === 0),
    ]),
    ...errorProblems(one),
  ];
}

/** A quote without a record of its own must be in a record by or about its node. */
function quoteProblems({ given }: Case, texts: unknown): string[] {
  return quotesIn(texts).flatMap(({ quote, by }) => {
    const isOfNode = (row: Row) =>
      by === undefined || row.writer === given.name(by) || given.is(row.receiver, by) || given.is(row.sender, by);
    return given.rows.some((row) => isOfNode(row) && contains(row, quote))
      ? []
      : `no record of ${by ?? 'any node'} has “${quote}”`;
  });
}

/** An item of evidence has the time, the writer and the words of a record that it cites. A call is dated by its start. */
function evidenceProblems({ given }: Case, { at, node, text, records }: Citation): string[] {
  const cited = given.cited(records);
  const isAt = (row: Row) =>
    Math.abs(row.at - Date.parse(at)) <= (text.id === 'incident.results.seen' ? TOLERANCE_MS : 1);
  const isBy = ({ writer }: Row) => node === null || writer === undefined || writer === given.name(node);
  const problems = [
    !cited.some(isAt) && `is not of ${at}`,
    !cited.some(isBy) && `is not by ${node}`,
    ...quotesIn(text).map(({ quote }) => !cited.some((row) => contains(row, quote)) && `lacks “${quote}”`),
  ];
  return cited.length === 0
    ? []
    : problems.flatMap((problem) => (problem ? `the record of ${text.id} ${problem}` : []));
}

/** The records of an observation are from the incident's time. A peer that catches up validates its transactions later. */
function observationProblems({ given, span }: Case, { text, records, relation }: RelatedObservation): string[] {
  // A new warning that the harm followed began up to an hour earlier.
  const since = span[0] - TOLERANCE_MS - (relation === 'preceded' ? 3_600_000 : 0);
  const isInTime = ({ at, point }: Row) => at >= since && (at <= span[1] + 4 * TOLERANCE_MS || point === 'validate.tx');
  return given.cited(records).every(isInTime) ? [] : [`the record of ${text.id} is from another time`];
}

/** Compares each group of errors with its record, and counts again how many of the incident's transactions have the error. */
function errorProblems({ incident: { errors = [] }, txIds, given }: Case): string[] {
  const total = errors.reduce((sum, { count }) => sum + count, 0);
  const failures = errors.length === 0 ? [] : given.rows.filter((row) => isFailure(row) && row.error !== undefined);
  const problems = errors.flatMap(({ error, count, at, node, records }) => {
    const alike = failures.filter((row) => withoutNumbers(row.error!).includes(withoutNumbers(error)));
    const ids = new Set(alike.map((row) => (row.tx_id ?? row.tx_id_prefix)?.slice(0, 8)));
    const found = txIds.filter((id) => ids.has(id.slice(0, 8))).length;
    if (found < count) {
      return `counts ${count} calls with “${error}”, but ${found} have it`;
    }
    const isOfNode = (row: Row) => node === null || row.writer === given.name(node) || given.is(row.receiver, node);
    const isSource = (row: Row) =>
      row.error?.includes(error) && Math.abs(row.at - Date.parse(at)) <= 1 && isOfNode(row);
    return given.cited(records).some(isSource) ? [] : `its record does not show “${error}” of ${node} at ${at}`;
  });
  return total > txIds.length ? [`counts ${total} errors in ${txIds.length} transactions`] : problems;
}
