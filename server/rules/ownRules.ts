import { isDeepStrictEqual } from 'node:util';
import pLimit from 'p-limit';
import type { Logger } from 'pino';
import { BACKGROUND_CLOCK, sleep } from '#base/clock.ts';
import { getOrMake } from '#base/getOrMake.ts';
import { orTimeout } from '#base/race.ts';
import { approximateTime } from '#base/timestamps.ts';
import type { TraceStore, UserStore } from '#store/traceStore.ts';
import { EVERYTHING, maySeeRule, type Rule, type RuleViewer, seesTheSame } from '#trace/rules/rule.ts';
import { type RuleFinding, ruleIdOf } from '#trace/rules/ruleFindings.ts';
import type { Text } from '#trace/texts/text.ts';
import { isBound, type Visibility } from '#trace/visibility.ts';
import { BackfillFilter } from '#trace/history/backfillFilter.ts';
import type { ContentsAccess } from '../contents/contentsAccess.ts';
import { type Acknowledged, ACKNOWLEDGEMENTS } from '../journal/acknowledgements.ts';
import { maySeeEntry } from '../journal/entryIds.ts';
import type { Journal } from '../journal/journal.ts';
import { type Subject, textOfSubject } from '../journal/subjects.ts';
import type { RuleAlert, RuleAlerts } from '../monitoring/alerts/ruleAlerts.ts';
import type { LedgerOpener } from './changeMatches.ts';
import { type FileRule, ruleOfFile, withKnownIds } from './fileRules.ts';
import { punctuationNotices } from './punctuationNotices.ts';
import { QuestionWatch } from './questions/questionWatch.ts';
import type { Reading } from './questions/readRows.ts';
import { alertOfRule } from './ruleAlert.ts';
import { hasQuestion, type OwnRule, type QuestionRule } from './ruleDefinition.ts';
import { type RuleResult, RuleWatch } from './ruleWatch.ts';
import { currentRules, SAVED_RULES } from './savedRules.ts';

/** The interval of full searches, which alone notice deleted transactions and reread contents, as these change no summary. */
const WHOLE_SEARCH_MS = 15 * 60_000;
/** Alerts reuse results up to this age. */
const FRESH_MS = 5000;
/** The list of alerts waits at most this long for the rules, and the list of rules for their questions. */
const PATIENCE_MS = 1000;
const CHANGES_AT_ONCE = 1000;

export interface RuleState {
  readonly rule: OwnRule;
  /** Null if no search has succeeded yet. */
  readonly result: RuleResult | null;
  /** The latest search failed, so the result may be out of date. */
  readonly hasFailed: boolean;
  /** Why its question cannot be answered. */
  readonly refusal?: string | Text | undefined;
  /** The findings that nobody has acknowledged for the viewer, the latest first. */
  readonly open: readonly RuleFinding[];
}

interface Modules {
  readonly store: TraceStore;
  /** The journal of the whole store, without any user's limits. */
  readonly journal: Journal;
  readonly storeFor: (scope: Visibility) => UserStore;
  /** For rules on changes. It may give a ledger that is still being read. Without it, no rule on contents is evaluated. */
  readonly openLedger: LedgerOpener | null;
  /** For rules on questions. It waits until a ledger is read to its end, and writes no audit trail. */
  readonly contents: ContentsAccess;
  /** A command waits for the answers to questions, and stores nothing. */
  readonly isCommand?: true;
  readonly logger: Logger;
  readonly now?: () => number;
}

/**
 * Whether a rule reports to a viewer's inbox, alerts, reports and "Worth a look". Accounts that see more find the rule of a limited account
 * only in the list of rules, because its author could change their other lists by editing or removing it.
 */
export const isReportedTo = (viewer: RuleViewer, rule: Rule): boolean =>
  maySeeRule(viewer, rule) && seesTheSame(viewer.visibility ?? EVERYTHING, rule.scope);

export interface RulesContext {
  readonly rules: OwnRules;
}

/** The custom rules of one network. They are evaluated only on request, and every result is limited to what the viewer may see. */
export class OwnRules {
  readonly journal: Journal;
  readonly storeFor: Modules['storeFor'];
  readonly #modules: Modules;
  readonly #ofFile: readonly OwnRule[];
  readonly #now: () => number;
  readonly #backfill: BackfillFilter;
  readonly #watches = new Map<string, { readonly watch: RuleWatch; wholeAt: number }>();
  readonly #questions = new Map<string, QuestionWatch>();
  readonly #questionTurns = pLimit(1);
  #questionsCheckedAt = -Infinity;
  #states: readonly RuleState[] = [];
  #revision: number | null = null;
  /** The earliest change of the previous update. In Elasticsearch, contents can become visible a moment after their summary. */
  #changedBefore = Infinity;
  #updatedAt = -Infinity;
  #isEvaluated = false;
  #running: Promise<unknown> = Promise.resolve();
  #next: Promise<void> | null = null;

  constructor(ofFile: readonly FileRule[], modules: Modules) {
    this.#ofFile = ofFile.map(ruleOfFile);
    this.#modules = modules;
    this.#now = modules.now ?? Date.now;
    this.#backfill = new BackfillFilter(modules.store, this.#now);
    this.journal = modules.journal;
    this.storeFor = modules.storeFor;
  }

  /** Returns the rules without running their searches. */
  async rules(viewer: RuleViewer): Promise<OwnRule[]> {
    return (await this.#current()).filter((rule) => maySeeRule(viewer, rule));
  }

  /** Includes everything that the store had summarised before the call, except for a running backfill, and for questions, which have their own pace. */
  async states(viewer: RuleViewer): Promise<RuleState[]> {
    await this.#update();
    const running = [...this.#questions.values()].flatMap((one) => (maySeeRule(viewer, one.rule) && one.running) || []);
    if (running.length > 0) {
      const answered = Promise.all(running).then(() => this.#update());
      await (this.#modules.isCommand ? answered : orTimeout(answered, PATIENCE_MS, () => {}, BACKGROUND_CLOCK));
    }
    const shown = this.#states.filter(({ rule }) => maySeeRule(viewer, rule));
    const isCounted = shown.every(({ rule }) => isReportedTo(viewer, rule));
    return isCounted ? shown : this.#withOpen(shown, () => viewer.visibility ?? EVERYTHING);
  }

  /** Gives a rule the first answer to the question that was just saved. */
  async begin(id: string, reading: Reading): Promise<void> {
    const rule = (await this.#current()).filter(hasQuestion).find((one) => one.id === id);
    await (rule && this.#questionWatch(rule).begin(reading));
  }

  /** Returns a test for whether a decision about a subject may be shown. Notes about a finding can reveal the rule's search, and notes about an entry its contents. */
  async shownSubjects(viewer: RuleViewer): Promise<(subject: Subject) => boolean> {
    const isShown = await this.shownRules(viewer);
    return (subject) =>
      subject.type === 'entry'
        ? maySeeEntry(viewer, subject.id)
        : subject.type !== 'rule_finding' || isShown(ruleIdOf(subject.id));
  }

  /** Like `shownSubjects`, by the ID of a rule, which may have been removed. */
  async shownRules(viewer: RuleViewer): Promise<(id: string) => boolean> {
    const saved = await this.journal.state(SAVED_RULES);
    const ofFile = await withKnownIds(this.#ofFile, this.journal);
    const ruleOf = (id: string) => saved.get(id)?.rule ?? ofFile.find((rule) => rule.id === id);
    // A rule that was removed from the file is unknown, so it is treated as the most restricted kind of rule.
    return (id) => maySeeRule(viewer, ruleOf(id) ?? { scope: EVERYTHING, usesContents: true });
  }

  /** Never rejects. @param viewer without one, the alerts of all rules */
  async alerts(viewer?: RuleViewer): Promise<RuleAlert[]> {
    // A command has no earlier results, and asks only once.
    await (this.#modules.isCommand
      ? this.states(viewer ?? { contents: true }).catch(() => {})
      : orTimeout(this.#freshen(), PATIENCE_MS, () => {}, BACKGROUND_CLOCK));
    return this.#alertsOf(
      (rule) => viewer === undefined || isReportedTo(viewer, rule),
      () => true,
    );
  }

  /** Returns the current alerts without waiting, so that a slow rule delays no other alert. Rules of limited users send no alerts. */
  alertsToSend(): RuleAlerts {
    void this.#freshen();
    const states = this.#isEvaluated ? this.#states : null;
    return {
      alerts: this.#alertsOf(
        ({ scope }) => !isBound(scope),
        ({ isNameSent }) => isNameSent,
      ),
      isKnown: (id) => states?.every(({ rule, result }) => rule.id !== id || result !== null) ?? false,
    };
  }

  /** Makes the next request read the rules and decisions again. */
  invalidate(): void {
    this.#updatedAt = -Infinity;
  }

  /** @param viewerOf returns the visibility whose acknowledgements count for a rule */
  async #withOpen(
    states: readonly Omit<RuleState, 'open'>[],
    viewerOf: (rule: Rule) => Visibility,
  ): Promise<RuleState[]> {
    // Rules with the same viewer share one read of the journal.
    const reads = new Map<string, Promise<ReadonlyMap<string, Acknowledged>>>();
    return Promise.all(
      states.map(async (state) => {
        const viewer = viewerOf(state.rule);
        const read = () => this.journal.state(ACKNOWLEDGEMENTS, viewer);
        const acknowledged = await getOrMake(reads, JSON.stringify(viewer), read);
        const isOpen = ({ id }: RuleFinding) =>
          !acknowledged.get(textOfSubject({ type: 'rule_finding', id }))?.valid.length;
        return { ...state, open: state.result?.findings.filter(isOpen) ?? [] };
      }),
    );
  }

  #alertsOf(isWanted: (rule: Rule) => boolean, isNamed: (rule: OwnRule) => boolean): RuleAlert[] {
    return this.#states.flatMap(
      ({ rule, open }) => (isWanted(rule) && alertOfRule(rule, open, this.#now(), isNamed(rule))) || [],
    );
  }

  #current(): Promise<OwnRule[]> {
    return currentRules(this.#ofFile, this.journal);
  }

  async #freshen(): Promise<void> {
    if (this.#now() - this.#updatedAt >= FRESH_MS) {
      // The error is ignored, because store failures are reported elsewhere. The known alerts keep firing.
      await this.#update().catch(() => {});
    }
  }

  /** Runs one update at a time. Callers that arrive during an update share the next update. */
  #update(): Promise<void> {
    if (this.#next === null) {
      this.#next = this.#running.then(() => {
        this.#next = null;
        return this.#evaluate();
      });
      this.#running = this.#next.catch(() => {});
    }
    return this.#next;
  }

  async #evaluate(): Promise<void> {
    const rules = await this.rules({ contents: this.#modules.openLedger !== null });
    const changed = rules.length === 0 ? Infinity : await this.#earliestChange();
    const from = Math.min(changed, this.#changedBefore);
    this.#changedBefore = changed;
    const searched: Omit<RuleState, 'open'>[] = [];
    const isWhole = this.#now() - this.#questionsCheckedAt >= WHOLE_SEARCH_MS;
    this.#questionsCheckedAt = isWhole ? this.#now() : this.#questionsCheckedAt;
    for (const rule of rules) {
      searched.push(hasQuestion(rule) ? this.#ask(rule, isWhole || from !== Infinity) : await this.#search(rule, from));
    }
    this.#states = await this.#withOpen(searched, ({ scope }) => scope);
    for (const id of this.#watches.keys()) {
      if (!rules.some((rule) => rule.id === id && !hasQuestion(rule))) {
        this.#watches.delete(id);
      }
    }
    for (const [id, watch] of this.#questions) {
      // A rule that was saved during this update is not among `rules` either.
      const isAsked = rules.some((rule) => rule.id === id && hasQuestion(rule));
      const saved = isAsked ? undefined : (await this.journal.state(SAVED_RULES)).get(id);
      if (saved !== undefined && (saved.isRemoved || !hasQuestion(saved.rule))) {
        this.#questions.delete(id);
        void watch.forget();
      }
    }
    this.#revision = rules.length === 0 ? null : this.#revision;
    this.#updatedAt = this.#now();
    this.#isEvaluated = true;
  }

  #ask(rule: QuestionRule, hasStoreChanged: boolean): Omit<RuleState, 'open'> {
    const watch = this.#questionWatch(rule);
    watch.poll(hasStoreChanged);
    return { rule, result: watch.result, hasFailed: watch.hasFailed, refusal: watch.refusal };
  }

  #questionWatch(rule: QuestionRule): QuestionWatch {
    const { store, contents, isCommand = false, logger } = this.#modules;
    const known = this.#questions.get(rule.id);
    const watch =
      known !== undefined && isDeepStrictEqual(known.rule, rule)
        ? known
        : new QuestionWatch(rule, {
            context: { store: this.storeFor(rule.scope), contents },
            store,
            isCommand,
            turns: this.#questionTurns,
            onAnswer: () => this.invalidate(),
            logger,
            now: this.#now,
          });
    this.#questions.set(rule.id, watch);
    return watch;
  }

  async #search(rule: OwnRule, changedFrom: number): Promise<Omit<RuleState, 'open'>> {
    const { logger, openLedger } = this.#modules;
    const earlier = this.#watches.get(rule.id);
    // An edited rule keeps its ID, and is searched again.
    const known =
      earlier !== undefined && isDeepStrictEqual(earlier.watch.rule, rule)
        ? earlier
        : { watch: new RuleWatch(rule, this.storeFor(rule.scope), openLedger), wholeAt: -Infinity };
    this.#watches.set(rule.id, known);
    if (earlier === undefined && rule.changes === undefined && punctuationNotices(rule.search).length > 0) {
      logger.warn({ rule: rule.id }, 'a rule may not work as intended. The Rules page shows what to change');
    }
    const isWhole = this.#now() - known.wholeAt >= WHOLE_SEARCH_MS;
    try {
      if (isWhole || changedFrom !== Infinity || known.watch.isBehind) {
        await known.watch.update(isWhole ? 0 : changedFrom);
        known.wholeAt = isWhole ? this.#now() : known.wholeAt;
      }
      return { rule, result: known.watch.result, hasFailed: false };
    } catch (error) {
      if (!this.#states.some((one) => one.rule.id === rule.id && one.hasFailed)) {
        // Log only the error code, because the error message may quote the search.
        logger.warn({ rule: rule.id, reason: (error as { code?: unknown }).code }, 'failed to evaluate a rule');
      }
      known.wholeAt = -Infinity;
      return { rule, result: known.watch.result, hasFailed: true };
    }
  }

  /** Start of the earliest transaction that has changed since the last call, in microseconds. */
  async #earliestChange(): Promise<number> {
    const { store } = this.#modules;
    const isFilled = await this.#backfill.takeEnd();
    const newest = await store.revision();
    // After a long pause, a full search is cheaper. A lower revision means that the store was replaced.
    const isFar =
      isFilled || this.#revision === null || newest < this.#revision || newest - this.#revision > 100 * CHANGES_AT_ONCE;
    let earliest = isFar && this.#watches.size + this.#questions.size > 0 ? 0 : Infinity;
    for (let revision = isFar ? newest : (this.#revision as number); revision < newest; ) {
      const changes = await this.#backfill.recent(revision, CHANGES_AT_ONCE);
      for (const { startedAt } of changes.traces) {
        earliest = Math.min(earliest, startedAt === null ? Infinity : approximateTime(startedAt));
      }
      revision = changes.revision > revision ? changes.revision : newest;
      // Other requests run between the pages.
      await sleep(0);
    }
    this.#revision = newest;
    return earliest;
  }
}
