import { StoreError } from '#store/errors.ts';
import { ENTRY_SOURCES, SOURCE_NAMES } from '#trace/entrySources.ts';
import { isBound } from '#trace/visibility.ts';
import { joined, LIST_COMMA } from '#trace/texts/phrases.ts';
import { english, messageOf } from '#trace/texts/render.ts';
import type { Text } from '#trace/texts/text.ts';
import type { ContentsContext } from '../contents/contentsAccess.ts';
import { asUtc, given } from '../http/given.ts';
import type { Principal } from '../http/principal.ts';
import { ACKNOWLEDGEMENTS, type Acknowledged } from '../journal/acknowledgements.ts';
import { entryId } from '../journal/entryIds.ts';
import { FOLLOW_UPS, type FollowedUp } from '../journal/followUps.ts';
import type { JournalContext } from '../journal/journal.ts';
import { textOfSubject } from '../journal/subjects.ts';
import type { RulesContext } from '../rules/ownRules.ts';
import { type Found, type Lack, latestOf, partial, type Scope, type SourceResult } from './found.ts';
import { merged, ranked } from './ranking.ts';
import { ruleWarning } from './ruleDrafts.ts';
import type { Entry, Gap, Report, Sentence, Source, WorthALook, WorthALookQuery } from './schemas.ts';
import { unusualBehaviour } from './sources/behaviour.ts';
import { weakenedRules } from './sources/changes.ts';
import { countedSources } from './sources/habits.ts';
import { newParticipants } from './sources/participants.ts';
import { paymentPatterns } from './sources/payments.ts';
import { ruleMatches } from './sources/rules.ts';
import { TEXTS } from './texts.ts';

export type WorthALookContext = JournalContext & RulesContext & ContentsContext;
type Context = WorthALookContext & { readonly principal: Principal };
type Reader = (context: Context, scope: Scope) => Promise<SourceResult>;

interface Decisions {
  readonly acknowledgements: ReadonlyMap<string, Acknowledged>;
  readonly followUps: ReadonlyMap<string, FollowedUp>;
}

const DEFAULT_LIMIT = 50;

const nothing = (lack: Lack): SourceResult => ({ found: [], lacks: [lack] });

/** A source that needs contents. It is not asked without the right, because the audit trail would record a refusal. */
const ofContents =
  (read: Reader): Reader =>
  async (context, scope) => {
    if (!context.contents.isAllowed) {
      return nothing({ kind: 'no_right', text: TEXTS.noRight() });
    }
    return (await context.store.hasContents()) ? read(context, scope) : nothing(partial(TEXTS.noContents()));
  };

/** The readers of one request. */
function newReaders(): Readonly<Record<Source, Reader>> {
  let counted: ReturnType<typeof countedSources.ask> | undefined;
  const ofCounts = (source: 'habits' | 'transitions') =>
    ofContents(
      async (context, scope) => (await (counted ??= countedSources.ask(scope, context.principal, context)))[source],
    );
  return {
    changes: weakenedRules,
    rules: ruleMatches,
    habits: ofCounts('habits'),
    participants: newParticipants,
    payments: ofContents((context, scope) => paymentPatterns.ask(scope, context.principal, context)),
    transitions: ofCounts('transitions'),
    behaviour: (context, scope) => unusualBehaviour.ask(scope, context.principal, context),
  };
}

/** The ranked list of a period. It must run in the main thread, and hands its long parts to the workers itself. */
export async function readWorthALook(context: Context, query: WorthALookQuery): Promise<WorthALook> {
  const { from, to, channel, chaincode, limit = DEFAULT_LIMIT } = query;
  const scope = given({ from: from && asUtc(from), to: to && asUtc(to), channel, chaincode });
  const sources = ENTRY_SOURCES.filter((source) => source === (query.source ?? source));
  const decisions = {
    acknowledgements: await context.journal.state(ACKNOWLEDGEMENTS),
    followUps: await context.journal.state(FOLLOW_UPS),
  };
  const isLimited = isBound(context.principal.visibility);
  const [reports, routine, lacks] = [[] as Report[], new Set<Report>(), [] as (Lack & { source: Source })[]];
  const readers = newReaders();
  // One at a time, so that a request takes only one place in the queue of long reads.
  for (const source of sources) {
    const result = await readers[source](context, scope).catch(asLack);
    for (const found of result.found.filter((one) => isInPlace(one, scope))) {
      const report = reportOf(found, source, context.principal, decisions);
      if (found.isAside !== true || report.expectedUntil !== null || report.followUp !== null) {
        void (found.isRoutine === true ? routine.add(report) : reports.push(report));
      }
    }
    lacks.push(
      ...[...result.lacks, ...(isLimited ? [partial(TEXTS.limited())] : [])].map(({ kind, text }) => ({
        kind,
        text,
        source,
      })),
    );
  }
  const {
    open = [],
    setUp = [],
    expected = [],
  } = Object.groupBy(merged([...reports, ...routine]), (entry) =>
    entry.reports.every(isExpected) ? 'expected' : routine.has(entry.reports[0]!) ? 'setUp' : 'open',
  );
  const listOf = (entries: readonly Entry[]) => ({ items: ranked(entries).slice(0, limit), total: entries.length });
  const countOf = (source: Source) => open.filter((entry) => entry.reports.some((one) => one.source === source)).length;
  return {
    ...listOf(open),
    routine: listOf(setUp),
    expected: listOf(expected),
    sources: sources.map((source) => ({ source, count: countOf(source) })),
    gaps: gapsOf(lacks),
    ranking: sentenceOf(TEXTS.ranking()),
    caveat: sentenceOf(TEXTS.caveat()),
  };
}

export const sentenceOf = (text: Text): Sentence => ({ ...messageOf(text), text });

/** A source that cannot be read must not take the others with it. */
function asLack(error: unknown): SourceResult {
  if (error instanceof StoreError && error.code !== 'invalid_query') {
    return nothing({ kind: 'failed', text: TEXTS.failed() });
  }
  throw error;
}

const isInPlace = (found: Found, { channel, chaincode }: Scope): boolean =>
  (channel === undefined || (found.channel ?? channel) === channel) &&
  (chaincode === undefined || found.chaincode === chaincode);

function reportOf(
  { identity, text, notes = [], transactions, selects, isRoutine: _isRoutine, isAside: _isAside, ...found }: Found,
  source: Source,
  principal: Principal,
  { acknowledgements, followUps }: Decisions,
): Report {
  const subject =
    'type' in identity ? identity : ({ type: 'entry', id: entryId({ source, ...identity }, principal) } as const);
  // An acknowledgement without an end covers what had happened when it was made.
  const ends = acknowledgements.get(textOfSubject(subject))?.valid.map(({ until, at }) => until ?? at) ?? [];
  return {
    source,
    subject,
    ...sentenceOf(text),
    notes: notes.map(sentenceOf),
    ...found,
    transactions: transactions.map(({ note, ...key }) => ({ ...key, ...(note && { note: sentenceOf(note) }) })),
    ruleWarning: found.rule === null || selects === 'exact' ? null : sentenceOf(ruleWarning(selects)),
    expectedUntil: ends.length === 0 ? null : latestOf(ends),
    followUp: followUpOf(followUps.get(textOfSubject(subject))),
  };
}

function followUpOf(known: FollowedUp | undefined): Report['followUp'] {
  const history = known?.history.toReversed() ?? [];
  const notes = history.flatMap(({ note, at, by, verified }) => (note ? { note, at, by, verified } : []));
  return history[0] === undefined ? null : { state: history[0].state, notes };
}

const isExpected = ({ at, expectedUntil }: Report): boolean =>
  expectedUntil !== null && Date.parse(at) <= Date.parse(expectedUntil);

/** Gives each reason once, with all sources that it concerns. */
function gapsOf(lacks: readonly (Lack & { readonly source: Source })[]): Gap[] {
  return Array.from(Map.groupBy(lacks, ({ text }) => english(text)).values(), (same) => {
    const sources = [...new Set(same.map(({ source }) => source))];
    const names = joined(
      sources.map((source) => SOURCE_NAMES[source]()),
      LIST_COMMA,
    );
    return { sources, kind: same[0]!.kind, ...sentenceOf(TEXTS.gap({ sources: names, reason: same[0]!.text })) };
  });
}
