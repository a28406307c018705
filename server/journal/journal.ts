import { isDeepStrictEqual } from 'node:util';
import { backoffDelay } from '#base/backoff.ts';
import { sleep } from '#base/clock.ts';
import { getOrMake } from '#base/getOrMake.ts';
import { currentId } from '#diagnosis/incidents/incidentById.ts';
import { shownIncidents } from '#diagnosis/incidents/readIncidents.ts';
import type { Decided, JournalEntry } from '#store/journal.ts';
import { JournalEntries } from '#store/journalEntries.ts';
import { StoreError, storeTroubleText } from '#store/errors.ts';
import type { UserStore } from '#store/traceStore.ts';
import { EVERYTHING, seesAllOf } from '#trace/rules/rule.ts';
import { messageOf } from '#trace/texts/render.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Visibility } from '#trace/visibility.ts';
import type { RequestContext } from '../http/operation.ts';
import type { Principal } from '../http/principal.ts';
import { ApiProblem, invalidInput } from '../http/problems.ts';
import { AUTHORS_NOTED, limitsOf, withNotedLimits } from './authorLimits.ts';
import { type Subject, subjectOfText, textOfSubject } from './subjects.ts';

const TEXTS = defineTexts('journal', {
  nameDecider: ['must name the person who decides, because there is no login', '必须写明作出决定的人，因为没有登录'],
  reason: ['Reason: {trouble}.', '原因：{trouble}。'],
});

const BACKOFF = { firstMs: 4, maxMs: 1000, jitter: 1 };

/** The author of the entries that a server writes by itself. */
export const SERVER: Principal = { name: 'FTL', isAnonymous: true };

/** State derived from the journal's entries. Use one constant object per projection, because the object is the state's cache key. */
export interface Projection<S> {
  /** Returns the state before the first entry. */
  readonly begin: () => S;
  /** Updates the state. Gets every entry once, oldest first, and ignores the kinds that it does not handle. */
  readonly apply: (state: S, entry: JournalEntry) => void;
  /** The projection gets the entries about a merged incident as entries about its successor. */
  readonly followsMerges?: true;
  /** The projection gets only the entries whose author saw at least as much as the viewer. */
  readonly isPerViewer?: true;
}

export interface Decision {
  /** The name that the person typed. Not used if the principal is an authenticated user. */
  readonly by?: string | undefined;
  readonly kind: string;
  readonly subject: string;
  readonly content: Readonly<Record<string, unknown>>;
}

/** A decision as it was saved, or null if there was nothing to save. */
type Saved<D> = D extends null ? null : D & { readonly saved: Decided };

interface Folded {
  state: unknown;
  /** Number of entries that the state includes. */
  count: number;
  /** The merges that the state includes. */
  readonly successors: Successors;
}

/** Maps the subject of a merged incident to the subject of its successor. */
type Successors = ReadonlyMap<string, string>;
type JournalSource = UserStore | Pick<UserStore, 'journal' | 'addToJournal' | 'visibility'>;

/**
 * The decisions that the store's journal contains. Each read first fetches the entries that were added in the meantime, also by other
 * servers with the same store.
 */
export class Journal {
  readonly #store: JournalSource;
  readonly #source: JournalEntries;
  #entries: readonly JournalEntry[] = [];
  /** The entries of the kind `AUTHORS_NOTED` among the first `#scanned` entries. */
  #authorNotes: readonly JournalEntry[] = [];
  #scanned = 0;
  /** By projection, and then by the viewer's limits. */
  readonly #folded = new Map<Projection<unknown>, Map<string, Folded>>();

  constructor(store: JournalSource) {
    this.#store = store;
    this.#source = new JournalEntries(store);
  }

  /**
   * Returns the current state of a projection. Callers must not change it.
   * @param viewer by default, the visibility of the store
   */
  async state<S>(projection: Projection<S>, viewer = this.#store.visibility ?? EVERYTHING): Promise<S> {
    const entries = await this.#source.read();
    if (entries !== this.#entries) {
      [this.#entries, this.#authorNotes, this.#scanned] = [entries, [], 0];
      this.#folded.clear();
    }
    const successors = projection.followsMerges ? await this.#successors() : new Map<string, string>();
    this.#findAuthorNotes();
    const folded = this.#foldedOf(projection as Projection<unknown>, viewer, successors);
    for (const stored of this.#entries.slice(folded.count)) {
      const entry = withNotedLimits(stored, this.#authorNotes);
      if (projection.isPerViewer !== true || seesAllOf(limitsOf(entry), viewer)) {
        projection.apply(folded.state as S, { ...entry, subject: successors.get(entry.subject) ?? entry.subject });
      }
      folded.count++;
    }
    return folded.state as S;
  }

  /**
   * Saves the decision that `decide` returns, as if nobody else wrote at the same time. `decide` must read all state of the journal that it
   * depends on, and change nothing, because it runs again whenever another request or server was faster.
   * @throws ApiProblem `invalid_request` if nobody is named, `decision_not_saved`
   */
  async add<D extends Decision | null>(principal: Principal, decide: () => D | Promise<D>): Promise<Saved<D>> {
    // The attempts need no limit, because each lost attempt means that another decision was saved.
    for (let attempt = 0; ; attempt++) {
      const { length: after } = await this.#source.read();
      let decision: D;
      try {
        decision = await decide();
      } catch (error) {
        // If the journal grew between two reads of `decide`, its refusal may rest on a state that never existed.
        if (error instanceof ApiProblem && (await this.#source.read()).length > after) {
          continue;
        }
        throw error;
      }
      if (decision === null) {
        return null as Saved<D>;
      }
      const saved = await this.#append(principal, decision, after);
      if (saved !== null) {
        return { ...decision, saved } as Saved<D>;
      }
      await sleep(backoffDelay(attempt, BACKOFF));
    }
  }

  /** Returns null if the journal has entries after number `after`. */
  async #append(
    principal: Principal,
    { by, kind, subject, content }: Decision,
    after: number,
  ): Promise<Decided | null> {
    const verified = principal.isAnonymous !== true;
    const name = verified ? principal.name : by;
    if (name === undefined) {
      const message = TEXTS.nameDecider();
      throw invalidInput([{ path: 'by', ...messageOf(message) }], 'body');
    }
    const { organizations, channels } = principal.visibility ?? EVERYTHING;
    const entry = { kind, subject, content: { ...content, limits: { organizations, channels } } };
    try {
      const saved = { at: new Date().toISOString(), by: name, verified };
      return (await this.#store.addToJournal({ ...saved, ...entry }, after)) && saved;
    } catch (cause) {
      const trouble = storeTroubleText(cause);
      throw cause instanceof StoreError
        ? new ApiProblem('decision_not_saved', {
            cause,
            ...(trouble !== null && { detail: TEXTS.reason({ trouble }) }),
          })
        : cause;
    }
  }

  /** Returns the subject for a new decision. For a merged incident, this is its successor. */
  async currentSubject<S extends Subject>(subject: S): Promise<S> {
    return subject.type === 'incident' && 'nodes' in this.#store
      ? { ...subject, id: currentId(await shownIncidents(this.#store), subject.id) }
      : subject;
  }

  async #successors(): Promise<Successors> {
    const successors = new Map<string, string>();
    const entries = this.#entries.filter(({ subject }) => subject.startsWith('incident/'));
    if (entries.length > 0 && 'nodes' in this.#store) {
      const report = await shownIncidents(this.#store);
      for (const { subject: text } of entries) {
        const subject = subjectOfText(text);
        if (subject?.type === 'incident' && report.retired?.has(subject.id) === true) {
          successors.set(text, textOfSubject({ ...subject, id: currentId(report, subject.id) }));
        }
      }
    }
    return successors;
  }

  /** A new note changes earlier entries, so all states are derived again. */
  #findAuthorNotes(): void {
    const added = this.#entries.slice(this.#scanned).filter(({ kind }) => kind === AUTHORS_NOTED);
    this.#scanned = this.#entries.length;
    if (added.length > 0) {
      this.#authorNotes = [...this.#authorNotes, ...added];
      this.#folded.clear();
    }
  }

  #foldedOf(projection: Projection<unknown>, viewer: Visibility, successors: Successors): Folded {
    const byViewer = getOrMake(this.#folded, projection, () => new Map<string, Folded>());
    const key = JSON.stringify([viewer.organizations, viewer.channels]);
    let folded = byViewer.get(key);
    if (folded === undefined || !isDeepStrictEqual(folded.successors, successors)) {
      folded = { state: projection.begin(), count: 0, successors };
      byViewer.set(key, folded);
    }
    return folded;
  }
}

export interface JournalContext extends RequestContext {
  readonly journal: Journal;
}
