import type { Frozen } from '#base/frozen.ts';
import { approximateTime, formatTime } from '#base/timestamps.ts';
import { accountNamesOf } from '#ledger/names/accountNames.ts';
import { mayBeWritten } from '#ledger/tables/contentFields.ts';
import type { Omission } from '#ledger/tables/omission.ts';
import { valueSelection } from '#ledger/tables/selectedValues.ts';
import { amountsOf, sumBursts } from '#ledger/tables/sumBursts.ts';
import { allTraces } from '#store/allTraces.ts';
import type { UserStore } from '#store/traceStore.ts';
import type { Rule, WatchedRecords } from '#trace/rules/rule.ts';
import { findingsOf, matchOf, type RuleFinding, type RuleMatch, windowOf } from '#trace/rules/ruleFindings.ts';
import { nameOfTrace } from '#trace/search/nameOfTrace.ts';
import type { TraceQuery } from '#trace/search/traceQuery.ts';
import type { TraceSummary } from '#trace/trace.ts';
import { transactionsOf, uncheckedSource } from '../traces/columns.ts';
import { changeMatches, type LedgerOpener } from './changeMatches.ts';
import type { WatchedAnswer } from './questions/schemas.ts';
import { ruleQuery } from './ruleSearch.ts';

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
  /** For a rule on changes or on a question: why matches may be missing. */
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
   * @param openLedger only a rule on changes needs it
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
    this.result = {
      matches,
      isComplete,
      omissions,
      ...findingsOf(rule, matches, rule.threshold?.sum === undefined ? undefined : sumBursts),
    };
    return this.result;
  }

  async #searchTraces(from: number): Promise<Search> {
    const query = await ruleQuery(this.#store, this.rule, this.rule.usesContents);
    const found: RuleMatch[] = [];
    for await (const page of allTraces(this.#store, { ...query, from: formatTime(from) }, MAX_MATCHES + 1)) {
      found.push(...(await this.#matchesOf(page, query)));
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

  async #matchesOf(traces: readonly TraceSummary[], query: TraceQuery): Promise<RuleMatch[]> {
    const sum = this.rule.usesContents ? this.rule.threshold?.sum : undefined;
    if (sum === undefined) {
      return traces.flatMap((trace) => matchOf(trace) ?? []);
    }
    const keySets = mayBeWritten(sum) ? await this.#store.keySets(traces) : [];
    const reads = new Map(keySets.map((keys) => [nameOfTrace(keys), keys.reads]));
    const select = valueSelection(query, await accountNamesOf(this.#store));
    // A rule runs without a request. The right to see contents is checked when the rule is saved, and whenever it is shown.
    const matches = await Array.fromAsync(transactionsOf(uncheckedSource(this.#store), traces, [sum]), (one) => {
      const match = matchOf(one.trace);
      return match && { ...match, summed: amountsOf(one, sum, reads.get(nameOfTrace(one.trace)), select) };
    });
    return matches.filter((match) => match !== null);
  }
}
