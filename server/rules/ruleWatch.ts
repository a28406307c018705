import type { Frozen } from '#base/frozen.ts';
import { approximateTime, formatTime } from '#base/timestamps.ts';
import type { Omission } from '#ledger/tables/omission.ts';
import { sumBursts, withRecords } from '#ledger/tables/sumBursts.ts';
import { allTraces } from '#store/allTraces.ts';
import type { UserStore } from '#store/traceStore.ts';
import type { Rule, WatchedRecords } from '#trace/rules/rule.ts';
import { findingsOf, matchOf, type RuleFinding, type RuleMatch, windowOf } from '#trace/rules/ruleFindings.ts';
import { nameOfTrace } from '#trace/search/nameOfTrace.ts';
import { sumSource } from '../sums/sumSource.ts';
import { uncheckedSource } from '../traces/columns.ts';
import { changeMatches, type LedgerOpener } from './changeMatches.ts';
import type { WatchedAnswer } from './questions/schemas.ts';
import { ruleQuery } from './ruleSearch.ts';
import { summedMatches } from './summedMatches.ts';

/** A rule keeps its newest matches in memory. The limit is twice the highest threshold. */
export const MAX_MATCHES = 20_000;

export interface RuleResult {
  /** The oldest first. */
  readonly matches: readonly RuleMatch[];
  /** False if there are older matches, which were not examined. */
  readonly isComplete: boolean;
  /** The latest first. */
  readonly findings: readonly RuleFinding[];
  readonly unattributed: number;
  /** Why matches may be missing, or a sum too high. */
  readonly omissions: readonly Omission[];
  /** For a rule on a question, which has no `matches`. */
  readonly answer?: Frozen<WatchedAnswer>;
}

interface Search {
  /** The newest first. */
  readonly found: readonly RuleMatch[];
  /** Whether a match of an earlier search lies before the part that was searched again. */
  readonly isKept: (match: RuleMatch) => boolean;
  readonly omissions: readonly Omission[];
}

/** The matches and findings of one rule. They are not stored, because they can be derived from the transactions. */
export class RuleWatch {
  readonly rule: Pick<Rule, 'id' | 'search' | 'changes' | 'threshold' | 'from' | 'usesContents'>;
  readonly #store: UserStore;
  readonly #openLedger: LedgerOpener | null;
  /** For a rule on changes: the first block that was not examined. */
  #nextBlock = 0;
  /** Null before the first search. */
  result: RuleResult | null = null;

  /**
   * @param store limited to the rule's scope
   * @param openLedger a rule on changes or with a sum needs it
   */
  constructor(rule: RuleWatch['rule'], store: UserStore, openLedger: LedgerOpener | null) {
    this.rule = rule;
    this.#store = store;
    this.#openLedger = openLedger;
  }

  /** Whether the last search saw only a part of the ledger, so that the next one may find more in an unchanged store. */
  get isBehind(): boolean {
    return this.result?.omissions.some(({ kind }) => kind === 'indexing') === true;
  }

  /** Searches again among the transactions that started at `changedFrom` (microseconds) or later. */
  async update(changedFrom = 0): Promise<RuleResult> {
    const { rule, result: before } = this;
    const earliest = rule.from === null ? 0 : Math.max(0, approximateTime(rule.from) - windowOf(rule.threshold));
    // Round down to milliseconds, which is the precision of searches.
    const from = Math.floor(Math.max(earliest, before === null ? 0 : changedFrom) / 1000) * 1000;
    const { found, isKept, omissions } = await (rule.changes === undefined
      ? this.#searchTraces(from)
      : this.#searchChanges(rule.changes, earliest, from));
    const again = new Set(found.map(nameOfTrace));
    const kept = before?.matches.filter((match) => isKept(match) && !again.has(nameOfTrace(match))) ?? [];
    // The clocks of clients need not follow the order of the ledger, in which changes are found.
    const all = [...kept, ...found.toReversed()].toSorted((a, b) => a.time - b.time);
    const isComplete = all.length <= MAX_MATCHES && (from <= earliest || before?.isComplete !== false);
    const matches = all.slice(-MAX_MATCHES);
    const judged = rule.threshold?.sum === undefined ? { omissions, ...findingsOf(rule, matches) } : this.#sum(matches);
    this.result = { matches, isComplete, ...judged };
    return this.result;
  }

  #sum(all: readonly RuleMatch[]): Pick<RuleResult, 'findings' | 'unattributed' | 'omissions'> {
    const everyWrite = this.rule.threshold?.everyWrite === true;
    const { matches, unknown } = withRecords(all, everyWrite);
    return {
      omissions: unknown === 0 ? [] : [{ kind: 'earlier_record', count: unknown }],
      ...findingsOf(this.rule, matches, (own, moreThan, window) => sumBursts(own, moreThan, window, everyWrite)),
    };
  }

  async #searchTraces(from: number): Promise<Search> {
    const query = await ruleQuery(this.#store, this.rule, this.rule.usesContents);
    const { sum, everyWrite } = (this.rule.usesContents && this.rule.threshold) || {};
    // A rule runs without a request. The right to see contents is checked when the rule is saved, and whenever it is shown.
    const source = sumSource(uncheckedSource(this.#store), (channel) => this.#openLedger!(this.#store, channel));
    const found: RuleMatch[] = [];
    for await (const page of allTraces(this.#store, { ...query, from: formatTime(from) }, MAX_MATCHES + 1)) {
      found.push(
        ...(sum === undefined
          ? page.flatMap((trace) => matchOf(trace) ?? [])
          : await summedMatches(source, page, query, { sum, everyWrite })),
      );
    }
    return { found, isKept: ({ time }) => time < from, omissions: [] };
  }

  async #searchChanges(records: WatchedRecords, earliest: number, from: number): Promise<Search> {
    const update = from > earliest ? { changedFrom: from, nextBlock: this.#nextBlock } : undefined;
    const search = { ...records, filter: this.rule.search, earliest, update, limit: MAX_MATCHES + 1 };
    const { matches, firstBlock, lastBlock, omissions } = await changeMatches(this.#store, this.#openLedger!, search);
    this.#nextBlock = lastBlock + 1;
    // The blocks of an update may have been examined before, so the counts cannot be added.
    const earlier = (update && this.result?.omissions) ?? [];
    const lasting = earlier.filter(({ kind }) => kind !== 'indexing' && !omissions.some((one) => one.kind === kind));
    return {
      found: matches,
      isKept: ({ block }) => update !== undefined && block!.number < firstBlock,
      omissions: [...lasting, ...omissions].map(({ kind }) => ({ kind })),
    };
  }
}
