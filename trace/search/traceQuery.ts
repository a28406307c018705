import {
  all,
  ALWAYS,
  among,
  any,
  between,
  type Condition,
  has,
  inContents,
  InvalidCondition,
  NEVER,
  not,
  replaceTests,
  type TraceKey,
} from './condition.ts';
import { folded } from './contentsMatch.ts';
import { type Expression, termsOf } from './expression.ts';
import { ungrouped, type ValueOf } from './field.ts';
import { type FieldName, FIELDS, type SEARCH_FIELDS } from './fields.ts';
import { type View, withinView } from './view.ts';
import type { KnownClient } from '../clientIds/soughtClients.ts';
import { orReported, type ReportedNames } from './reportedNames.ts';

export type { TraceKey };

export const TRACE_SORTS = ['startedAt', 'durationUs', 'block'] as const;

/** One value, or several of which any may match. */
export type AnyOf<T> = T | readonly T[];

type Fields = typeof SEARCH_FIELDS;
type Value<Name extends FieldName> = ValueOf<Fields[Name]['value']>;
type Excludable = { [Name in FieldName]: Fields[Name] extends { isExcludable: true } ? Name : never }[FieldName];

type FieldValues = {
  readonly [Name in keyof Fields]?: Fields[Name] extends { list: string } ? AnyOf<Value<Name>> : Value<Name>;
};

/** The parameters of the API that select transactions. */
export type FieldParameters = {
  [Name in keyof Fields]?: (Fields[Name] extends { list: string } ? Value<Name>[] : Value<Name>) | undefined;
} & { [Name in Excludable as `not.${Name}`]?: Value<Name>[] | undefined };

/** Conditions that accept several values and that can be negated. */
export type NamedConditions = Pick<FieldValues, Excludable>;

/** A channel's range of blocks, which includes both ends, or its range of time. */
type SearchedPeriod =
  | { readonly channel: string; readonly firstBlock: number; readonly lastBlock: number }
  | { readonly channel: string; readonly from: string | undefined; readonly to: string | undefined };

/** Conditions that must all hold. The fields are described in fields.ts. */
export interface SearchTerm extends Omit<FieldValues, 'incident' | 'q'> {
  /** Excludes traces that meet any of these conditions. */
  readonly not?: NamedConditions;
  /** Selects the transactions in any of these periods. No parameter sets it. */
  readonly periods?: readonly SearchedPeriod[];
}

/** A search without its order and pages. */
export interface TraceConditions extends SearchTerm {
  /** This expression must hold too. The view and `withContents` apply to all of it, so no operator can undo them. */
  readonly where?: Expression<SearchTerm>;
  /** The contents have a field with this name, or any field if it is empty. Without `withContents`, nothing matches. */
  readonly hasField?: string;
  /** Words of `text`, in lower case, that match an ID only at its beginning. */
  readonly idStarts?: readonly string[];
  /** The clients that the search names, as far as the user may see their certificates. */
  readonly clients?: readonly KnownClient[];
  /** Calls that are also found by the names that their applications reported. */
  readonly reported?: ReportedNames;
  /** Selects only visible transactions. Conditions see each transaction as the view shows it, but the results are not redacted. */
  readonly view?: View;
  /**
   * Allows conditions on contents, and lets the words of `text` look into them. No parameter sets it: the server does, for users with the
   * right.
   */
  readonly withContents?: boolean | undefined;
  /** Selects only these transactions. The list may be long. Stores cache lookups per list, so pass a new list for a new search. */
  readonly among?: readonly TraceKey[];
  /** Selects the transactions in this range of blocks, which includes both ends. */
  readonly blocks?: readonly [first: number, last: number];
}

export interface TraceQuery extends TraceConditions {
  readonly sort?: (typeof TRACE_SORTS)[number];
  readonly order?: 'asc' | 'desc';
  /** 1 to 1,000; defaults to 50. */
  readonly limit?: number;
  /** `next` of the previous page. */
  readonly cursor?: string;
}

export interface Page<T> {
  readonly items: readonly T[];
  /** Null on the last page. */
  readonly next: string | null;
}

export interface PartialPage<T> extends Page<T> {
  /** Set if the search stopped early: the value of the sort column at that point, or null among transactions without a value. */
  readonly searchedTo?: number | null;
}

/** The matches in a sample of one in every `oneIn` transactions, chosen by trace ID. */
export interface ThinSample<T> {
  readonly items: readonly T[];
  readonly oneIn: number;
}

export interface PartialCount {
  readonly count: number;
  /** The search stopped early, so there may be more. */
  readonly isStopped: boolean;
}

/** Returns the complete condition of a query, including its view. @throws InvalidCondition */
export function queryCondition(query: TraceConditions): Condition {
  const condition = all(
    withIdStarts(termCondition(query, query), query.idStarts),
    query.where === undefined ? ALWAYS : expressionCondition(query.where, query),
    query.hasField === undefined ? ALWAYS : inContents({ exists: folded(query.hasField) }),
    query.among === undefined ? ALWAYS : among(query.among),
    query.blocks === undefined ? ALWAYS : between('block', ...query.blocks),
  );
  const allowed = query.withContents === true ? condition : withoutContents(query, condition);
  return query.view === undefined ? orReported(allowed, query.reported) : withinView(query.view, allowed);
}

const termCondition = (term: SearchTerm, { clients }: TraceConditions): Condition =>
  all(
    ...fieldConditions({ ...term, clients }),
    ...fieldConditions({ ...term.not, clients }).map(not),
    term.periods === undefined ? ALWAYS : any(...term.periods.map(inPeriod)),
  );

function inPeriod(period: SearchedPeriod): Condition {
  if (!('firstBlock' in period)) {
    return all(...fieldConditions({ ...period }));
  }
  const { channel, firstBlock, lastBlock } = period;
  return firstBlock > lastBlock ? NEVER : all(has('channel', 'is', [channel]), between('block', firstBlock, lastBlock));
}

const withIdStarts = (condition: Condition, starts: readonly string[] | undefined): Condition =>
  starts === undefined
    ? condition
    : replaceTests(condition, (test) =>
        test.attribute === 'txId' && test.values.every((word) => starts.includes(word))
          ? has('txId', 'startsWith', test.values)
          : test,
      );

function expressionCondition(expression: Expression<SearchTerm>, query: TraceConditions): Condition {
  if (expression.kind === 'term') {
    return termCondition(expression.term, query);
  }
  const parts = expression.of.map((one) => expressionCondition(one, query));
  return expression.kind === 'any' ? any(...parts) : all(...(expression.kind === 'none' ? parts.map(not) : parts));
}

/** The query itself, and the terms that its operators combine. */
export const searchTerms = (query: TraceConditions): SearchTerm[] => [
  query,
  ...(query.where ? termsOf(query.where) : []),
];

/** The free texts of all terms. */
export const searchTexts = (query: TraceConditions): string[] => searchTerms(query).flatMap(({ text }) => text ?? []);

/** The parameters of a query that cannot be decided without contents, such as `field` and `not.content`. */
export const contentsParameters = (query: TraceConditions): string[] =>
  FIELDS.filter(([, field]) => field.needsContents).flatMap(([name]) =>
    searchTerms(query).flatMap((term) =>
      [isSet(term, name) ? name : [], isSet(term.not ?? {}, name) ? `not.${name}` : []].flat(),
    ),
  );

const isSet = (values: object, name: string): boolean => (values as Record<string, unknown>)[name] !== undefined;

function withoutContents(query: TraceConditions, condition: Condition): Condition {
  const [parameter] = contentsParameters(query);
  if (parameter !== undefined) {
    throw new InvalidCondition(
      `${parameter} searches the contents of transactions, which is not permitted for this search`,
    );
  }
  return replaceTests(condition, (test) => (test.kind === 'contents' ? NEVER : test));
}

function fieldConditions(values: Readonly<Record<string, unknown>>): Condition[] {
  return FIELDS.flatMap(([name, { value: type, list, isCumulative, condition }]) => {
    const value = values[name];
    if (value === undefined || condition === null) {
      return [];
    }
    if (isCumulative) {
      return [value].flat().map((one) => condition([one] as never, values));
    }
    return [condition((list === undefined ? value : ungrouped(type, [value].flat() as string[])) as never, values)];
  });
}
