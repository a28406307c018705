import { compareText } from '#base/compareText.ts';
import { isCutKey, keyParts } from '#trace/keys/keyParts.ts';
import { ELEMENT, spelt } from '../questions/cells.ts';
import type { Comparison, Question } from '../questions/question.ts';
import type { KeyLookup, LedgerReader, StateEntry } from '../tables/ledgerReader.ts';
import { addOmissions, type Omission } from '../tables/omission.ts';
import { kindLabel } from '../tables/recordKinds.ts';
import { type RelatedGroup, type RelatedRecords, RELATIONS } from './answers.ts';
import { ChaincodeMatches, type Match, Subject } from './chaincodeMatches.ts';
import { type Merged, mergeMatches, withoutFalseNames } from './mergeMatches.ts';
import { tellingColumns } from './tellingColumns.ts';
import { equalityOf } from './terms.ts';

/** One chaincode in which related records are sought. */
export interface SearchedChaincode {
  readonly channel: string;
  readonly chaincode: string;
  readonly ledger: Pick<LedgerReader, 'state'> & KeyLookup;
}

export interface RelatedRequest {
  readonly key: string;
  /** Infinity for the present. */
  readonly block: number;
  /** The rows of each group. */
  readonly rows: number;
  /** The most records that are read of one chaincode, and of all together. */
  readonly limits: { readonly each: number; readonly all: number };
}

interface Found extends Pick<RelatedRecords, 'id' | 'groups' | 'omissions'> {
  /** The chaincodes that have more records than were read. */
  readonly stopped: SearchedChaincode[];
}

/** Columns are chosen from this many rows, even if fewer are shown. */
const COLUMN_SAMPLE = 20;
const MAX_GROUPS = 100;
const MAX_CELL = 1000;
/** The most values of the record that are looked up as keys in each chaincode. */
const MAX_LOOKUPS = 200;
/** A question has no more alternatives, and no longer value. */
const [MAX_ALTERNATIVES, MAX_ASKED] = [20, 2048];

const { compare } = new Intl.Collator('en', { numeric: true });

/**
 * Finds the records that a record names, and the records that name it, by comparing whole values with keys. A deleted record
 * names what its last value named, because its page shows that value.
 * @param chaincodes the record's own chaincode comes first
 */
export async function findRelated(chaincodes: readonly SearchedChaincode[], request: RelatedRequest): Promise<Found> {
  const { key, block, rows, limits } = request;
  const home = chaincodes[0]!;
  const subject = new Subject(key, home.ledger.lastEntry(home.chaincode, key, block) ?? null);
  const [groups, omissions, stopped] = [[] as RelatedGroup[], [] as Omission[][], [] as SearchedChaincode[]];
  const found: { place: SearchedChaincode; own: Match[]; deleted: string[] }[] = [];
  let room = limits.all;
  for (const place of chaincodes) {
    const matches = new ChaincodeMatches(subject, place === home, Math.max(rows, COLUMN_SAMPLE));
    // A whole key is looked up, so that it is found in a ledger of any size.
    const named = lookUp(place, subject, block);
    named.forEach((entry) => entry && matches.add(entry));
    const limit = Math.min(limits.each, room);
    const { read, isWhole } = await scan(place, block, limit, (entry) => named.has(entry.key) || matches.add(entry));
    room -= read;
    stopped.push(...(isWhole ? [] : [place]));
    omissions.push(matches.omissions());
    const deleted = [...named].flatMap(([name, entry]) => (entry === null ? name : []));
    found.push({ place, own: matches.matches(), deleted });
  }
  const all = found.flatMap(({ own }) => own);
  for (const { place, own, deleted } of found) {
    const tables = mergeMatches(own.map((match) => withoutFalseNames(match, all, subject.ofKey)));
    groups.push(...tables.map((table) => groupOf(place, table, request)));
    groups.push(...deletedGroups(place, subject, deleted, rows));
  }
  groups.sort(
    (a, b) =>
      Number(a.mayBeChance) - Number(b.mayBeChance) || RELATIONS.indexOf(a.relation) - RELATIONS.indexOf(b.relation),
  );
  return {
    id: idOf(subject, all),
    groups: groups.slice(0, MAX_GROUPS),
    omissions: addOmissions(...omissions, groups.length > MAX_GROUPS ? [{ kind: 'limit', count: MAX_GROUPS }] : []),
    stopped,
  };
}

/** The records whose keys are among the subject's values. Null stands for a deleted record. */
function lookUp({ chaincode, ledger }: SearchedChaincode, { terms }: Subject, block: number) {
  const found = new Map<string, StateEntry | null>();
  for (const key of terms.keys().take(MAX_LOOKUPS).map(spelt)) {
    const entry = ledger.entry(chaincode, key, block);
    if (entry !== undefined) {
      found.set(key, entry);
    }
  }
  return found;
}

async function scan(
  { chaincode, ledger }: SearchedChaincode,
  block: number,
  limit: number,
  visit: (entry: StateEntry) => unknown,
): Promise<{ readonly read: number; readonly isWhole: boolean }> {
  let read = 0;
  for await (const page of ledger.state(chaincode, block)) {
    for (const entry of page) {
      if (read >= limit) {
        return { read, isWhole: false };
      }
      read++;
      visit(entry);
    }
  }
  return { read, isWhole: true };
}

function groupOf(place: SearchedChaincode, { matches, further, keys }: Merged, request: RelatedRequest): RelatedGroup {
  const { relation, kind, own, other, mayBeChance } = matches[0]!;
  const ways = [...matches, ...further];
  const byKey = new Map(matches.flatMap((match) => match.rows.map((row) => [row.entry.key, row] as const)));
  const rows = [...byKey.values()].toSorted((a, b) => compare(a.entry.key, b.entry.key));
  const columns = tellingColumns(
    rows,
    ways.map((way) => way.other.column),
  );
  const question = questionOf(place, matches, request.block);
  const connectionsOf = (key: string) =>
    ways
      .filter((way) => way.keys.has(key))
      .map((way) => ({ relation: way.relation, own: way.own.column, other: way.other.column }));
  return {
    relation,
    channel: place.channel,
    chaincode: place.chaincode,
    kind,
    own: own.column,
    other: other.column,
    value: matches.every(({ values }) => values.size === 1 && values.has(own.text)) ? own.text : null,
    mayBeChance,
    count: keys.size,
    columns,
    rows: rows.slice(0, request.rows).map((row) => ({
      key: row.entry.key,
      connections: ways.length > 1 ? connectionsOf(row.entry.key) : undefined,
      cells: columns.map((column) => {
        const text = row.cell(column).join(', ');
        return row.unknown(column) === null
          ? { text: text.length > MAX_CELL ? `${text.slice(0, MAX_CELL).toWellFormed()}…` : text }
          : { text: '', isUnknown: true };
      }),
    })),
    ...(question && { question }),
  };
}

/** Null if no question selects these records. */
function questionOf(
  { channel, chaincode }: SearchedChaincode,
  matches: readonly Match[],
  block: number,
): Question | null {
  const { kind, select } = matches[0]!;
  const { list } = matches[0]!.other;
  const hasNoColumn = matches.some(
    ({ other: { role, column } }) => (role === 'id' && column === 'key') || column.endsWith('.*'),
  );
  const any = matches.flatMap(({ values, other: { column } }) => {
    const asked = list === undefined ? column : ELEMENT + column.slice(list.length);
    return Array.from(values, (text) => ({ column: asked, is: 'exactly', value: spelt(text) }) satisfies Comparison);
  });
  if (
    hasNoColumn ||
    list === '' ||
    any.length > MAX_ALTERNATIVES ||
    any.some(({ value }) => value.length > MAX_ASKED)
  ) {
    return null;
  }
  return {
    from: { channel, chaincode, of: 'records', name: kind, ...(list !== undefined && { list }), select },
    ...(block !== Infinity && { block }),
    where: any.length === 1 ? any : [{ any }],
  };
}

/** The deleted records whose whole keys are in the subject's fields. */
function deletedGroups(place: SearchedChaincode, subject: Subject, keys: readonly string[], rows: number) {
  const wanted = new Set(keys);
  const links = [...subject.terms.values()].flat().flatMap((own) => {
    const key = spelt(own.text);
    const other = { text: own.text, role: 'key', column: 'key', label: kindLabel(key) ?? '' } as const;
    const equality = own.role === 'field' && wanted.has(key) && equalityOf(own, other, () => false);
    return equality
      ? Object.assign({ own: own.column, kind: other.label || place.chaincode, key, text: own.text }, equality)
      : [];
  });
  const alike = Map.groupBy(links, ({ own, kind, mayBeChance }) => JSON.stringify([own, kind, mayBeChance]));
  return Array.from(alike.values(), (all): RelatedGroup => {
    const { relation, mayBeChance, own, kind, text } = all[0]!;
    const names = [...new Set(all.map(({ key }) => key))].toSorted(compareText);
    return {
      relation,
      channel: place.channel,
      chaincode: place.chaincode,
      kind,
      own,
      other: 'key',
      value: names.length === 1 ? text : null,
      mayBeChance,
      count: names.length,
      columns: [],
      rows: names.slice(0, rows).map((key) => ({ key, isDeleted: true, cells: [] })),
    };
  });
}

/** The value that connects the most records with the subject's key, or else its declared ID, its only attribute or the key. */
function idOf({ key, ofKey }: Subject, matches: readonly Match[]): string | null {
  const uses = (text: string) =>
    matches.reduce(
      (sum, { values, keys, mayBeChance }) =>
        sum + (values.size === 1 && values.has(text) && !mayBeChance ? keys.size : 0),
      0,
    );
  const fallback =
    ofKey.find(({ isInferred, field }) => isInferred && field !== undefined) ??
    ofKey.find(({ role }) => role === (keyParts(key)?.attributes.length === 1 ? 'id' : 'key'));
  const [best] = ofKey.filter(({ text }) => uses(text) > 0).toSorted((a, b) => uses(b.text) - uses(a.text));
  const id = best ?? fallback;
  return isCutKey(key) || id === undefined ? null : spelt(id.text);
}
