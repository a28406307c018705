import { isAffected } from '#trace/releases/affectedReleases.ts';
import { defineTexts, paragraph, type Template } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import type { KnownCause } from '#trace/findings/explanation.ts';
import { getOrMake } from '#base/getOrMake.ts';
import { messageCache } from '../basics/messageCache.ts';
import { CAUSE_ENTRIES } from './catalogue.ts';
import { type Alternative, type CauseEntry, RANKS } from './entry.ts';
import { plainMessage } from './plainMessage.ts';
import { holdsFor, type Program } from './programs.ts';
import { defectTexts } from './releases.ts';
import { causesOfRequest } from './requestText.ts';
import { CHAINCODE } from './subjects/chaincode.ts';
import { COUCHDB } from './subjects/couchDb.ts';
import { DOCKER } from './subjects/docker.ts';
import { ENDORSEMENT } from './subjects/endorsement.ts';
import { LIFECYCLE } from './subjects/lifecycle.ts';
import { PRIVATE_DATA } from './subjects/privateData.ts';
import { SHELL_AND_BUILDS } from './subjects/shellAndBuilds.ts';
import type { IncidentKind } from '../basics/kinds.ts';

/** A cause that the message neither proves nor rules out. */
export interface PossibleCause {
  readonly kind: Alternative['kind'];
  readonly cause: Text;
  readonly test: Text;
  readonly remedy: Text;
}

/** What an error message means for the network. */
export interface Cause extends KnownCause {
  /** A headline without a full stop. */
  readonly title: Text;
  /** Empty if the message has one cause, or shows which of several it has. */
  readonly alternatives: readonly PossibleCause[];
  /** The Fabric releases that the cause applies to; null for all. */
  readonly releases: Text | null;
  /** The cause is a known defect of Fabric, and the node's release does not rule it out. */
  readonly isDefect: boolean;
  readonly isAmbiguous: boolean;
  readonly isRoutine: boolean;
  /** An error that follows the matched words may be the reason, and this cause does not explain it. */
  readonly mayWrap: boolean;
  /** The kind of incident that the message indicates. Null if it concerns only one request, such as an error that a chaincode returned. */
  readonly incident: IncidentKind | null;
  /** The values extracted from the message, such as `address`, `chaincode`, `channel`, `msp` and `limit`. */
  readonly values: Readonly<Record<string, string>>;
}

type Values = Record<string, string>;
type Writer = (values: Values) => Text;

const TEXTS = defineTexts('cause', {
  backUp: [
    'Before you delete or replace data of a node, stop it and back up that data.',
    '删除或替换节点的数据之前，请先停止节点并备份这些数据。',
  ],
});

const MAX_REPETITIONS = 300;

/** Bounds `+` and `*`, because messages are untrusted and may be crafted to slow down a match. */
function bounded({ source }: RegExp): RegExp {
  const limits: Readonly<Values> = { '+': `{1,${MAX_REPETITIONS}}`, '*': `{0,${MAX_REPETITIONS}}` };
  const limited = source.replaceAll(/\\.|\[(?:\\.|[^\\\]])*\]|[+*]/g, (part) => limits[part] ?? part);
  return new RegExp(limited, 'i');
}

/** The values are quoted from the message, so a view that hides the message hides them too. */
function writerOf(id: string, name: string, template: Template): Writer {
  const write = defineTexts(`cause.${id}`, { [name]: template })[name] as () => Text;
  const { id: textId } = write();
  const names = [...template[0].matchAll(/\{(\w+)\}/g)].map(([, one]) => one as string);
  return (values) => ({
    id: textId,
    values: Object.fromEntries(names.map((one) => [one, valueOf(values[one] ?? '…')])),
  });
}

const valueOf = (words: string) => (/^\d+$/.test(words) ? words : { quote: words });

function remedyOf(id: string, name: string, { remedy, remedies = [] }: Pick<Alternative, 'remedy' | 'remedies'>) {
  const general = writerOf(id, name, remedy);
  const special = remedies.map(([allowed, ...words], n) => ({
    allowed,
    write: writerOf(id, `${name}${n + 1}`, words),
  }));
  return (values: Values, programs: readonly Program[]): Text =>
    (special.find(({ allowed }) => programs.some((one) => allowed.includes(one)))?.write ?? general)(values);
}

function compile(id: string, entry: CauseEntry) {
  const { patterns, context, unless, rank = 'specific', details = [], releases } = entry;
  return {
    ...entry,
    id,
    patterns: patterns.map(bounded),
    context: context && bounded(context),
    unless: unless && bounded(unless),
    covers: entry.covers && bounded(entry.covers),
    isReason: rank === 'connection' || rank === 'specific',
    rank: RANKS.indexOf(rank),
    isAmbiguous: entry.isAmbiguous ?? RANKS.indexOf(rank) <= RANKS.indexOf('connection'),
    title: writerOf(id, 'title', entry.title),
    cause: writerOf(id, 'cause', entry.cause),
    details: details.map(([pattern, ...words], n) => ({
      pattern: bounded(pattern),
      write: writerOf(id, `detail${n + 1}`, words),
    })),
    remedy: remedyOf(id, 'remedy', entry),
    alternatives: (entry.alternatives ?? []).map(({ shownBy, ruledOutBy, title, cause, test, ...rest }, n) => ({
      kind: rest.kind,
      programs: rest.programs,
      isOnlyIfShown: rest.isOnlyIfShown,
      shownBy: shownBy && new RegExp(bounded(shownBy), ''),
      ruledOutBy: ruledOutBy && bounded(ruledOutBy),
      title: title && writerOf(id, `alternative${n + 1}.title`, title),
      cause: writerOf(id, `alternative${n + 1}.cause`, cause),
      test: writerOf(id, `alternative${n + 1}.test`, test),
      remedy: remedyOf(id, `alternative${n + 1}.remedy`, rest),
    })),
    releases: releases && writerOf(id, 'releases', releases),
    possibleDefects: (entry.possibleDefects ?? []).map(({ affected, fixedIn, when, words }, n) => ({
      affected,
      fixedIn,
      when: when && bounded(when),
      words: writerOf(id, `defect${n + 1}`, words)({}),
    })),
  };
}

type Compiled = ReturnType<typeof compile>;

/** The highest rank first. */
const ENTRIES = CAUSE_ENTRIES.map(([id, entry]) => compile(id, entry)).toSorted((a, b) => b.rank - a.rank);
const BY_ID = new Map(ENTRIES.map((entry) => [entry.id, entry]));

/** An error that the peer returned to a chaincode, and that the chaincode passed on. */
export const PEER_ERROR = /[A-Z] failed: transaction ID: /;

/** The causes of errors that a peer can return to a chaincode's call. */
const PASSED_ON: ReadonlySet<string> = new Set([
  ...[CHAINCODE, COUCHDB, ENDORSEMENT, LIFECYCLE, PRIVATE_DATA].flatMap((subject) => Object.keys(subject)),
  ...ENTRIES.filter(({ example }) => PEER_ERROR.test(example)).map(({ id }) => id),
]);

export const isChaincodeText = (text: string): boolean => matchOf(BY_ID.get('chaincode_error')!, text) !== null;

/** Whether a client or a chaincode chose some of the words. Such a message is not evidence about a node. */
export function hasForeignText(message: string): boolean {
  const text = plainMessage(message);
  return isChaincodeText(text) || causesOfRequest(text) !== null;
}

/** Whether only a chaincode claims this fault. If the peer really returned the error to the chaincode, the peer logs the fault itself. */
export const isHearsay = (message: string, { incident }: Cause): boolean =>
  incident !== null && incident !== 'misconfiguration' && isChaincodeText(plainMessage(message));

/** A chaincode can return any text, which says nothing about the network unless it relays an error from the peer. */
function possibleEntries(text: string): readonly Compiled[] {
  const ofRequest = causesOfRequest(text);
  const entries =
    ofRequest === null ? ENTRIES : ENTRIES.filter(({ id, isOfChaincode }) => isOfChaincode || ofRequest.includes(id));
  if (!isChaincodeText(text)) {
    return entries;
  }
  const isPassedOn = PEER_ERROR.test(text);
  return entries.filter(({ id, isOfChaincode }) => isOfChaincode || (isPassedOn && PASSED_ON.has(id)));
}

/** The output that a chaincode printed while it ran, which can be any text. FTL's peer appends it to the record of the exit. */
const LAST_OUTPUT = /(stream terminated: container exited with \w{1,12}(?: \(out of memory\))?: ).+/;

/** Values that many kinds of messages state in the same words. An entry's own groups take precedence. */
const COMMON_VALUES = [
  /(?:dial tcp|ECONNREFUSED|remote_?addr(?:ess)?=) ?(?<address>[\w.[\]:-]+:\d+)/,
  /\bchannel(?:=|: | \[)(?<channel>[a-z][a-z\d.-]*)/,
  /(?:chaincode=|could not launch chaincode )(?<chaincode>[\w.+-]+)/,
].map(bounded);

interface Candidate {
  readonly entry: Compiled;
  readonly match: RegExpExecArray;
}

/**
 * Compares two entries of the same rank. If both match the same words, the entry that also matches their context wins. Otherwise a reason
 * wins over an ambiguous effect, and then the innermost error. It ends last, because Go wraps errors as `outer: inner`.
 */
function beats(one: Candidate, other: Candidate): boolean {
  const overlaps = one.match.index < endOf(other.match) && other.match.index < endOf(one.match);
  const contextOf = ({ entry, match }: Candidate) => (entry.context === undefined ? 0 : match[0].length);
  const byContext = overlaps ? contextOf(one) - contextOf(other) : 0;
  const byClarity = Number(other.entry.isAmbiguous) - Number(one.entry.isAmbiguous);
  return (byContext || byClarity || endOf(one.match) - endOf(other.match)) > 0;
}

/**
 * The most specific entry of the catalogue that fits an error message of a node or a client. Null if none does. Pure.
 * @param release of the Go node that wrote the message, if known
 * @param programs that wrote the message or passed it on, if known
 */
export function findCause(message: string, release?: string, programs: readonly Program[] = []): Cause | null {
  const text = plainMessage(message).replace(LAST_OUTPUT, '$1…');
  const entries = possibleEntries(text).filter(
    (one) =>
      holdsFor(one.programs, programs) &&
      (release === undefined || one.defect === undefined || isAffected(one.defect, release) !== false),
  );
  const best = bestOf(entries, text);
  if (best === undefined) {
    return null;
  }
  const cause = described(best.entry, best.match, text, programs, release);
  // A tool's error is a fault of the network only if a node ran the tool. The node's own words then say which fault it is.
  const outer = isOfTool(best.entry)
    ? bestOf(
        entries.filter((one) => !isOfTool(one)),
        text,
      )
    : undefined;
  return outer?.entry.incident === undefined ? cause : { ...cause, incident: outer.entry.incident };
}

/** False if no part of the text has a cause, apart from the few patterns that must match from the start or to the end of a message. */
export function mayHaveCause(text: string): boolean {
  const plain = plainMessage(text);
  return ENTRIES.some(({ patterns }) => patterns.some((pattern) => pattern.test(plain)));
}

const isOfTool = ({ id }: Compiled): boolean => id in DOCKER || id in SHELL_AND_BUILDS;

function bestOf(entries: readonly Compiled[], text: string): Candidate | undefined {
  let best: Candidate | undefined;
  for (const entry of entries) {
    if (best !== undefined && entry.rank < best.entry.rank) {
      break;
    }
    const match = matchOf(entry, text);
    if (match !== null && (best === undefined || beats({ entry, match }, best))) {
      best = { entry, match };
    }
  }
  return best;
}

/** `findCause` for the parts of one message. */
export type CauseFinder = (text: string) => Cause | null;

/** An entry's texts without a message. @param values the replacements for the placeholders; `…` by default */
export function causeInGeneral(id: string, values: Values = {}, programs: readonly Program[] = []): Cause {
  return described(BY_ID.get(id)!, { groups: values }, '', programs);
}

/** Whether a cause gives the reason itself, and not only the step or the component that failed. */
export const isSpecific = (cause: Cause): boolean => RANKS[rankOf(cause)] === 'specific';

/** Whether the words of an error leave open which of several causes it has. */
export const hasSeveralCauses = ({ isAmbiguous, alternatives }: Cause): boolean =>
  isAmbiguous || alternatives.length > 0;

/** Whether a cause only says that a step or a connection failed. */
export const isVague = (cause: Cause): boolean => rankOf(cause) <= RANKS.indexOf('connection');

/** How informative a cause is. Higher is more specific. */
export const rankOf = ({ id }: Pick<Cause, 'id'>): number => BY_ID.get(id)?.rank ?? 0;

const endOf = (match: RegExpExecArray): number => match.index + match[0].length;

function matchOf({ patterns, context, unless }: Compiled, text: string): RegExpExecArray | null {
  for (const pattern of patterns) {
    const match = pattern.exec(text);
    if (match !== null) {
      return context?.test(text) === false || unless?.test(text) === true ? null : match;
    }
  }
  return null;
}

function described(
  entry: Compiled,
  match: Pick<RegExpExecArray, 'groups'>,
  text: string,
  programs: readonly Program[],
  release?: string,
): Cause {
  const details = entry.details.filter(({ pattern }) => pattern.test(text));
  const matches = [...COMMON_VALUES, ...details.map(({ pattern }) => pattern)].map((pattern) => pattern.exec(text));
  const values: Values = Object.fromEntries(
    [...matches, match].flatMap((one) => Object.entries(one?.groups ?? {})).filter(([, value]) => value !== undefined),
  );
  const defect = entry.defect && defectTexts(entry.defect, release);
  const possibleDefects = (affected: true | null) =>
    entry.possibleDefects
      .filter((one) => (text === '' || one.when?.test(text) !== false) && isAffected(one, release) === affected)
      .map((one) => defectTexts(one, release).asPossibleReason(one.words));
  const further = [...details.map(({ write }) => write(values)), ...possibleDefects(true)];
  const possible = entry.alternatives.filter((one) => holdsFor(one.programs, programs));
  const shown = possible.find(({ shownBy }) => shownBy?.test(text));
  const open = possible.filter((one) => !shown && !one.ruledOutBy?.test(text) && (text === '' || !one.isOnlyIfShown));
  const { cause, remedy } = shown ?? entry;
  return {
    id: entry.id,
    title: (shown?.title ?? entry.title)(values),
    cause: joined(defect?.statement, cause(values), ...further)!,
    remedy: joined(defect?.remedy, entry.destroysData ? TEXTS.backUp() : undefined, remedy(values, programs))!,
    alternatives: open.map((one) => ({
      kind: one.kind,
      cause: one.cause(values),
      test: one.test(values),
      remedy: one.remedy(values, programs),
    })),
    releases: joined(defect?.releases, entry.releases?.(values), ...possibleDefects(null)),
    isDefect: defect !== undefined,
    isSymptom: entry.rank <= RANKS.indexOf('symptom'),
    isAmbiguous: entry.isAmbiguous,
    isRoutine: entry.isRoutine === true,
    mayWrap: !(entry.covers?.test(text) ?? entry.isReason),
    incident: entry.incident ?? null,
    values,
  };
}

function joined(...parts: readonly (Text | undefined)[]): Text | null {
  const texts = parts.filter((part) => part !== undefined);
  return texts.length > 1 ? paragraph(...texts) : (texts[0] ?? null);
}

const CAUSES = messageCache<Cause | null>();

/** `findCause` with a cache. */
export function causeOf(message: string, release?: string): Cause | null {
  const key = release === undefined ? message : `${release}\0${message}`;
  return getOrMake(CAUSES, key, () => findCause(message, release));
}
