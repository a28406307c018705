import { inBatches } from '#base/inBatches.ts';
import type { FindingCode } from '#trace/findings/codes.ts';
import { isDeepStrictEqual } from 'node:util';
import type { JournalEntry } from '#store/journal.ts';
import { mspIdOf } from '#trace/organizationOf.ts';
import { maySeeRule } from '#trace/rules/rule.ts';
import { ruleIdOf } from '#trace/rules/ruleFindings.ts';
import { approximateTime, formatTime } from '#base/timestamps.ts';
import type { TraceQuery } from '#trace/search/traceQuery.ts';
import type { UserStore } from '#store/traceStore.ts';
import { shownIncidents } from '#diagnosis/incidents/readIncidents.ts';
import type { VisibleDecisions } from '#store/visible/visibleStore.ts';
import type { Visibility } from '#trace/visibility.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { ACKNOWLEDGEMENT } from '../journal/acknowledgements.ts';
import { AUTHORS_NOTED } from '../journal/authorLimits.ts';
import { maySeeEntry } from '../journal/entryIds.ts';
import { FOLLOW_UP } from '../journal/followUps.ts';
import { Journal } from '../journal/journal.ts';
import { type Subject, subjectOfText } from '../journal/subjects.ts';
import { ApiProblem } from '../http/problems.ts';
import { networkFindings } from '../register/networkFindings.ts';
import { readActivity } from '../register/readActivity.ts';
import { ADDED, type ChangeContent, type RegisterItem, registerKey, REMOVED } from '../register/register.ts';
import { allSeen } from '../register/seen.ts';
import { SAVED_RULES } from '../rules/savedRules.ts';

const TEXTS = defineTexts('visibleDecisions', {
  notVisible: [
    'You may decide only on data that you can see. This decision would also concern other organisations.',
    '您只能对自己可见的内容作出决定。此决定还会涉及其他组织。',
  ],
});

type Key = Extract<Subject, { txId: string }>;
type Content = Readonly<Record<string, unknown>>;

/** IDs per search. */
const AT_ONCE = 100;
const SHORTEST_ID = 4;

/** Shows decisions about visible subjects, and allows no others. */
export function visibleDecisions(visibility: Visibility): VisibleDecisions {
  const shown: VisibleDecisions['shown'] = async (entries, store, whole) => {
    const seen = new SeenSubjects(visibility, store, whole);
    const subjects = entries.map(({ kind, subject }) =>
      kind === ACKNOWLEDGEMENT || kind === FOLLOW_UP ? subjectOfText(subject) : null,
    );
    const keys = subjects.filter((subject) => subject !== null && 'txId' in subject);
    const transactions = await seenTransactions(store, keys);
    const contentOf = async ({ kind, content }: JournalEntry, subject: Subject | null): Promise<Content | null> => {
      if (isOfRegister(kind)) {
        return seen.itemsOf(content as ChangeContent);
      }
      if (subject === null) {
        // No answer shows this note. The journal needs it to tell which decisions apply.
        return kind === AUTHORS_NOTED ? content : null;
      }
      if (subject.type === 'finding_kind') {
        return kind === ACKNOWLEDGEMENT ? seen.acknowledgementOf(subject.code, content) : null;
      }
      const isSeen = 'txId' in subject ? transactions.has(nameOf(subject)) : await seen.has(subject);
      return isSeen ? content : null;
    };
    return Promise.all(
      entries.map(async (entry, n) => {
        const content = await contentOf(entry, subjects[n] ?? null);
        return withContent(entry, content);
      }),
    );
  };
  return {
    shown,
    async check(entry, store, whole) {
      const [seen] = await shown([{ ...entry, seq: 1 }], store, whole);
      const isAboutAll = subjectOfText(entry.subject)?.type === 'finding_kind';
      if (isAboutAll || !isDeepStrictEqual(seen, { ...entry, seq: 1 })) {
        throw new ApiProblem('forbidden', {
          detail: TEXTS.notVisible(),
        });
      }
    },
  };
}

/** Replaces a hidden entry, because entry numbers must have no gaps. */
const HIDDEN = { at: new Date(0).toISOString(), by: '', verified: false, kind: 'hidden', subject: '', content: {} };

const withContent = (entry: JournalEntry, content: Content | null): JournalEntry =>
  content === null ? { ...HIDDEN, seq: entry.seq } : { ...entry, content };

const isOfRegister = (kind: string): boolean => kind === ADDED || kind === REMOVED;

const nameOf = ({ channel, txId }: Pick<Key, 'channel' | 'txId'>): string => JSON.stringify([channel, txId]);

async function seenTransactions(store: UserStore, keys: readonly Key[]): Promise<ReadonlySet<string>> {
  const ids = [...new Set(keys.map(({ txId }) => txId).filter((txId) => txId.length >= SHORTEST_ID))];
  const found = new Set<string>();
  for await (const some of inBatches(ids, AT_ONCE)) {
    const { items } = await store.traces({ txId: some, limit: 1000 });
    for (const trace of items) {
      found.add(nameOf(trace));
    }
  }
  return found;
}

/** Reads the data that it needs only once. */
class SeenSubjects {
  readonly #visibility: Visibility;
  readonly #store: UserStore;
  readonly #whole: Pick<UserStore, 'journal'>;
  readonly #oldest: Partial<Record<FindingCode, Promise<readonly string[]>>> = {};
  #items: Promise<ReadonlySet<string>> | null = null;
  #findings: Promise<ReadonlySet<string>> | null = null;
  #incidents: Promise<ReadonlySet<string>> | null = null;
  #rules: Promise<ReadonlySet<string>> | null = null;
  #identities: Promise<ReadonlySet<string>> | null = null;

  constructor(visibility: Visibility, store: UserStore, whole: Pick<UserStore, 'journal'>) {
    this.#visibility = visibility;
    this.#store = store;
    this.#whole = whole;
  }

  async has(subject: Exclude<Subject, { txId: string } | { type: 'finding_kind' }>): Promise<boolean> {
    if (subject.type === 'identity') {
      return this.#isOwn(mspIdOf(subject.id)) || (await (this.#identities ??= this.#readIdentities())).has(subject.id);
    }
    if (subject.type === 'rule_finding') {
      return (await (this.#rules ??= this.#readRules())).has(ruleIdOf(subject.id));
    }
    if (subject.type === 'entry') {
      // The right to see contents is not part of a visibility, so the routes check it.
      return maySeeEntry({ visibility: this.#visibility, contents: true }, subject.id);
    }
    if (subject.type === 'incident') {
      return (await (this.#incidents ??= this.#readIncidents())).has(subject.id);
    }
    return (await (this.#findings ??= this.#readFindings())).has(subject.id);
  }

  /**
   * Returns an acknowledgement of all findings with a code, if a visible transaction has such a finding. The note and the time may refer to
   * hidden transactions, so the note is dropped and the time becomes that of the last visible transaction covered.
   */
  async acknowledgementOf(code: FindingCode, { note: _note, until, ...content }: Content): Promise<Content | null> {
    const [oldest] = await (this.#oldest[code] ??= this.#startsOf(code, { order: 'asc' }));
    if (oldest === undefined) {
      return null;
    }
    if (typeof until !== 'string') {
      return content;
    }
    const [covered] = await this.#startsOf(code, { order: 'desc', to: formatTime(approximateTime(until) + 1) });
    // The time is extended to the end of its millisecond, which is the precision of searches.
    const last = covered === undefined ? Date.parse(oldest) - 1 : Date.parse(covered);
    return { ...content, until: new Date(last).toISOString().replace('Z', '999Z') };
  }

  /** Start of the first visible transaction with the finding in this order. */
  async #startsOf(finding: FindingCode, query: Pick<TraceQuery, 'order' | 'to'>): Promise<readonly string[]> {
    const { items } = await this.#store.traces({ ...query, finding, sort: 'startedAt', limit: 1 });
    return items.flatMap(({ startedAt }) => startedAt ?? []);
  }

  /** The change with its visible items, or null. The note is dropped if any item is hidden, because it may be about that item. */
  async itemsOf(content: ChangeContent): Promise<Content | null> {
    const items: ChangeContent['items'][number][] = [];
    for (const item of content.items) {
      if (await this.#hasItem(item)) {
        items.push(item);
      }
    }
    const { note: _note, ...others } = content;
    return items.length === 0 ? null : { ...(items.length === content.items.length ? content : others), items };
  }

  async #hasItem(item: RegisterItem): Promise<boolean> {
    const { kind, name } = item;
    const msp = kind === 'organization' ? name : kind === 'identity' ? mspIdOf(name) : null;
    return this.#isOwn(msp) || (await (this.#items ??= this.#readItems())).has(registerKey(item));
  }

  #isOwn(msp: string | null): boolean {
    return msp !== null && this.#visibility.organizations?.includes(msp) === true;
  }

  async #readItems(): Promise<ReadonlySet<string>> {
    const [certificates, nodes, activity] = await Promise.all([
      this.#store.certificates(),
      this.#store.nodes(),
      readActivity(this.#store),
    ]);
    return new Set(allSeen({ certificates, nodes, ...activity }).items.map(registerKey));
  }

  async #readIdentities(): Promise<ReadonlySet<string>> {
    const [nodes, { participants }] = await Promise.all([this.#store.nodes(), this.#store.activity()]);
    return new Set([...nodes, ...participants].map(({ id }) => id));
  }

  /** Assumes the right to see contents. That right is not part of a visibility, so the routes check it. */
  async #readRules(): Promise<ReadonlySet<string>> {
    const journal: UserStore['journal'] = (after, options) => this.#whole.journal(after, options);
    const saved = await new Journal({ journal, addToJournal: this.#store.addToJournal.bind(this.#store) }).state(
      SAVED_RULES,
    );
    const viewer = { visibility: this.#visibility, contents: true };
    return new Set([...saved].flatMap(([id, { rule }]) => (maySeeRule(viewer, rule) ? [id] : [])));
  }

  async #readIncidents(): Promise<ReadonlySet<string>> {
    const { incidents, retired } = await shownIncidents(this.#store);
    return new Set([...incidents.map(({ id }) => id), ...(retired?.keys() ?? [])]);
  }

  async #readFindings(): Promise<ReadonlySet<string>> {
    // Only the register's entries are filtered, because findings depend on no other decisions.
    const journal: UserStore['journal'] = async (after, options) =>
      Promise.all(
        (await this.#whole.journal(after, options)).map(async (entry) =>
          isOfRegister(entry.kind) ? withContent(entry, await this.itemsOf(entry.content as ChangeContent)) : entry,
        ),
      );
    const addToJournal = this.#store.addToJournal.bind(this.#store);
    const register = new Journal({ journal, addToJournal, visibility: this.#visibility });
    const findings = await networkFindings(this.#store, register);
    return new Set(findings.map(({ id }) => id));
  }
}
