import { hash } from 'node:crypto';
import pLimit, { type LimitFunction } from 'p-limit';
import type { Logger } from 'pino';
import { withLowPriority } from '#base/priority.ts';
import { SECOND_MS } from '#base/timeUnits.ts';
import { approximateTime } from '#base/timestamps.ts';
import type { RecordWriter } from '#store/traceStore.ts';
import type { RuleFinding } from '#trace/rules/ruleFindings.ts';
import type { Text } from '#trace/texts/text.ts';
import { isBound } from '#trace/visibility.ts';
import type { Principal } from '../../http/principal.ts';
import { ApiProblem } from '../../http/problems.ts';
import { type QuestionContext, tableChanges } from '../../questions/askTables.ts';
import type { SourceMarks } from '../../questions/sources.ts';
import type { QuestionRule } from '../ruleDefinition.ts';
import type { RuleResult } from '../ruleWatch.ts';
import { type Reading, readRows } from './readRows.ts';
import { NO_ROWS, readSeenRows, type SeenRows, withAnswer, writeSeenRows } from './seenRows.ts';

/** Between two answers, a rule pauses at least this long, and this many times as long as the last one took. */
export const MIN_PAUSE_MS = 10 * SECOND_MS;
const PAUSE_FACTOR = 10;

/** Rules ask as this principal. No account can have its name, so they get a process of their own, and delay no user's questions. */
export const RULE_READER: Principal = { name: '\0rules', contents: true };

export interface QuestionModules {
  /** Its store is limited to the rule's scope. */
  readonly context: QuestionContext;
  /** The whole store, in which all servers share the rows that they have seen. */
  readonly store: RecordWriter;
  /** A command only reads these rows, because a row that it noted would be old news to a server that starts later. */
  readonly isCommand: boolean;
  /** Lets one rule ask at a time. */
  readonly turns: LimitFunction;
  /** Called when the result may have changed. */
  readonly onAnswer: () => void;
  readonly logger: Logger;
  readonly now: () => number;
}

/** The findings of a rule on a question. It asks in the background, so that a costly question delays no other rule and no alert. */
export class QuestionWatch {
  readonly rule: QuestionRule;
  /** Null before the first answer. */
  result: RuleResult | null = null;
  hasFailed = false;
  /** Why the question was refused. It may quote the question and the ledger. */
  refusal: string | Text | undefined;
  /** The evaluation that runs or waits for its turn. It never rejects. */
  running: Promise<void> | null = null;
  readonly #modules: QuestionModules;
  readonly #question: NonNullable<SeenRows['question']>;
  readonly #remembering = pLimit(1);
  #marks: SourceMarks | null = null;
  /** The rows that the store did not take, such as a read-only one. */
  #unsaved: SeenRows | null = null;
  #isDue = true;
  #pausedUntil = -Infinity;

  constructor(rule: QuestionRule, modules: QuestionModules) {
    this.rule = rule;
    this.#modules = modules;
    this.#question = {
      hash: hash('sha256', JSON.stringify(rule.question)).slice(0, 16),
      since: rule.selectsSince === null ? modules.now() : Date.parse(rule.selectsSince),
    };
  }

  /** Starts an evaluation if the store has changed since the last one, and the pause is over. */
  poll(hasStoreChanged: boolean): void {
    const { now, turns, onAnswer } = this.#modules;
    this.#isDue ||= hasStoreChanged;
    if (this.#isDue && this.running === null && now() >= this.#pausedUntil) {
      this.running = turns(async () => {
        const start = now();
        this.#isDue = false;
        await withLowPriority(() => this.#evaluate());
        this.#pausedUntil = now() + Math.max(MIN_PAUSE_MS, PAUSE_FACTOR * (now() - start));
        this.running = null;
        onAnswer();
      });
    }
  }

  /** Takes the answer with which the rule was saved as its first, so that every later row is new. */
  async begin(reading: Reading): Promise<void> {
    this.#pausedUntil = this.#modules.now() + MIN_PAUSE_MS;
    await this.#accept(reading, true).catch((error: unknown) => this.#fail(error));
  }

  /** Deletes the stored rows of a removed rule. */
  async forget(): Promise<void> {
    await this.running;
    await this.#save(null);
  }

  async #evaluate(): Promise<void> {
    const { question, scope } = this.rule;
    const { context } = this.#modules;
    try {
      const { hasChanged, marks } = await tableChanges(context, question, this.#marks);
      this.#marks = marks;
      if (hasChanged) {
        await this.#accept(
          await readRows(context, { ...RULE_READER, ...(isBound(scope) && { visibility: scope }) }, question),
        );
      }
    } catch (error) {
      this.#fail(error);
      if (error instanceof ApiProblem) {
        await this.#remember((seen) => seen ?? NO_ROWS).catch(() => {});
      }
    }
  }

  async #accept(reading: Reading, isEdited = false): Promise<void> {
    const seen = await this.#remember((before) =>
      withAnswer(before, reading, this.#modules.now(), this.#question, isEdited),
    );
    const { blocks, columns, rows, cannotTell, undecidedGroups, omissions } = reading;
    const earlier = seen.sightings
      .flatMap((one) => (one.isFirst ? one.rows : []))
      .filter((row) => rows.has(row)).length;
    const isRemembered = this.#unsaved === null;
    this.result = {
      matches: [],
      isComplete: true,
      unattributed: 0,
      omissions,
      findings: findingsOf(this.rule, seen, reading),
      answer: { blocks, columns, count: rows.size, earlier, cannotTell, undecidedGroups, isRemembered },
    };
    [this.hasFailed, this.refusal] = [false, undefined];
  }

  #fail(error: unknown): void {
    if (!this.hasFailed) {
      // Log only the error code, because the error message may quote the question.
      const reason = (error as { code?: unknown }).code;
      this.#modules.logger.warn({ rule: this.rule.id, reason }, 'failed to evaluate a rule');
    }
    this.hasFailed = true;
    this.refusal = error instanceof ApiProblem ? error.details.detail : undefined;
    this.#marks = null;
    // A refusal lasts until the store changes. Any other failure may pass by itself.
    this.#isDue ||= !(error instanceof ApiProblem);
  }

  /** Reads the stored rows again each time, because another server may have noted some. */
  #remember(change: (before: SeenRows | null) => SeenRows): Promise<SeenRows> {
    return this.#remembering(async () => {
      const stored = await readSeenRows(this.#modules.store, this.rule.id);
      const seen = change(this.#unsaved !== null && this.#unsaved.at >= (stored?.at ?? 0) ? this.#unsaved : stored);
      this.#unsaved = seen === stored || (await this.#save(seen)) ? null : seen;
      return seen;
    });
  }

  async #save(seen: SeenRows | null): Promise<boolean> {
    const { store, isCommand } = this.#modules;
    return (
      isCommand ||
      writeSeenRows(store, this.rule.id, seen).then(
        () => true,
        () => false,
      )
    );
  }
}

/** The latest first. Two servers that notice a row at the same time give it the same ID. */
function findingsOf({ id, from }: QuestionRule, { sightings }: SeenRows, reading: Reading): RuleFinding[] {
  return sightings
    .filter(({ at, isFirst }) => from === null || (!isFirst && at * 1000 >= approximateTime(from)))
    .toReversed()
    .flatMap(({ at, blocks, isFirst, departures, rows, left }) =>
      [...rows, ...left].map((row, n): RuleFinding => {
        const hasLeft = n >= rows.length;
        const current = hasLeft ? undefined : reading.rows.get(row);
        const state = hasLeft ? 'left' : current === undefined ? 'unknown' : 'present';
        return {
          id: `${id}-${hash('sha256', JSON.stringify([row, departures])).slice(0, 16)}`,
          subject: null,
          raised: at * 1000,
          matches: [],
          row: { state, isEarlier: isFirst, blocks, ...current },
        };
      }),
    );
}
