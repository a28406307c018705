import { inBatches } from '#base/inBatches.ts';
import { atOnce, forEachInSteps, type Steps } from '#base/steps.ts';
import { DAY_MS } from '#base/timeUnits.ts';
import type { TraceRecord } from '#trace/record/record.ts';
import type { RecordedContents } from '#trace/record/contents.ts';
import type { ContentsTest, Test } from '#trace/search/condition.ts';
import { clientHints, ID_STARTS } from '#trace/search/clientHints.ts';
import type { DateRange } from '#trace/search/comparedDates.ts';
import { MAX_SEARCHED_LENGTH, searchedSteps } from '#trace/search/searchedContents.ts';
import { confirmsMatch } from '../../core/confirmsMatch.ts';
import { all, anyOf, type Clause, literal } from '../database/clause.ts';
import { type Cluster, type Hit, PAGE } from '../database/cluster.ts';

// Searches the contents of transactions. This file makes both the terms that are stored and the queries for them, because the two must
// agree.

/** A term has at most 32,766 bytes, so long texts are stored in pieces. The overlap is longer than any search term. */
const PIECE = 4000;
const OVERLAP = 4 * MAX_SEARCHED_LENGTH;
const GRAM = 3;
/** The number of characters per transaction that get trigrams, which take four times the space. A search scans the rest. */
const MAX_WITH_GRAMS = 4000;
/** The number is small because a record can have megabytes. */
const RECORDS_AT_ONCE = 250;
export const ONLY_IDS = { _source: false, docvalue_fields: ['traceId'] } as const;

/** Returns the index terms of a transaction's contents. A field gets one term for each suffix of its path: `owner`, `write.owner`. */
export function* termSteps(
  contents: RecordedContents,
): Steps<Record<'grams' | 'texts' | 'fields' | 'numbers', string[]>> {
  const searched = yield* searchedSteps(contents);
  const [fields, numbers] = [new Set<string>(), new Set<string>()];
  yield* forEachInSteps(searched.fields, ({ path, text, number }) => {
    for (let dot = 0; dot !== -1; dot = path.indexOf('.', dot + 1)) {
      const name = path.slice(dot + 1);
      fields.add(`${name}\t${text}`);
      if (number !== undefined) {
        numbers.add(`${name}\t${sortable(number)}`);
      }
    }
  });
  let room = MAX_WITH_GRAMS;
  const { indexed = [], scanned = [] } = Object.groupBy(
    searched.texts.toSorted((a, b) => a.length - b.length),
    ({ length }) => (length > 0 && (room -= length) >= 0 ? 'indexed' : 'scanned'),
  );
  const grams = indexed.map((text) => gramsOf(text).join(' '));
  return { grams, texts: scanned.flatMap(piecesOf), fields: [...fields], numbers: [...numbers] };
}

export const searchedTerms = (contents: RecordedContents) => atOnce(termSteps(contents));

/** Returns the trigram at each position, so the last two are shorter. White space is escaped with a control character that no folded text contains. */
function gramsOf(text: string): string[] {
  const characters = Array.from(text, (one) => (/\s/.test(one) ? `\u0080${one.codePointAt(0)};` : one));
  return characters.map((_, n) => characters.slice(n, n + GRAM).join(''));
}

/** A text contains the search term if and only if it has the term's trigrams in sequence. */
function gramClause(text: string): Clause {
  const grams = gramsOf(text);
  return grams.length < GRAM
    ? { prefix: { grams: grams[0] ?? '' } }
    : { match_phrase: { grams: grams.slice(0, 1 - GRAM).join(' ') } };
}

/** Texts without trigrams are scanned. */
const scanClause = (text: string): Clause => ({ wildcard: { texts: `*${literal(text)}*` } });

function piecesOf(text: string): string[] {
  const pieces: string[] = [];
  for (let at = 0; at === 0 || at + OVERLAP < text.length; at += PIECE - OVERLAP) {
    pieces.push(text.slice(at, at + PIECE).toWellFormed());
  }
  return pieces;
}

const FLOAT = new DataView(new ArrayBuffer(8));

/** Encodes a number as 16 sortable hex digits. One term can then hold name and number, which avoids a nested document per field. */
function sortable(number: number): string {
  // Adding 0 turns -0 into 0.
  FLOAT.setFloat64(0, number + 0);
  const bits = FLOAT.getBigUint64(0);
  return BigInt.asUintN(64, number < 0 ? ~bits : bits | (1n << 63n))
    .toString(16)
    .padStart(16, '0');
}

/** Any text that does not begin like `2027-01`. */
const NOT_ISO = String.raw`(.{0,6}|(.{0,3}|.{5,6})[^0-9].*|.{4}[^\-].*)`;

const monthOf = (millis: number): string =>
  new Date(Math.min(Math.max(millis, Date.parse('0000-01')), Date.parse('9999-12'))).toISOString().slice(0, 7);

/** Dates in ISO 8601 sort as text, so the months around the range contain them, whatever their zones are. */
function dateClause(start: string, { from = -Infinity, to = Infinity }: DateRange): Clause {
  return anyOf([
    { range: { fields: { gte: start + monthOf(from - DAY_MS), lt: `${start}${monthOf(to + DAY_MS)}~` } } },
    { regexp: { fields: `"${start}"${NOT_ISO}` } },
  ]);
}

/** Returns the query for a test. For the name of a client and for dates, it selects only candidates, which `confirmed` then tests. */
function matchClause(match: ContentsTest['match']): Clause {
  if ('clients' in match) {
    const indexed = all(anyOf(ID_STARTS.map(gramClause)), anyOf(clientHints(match).map(gramClause)));
    return anyOf([indexed, ...ID_STARTS.map(scanClause)]);
  }
  if ('text' in match) {
    return anyOf([gramClause(match.text), scanClause(match.text)]);
  }
  if ('exists' in match) {
    return match.exists === '' ? { exists: { field: 'fields' } } : { prefix: { fields: `${match.exists}\t` } };
  }
  const start = `${match.name}\t`;
  if ('dates' in match) {
    return dateClause(start, match.dates);
  }
  return 'values' in match
    ? { terms: { fields: match.values.map((value) => start + value) } }
    : { range: { numbers: { gte: start + sortable(match.min), lte: start + sortable(match.max) } } };
}

const testClause = ({ match, organizations: msp }: ContentsTest): Clause =>
  all(matchClause(match), ...(msp === undefined ? [] : [{ terms: { msp } }]));

export const traceIdsOf = (hits: readonly Hit[]): string[] => hits.map(({ fields }) => String(fields['traceId']?.[0]));

/** Returns the trace IDs that pass each test. A test is left out if its matches fill a whole page. */
export async function listPassing(
  cluster: Cluster,
  tests: readonly ContentsTest[],
  masks: readonly string[],
): Promise<Map<Test, string[]>> {
  const { contents: index } = cluster.names;
  if (tests.length > 0) {
    await cluster.makeVisible(index);
  }
  const answers = await cluster.searches(
    tests.map((test) => ({
      index,
      body: { size: PAGE, track_total_hits: false, sort: ['_doc'], ...ONLY_IDS, query: testClause(test) },
    })),
  );
  const passing = new Map<Test, string[]>();
  for (const [n, { hits }] of answers.entries()) {
    if (hits.length < PAGE) {
      passing.set(tests[n]!, await confirmed(cluster, tests[n]!, hits, masks));
    }
  }
  return passing;
}

/**
 * Returns the trace IDs of the hits that pass the test. Only their records can decide that for clients and dates, and if the terms may have
 * values that are now hidden.
 * @param masks the result of `earlierMasks`
 */
async function confirmed(
  cluster: Cluster,
  { match }: ContentsTest,
  hits: readonly Hit[],
  masks: readonly string[],
): Promise<string[]> {
  if (!('clients' in match || 'dates' in match) && masks.length === 0) {
    return traceIdsOf(hits);
  }
  const passes = ({ source }: Hit) =>
    confirmsMatch(JSON.parse((source as { record: string }).record) as TraceRecord, match, masks);
  const passing: string[] = [];
  for await (const some of inBatches(hits, RECORDS_AT_ONCE)) {
    const query = { ids: { values: some.map(({ id }) => id) } };
    const records = await cluster.all(cluster.names.contents, { ...ONLY_IDS, _source: ['record'], query });
    passing.push(...traceIdsOf(records.filter(passes)));
  }
  return passing;
}

/** Returns, for each test, which of the given trace IDs pass it. */
export async function passingAmong(
  cluster: Cluster,
  tests: readonly ContentsTest[],
  traceId: readonly string[],
  masks: readonly string[],
): Promise<Map<Test, string[]>> {
  const passing = new Map<Test, string[]>();
  for (const test of tests) {
    const query = all({ terms: { traceId } }, testClause(test));
    passing.set(
      test,
      await confirmed(cluster, test, await cluster.all(cluster.names.contents, { ...ONLY_IDS, query }), masks),
    );
  }
  return passing;
}
