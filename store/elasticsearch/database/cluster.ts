import { errors } from '@elastic/elasticsearch';
import { StoreError } from '../../errors.ts';
import { itemError, unavailableShardsMessage } from './clientErrors.ts';
import type { Connection } from './connection.ts';
import type { IndexNames } from './indices.ts';
import { OwnWrites } from './ownWrites.ts';
import { SearchThreads } from './searchThreads.ts';
import { WriteVisibility } from './writeVisibility.ts';

export interface Hit<T = unknown> {
  readonly index: string;
  readonly id: string;
  /** The document, unless the request excluded it. */
  readonly source: T;
  readonly seqNo: number | undefined;
  readonly primaryTerm: number | undefined;
  readonly sort: readonly (string | number | null)[] | undefined;
  /** Values of `docvalue_fields`. A field without a value is absent. */
  readonly fields: Readonly<Record<string, readonly unknown[]>>;
}

export interface SearchAnswer<T = unknown> {
  readonly hits: readonly Hit<T>[];
  /** Set only with `track_total_hits`. */
  readonly total: number;
  readonly aggregations: Readonly<Record<string, unknown>>;
}

/** The format of Elasticsearch's responses. */
export interface WireHit {
  readonly _index: string;
  readonly _id: string;
  readonly _source?: unknown;
  readonly _seq_no?: number;
  readonly _primary_term?: number;
  readonly sort?: readonly (string | number | null)[];
  readonly fields?: Readonly<Record<string, readonly unknown[]>>;
}
interface WireAnswer {
  readonly timed_out?: boolean;
  readonly _shards?: Shards;
  readonly hits: { readonly total?: { readonly value: number }; readonly hits: readonly WireHit[] };
  readonly aggregations?: Readonly<Record<string, unknown>>;
  readonly pit_id?: string;
}

interface Shards {
  readonly total?: number;
  readonly successful?: number;
  readonly failed?: number;
}

/** The response to one of several searches. A cluster that is short of memory rejects some of them. */
interface WirePart extends WireAnswer {
  readonly error?: object;
  readonly status?: number;
}

export interface BulkItem {
  readonly status: number;
  readonly error?: { readonly type?: string; readonly reason?: string };
  /** The index and sequence number of the write. They are set only with `withPlaces`. */
  readonly _index?: string;
  readonly _seq_no?: number;
  /** An earlier attempt may have succeeded without a response. */
  readonly repeated?: true;
}

export type Version = Readonly<Record<'if_seq_no' | 'if_primary_term', number>>;

export const versionOf = ({ _seq_no: seqNo = -1, _primary_term: term = -1 }: Partial<WireHit>): Version => ({
  if_seq_no: seqNo,
  if_primary_term: term,
});

/** Formats actions and documents as the body of a bulk request. */
export const bulkLines = (lines: readonly unknown[]): string =>
  lines.map((line) => `${JSON.stringify(line)}\n`).join('');

/** A document for `Cluster.put`. */
export interface Put {
  readonly index: string;
  readonly id: string;
  readonly document: object;
  /** With a number, the document replaces only a lower version. With `first`, it replaces nothing. */
  readonly version?: number | 'first';
  /** Whether readers get the document by ID or refresh the index themselves, so that `makeVisible` can ignore an overwrite. */
  readonly isUntracked?: boolean;
}

interface BulkOptions {
  /** The index must be an alias. */
  readonly isAlias?: boolean;
  /** Whether each result should name the index and the sequence number of its write. */
  readonly withPlaces?: boolean;
  /** The indices that the actions name. */
  readonly touched?: readonly string[];
}

interface Request {
  readonly method: 'GET' | 'POST' | 'PUT' | 'DELETE' | 'HEAD';
  readonly path: string;
  readonly query?: Readonly<Record<string, string | number | boolean>>;
  readonly body?: object | string;
  /** Lines of JSON, used instead of `body`. */
  readonly lines?: string;
  /** Statuses other than 2xx that are not errors. */
  readonly accept?: readonly number[];
  /** Whether to treat an incomplete response as an error. The request is then retried, as if the cluster were busy. */
  readonly isWhole?: boolean;
}

interface Answer<T> {
  readonly status: number;
  readonly body: T;
}

/** Without this parameter, or depending on the cluster's settings, a search returns partial results and reports this only in `_shards`. */
const WHOLE = { allow_partial_search_results: false } as const;
const ONE_SHARD = { max_concurrent_shard_requests: 1 } as const;
/** Maximum number of hits per search. */
export const PAGE = 5000;
const OUTCOMES = 'items.*.status,items.*.error.type,items.*.error.reason,items.*.error.caused_by';
const KEEP_ALIVE = '1m';

interface Versioned<T> {
  readonly document: T | null;
  readonly version: Version;
}

/** Sends the few kinds of requests that the store uses. A search sees a write only after an index refresh (`makeVisible`). */
export class Cluster {
  readonly connection: Connection;
  readonly names: IndexNames;
  readonly #visibility = new WriteVisibility((indices) => this.#refresh(indices));
  readonly #ownWrites = new OwnWrites();
  readonly #threads: SearchThreads;

  constructor(connection: Connection, names: IndexNames) {
    this.connection = connection;
    this.names = names;
    this.#threads = new SearchThreads(connection);
  }

  /** @throws StoreError */
  async send<T>({ method, path, query, body, lines, accept, isWhole }: Request): Promise<Answer<T>> {
    return this.connection.run(async (client) => {
      const result = await client.transport.request<T>(
        {
          method,
          path,
          ...(query !== undefined && { querystring: query }),
          ...(body !== undefined && { body }),
          ...(lines !== undefined && { bulkBody: lines }),
        },
        { meta: true, ...(accept !== undefined && { ignore: [...accept] }) },
      );
      const { statusCode, headers, body: answer } = result;
      // Check the product header of a 404, as the client does only on success. A 404 from another server says nothing about the store.
      if (statusCode === 404 && headers['x-elastic-product'] === undefined) {
        throw new errors.ProductNotSupportedError('Elasticsearch', result);
      }
      if (isWhole === true) {
        this.#expectWhole(answer as WireAnswer);
      }
      return { status: statusCode, body: answer };
    });
  }

  /** @throws StoreError `busy` if shards did not respond, because missing data would look like data that does not exist */
  #expectWhole({ _shards: shards = {}, timed_out: isTimedOut = false }: WireAnswer): void {
    const { total = 0, successful = total, failed = 0 } = shards;
    const missing = Math.max(failed, total - successful);
    if (missing === 0 && !isTimedOut) {
      return;
    }
    const what =
      missing === 0 ? 'the search timed out' : `${missing} of ${Math.max(total, missing)} shards did not answer`;
    throw new StoreError('busy', `${this.connection.location}: ${unavailableShardsMessage(what)}`);
  }

  /** A missing index or alias counts as empty. */
  async search<T>(index: string, body: object, query: Request['query'] = {}): Promise<SearchAnswer<T>> {
    return this.#toAnswer(await this.#search(`/${index}/_search`, body, { ignore_unavailable: true, ...query }));
  }

  async #search(path: string, body: object, more: Request['query'] = {}): Promise<WireAnswer> {
    return this.#threads.run(async (isLimited) => {
      const query = { ...WHOLE, ...(isLimited && ONE_SHARD), ...more };
      return (await this.send<WireAnswer>({ method: 'POST', path, query, body, isWhole: true })).body;
    });
  }

  #toAnswer<T>({ hits, aggregations = {} }: WireAnswer): SearchAnswer<T> {
    const found = hits.hits.map((wire) => toHit<T>(wire));
    return {
      hits: found.map((hit) => (hit.index === this.names.state ? this.#ownWrites.newest(hit) : hit)),
      total: hits.total?.value ?? 0,
      aggregations,
    };
  }

  /** Reads a document of `state` by ID. `version` has the parameters with which a write succeeds only if the document is unchanged. */
  async stateDocument<T>(id: string): Promise<Versioned<T>> {
    const { body } = await this.send<WireHit>({
      method: 'GET',
      path: `/${this.names.state}/_doc/${id}`,
      accept: [404],
    });
    const { source = null } = toHit<T | undefined>(body);
    return { document: source, version: versionOf(body) };
  }

  /** Reads documents by ID, which needs no index refresh. Returns one entry per ID, in order. A missing index counts as empty. */
  async documents<T>(index: string, ids: readonly string[]): Promise<(T | undefined)[]> {
    if (ids.length === 0) {
      return [];
    }
    type Found = { readonly _source?: T } & Pick<BulkItem, 'error'>;
    const { body } = await this.send<{ docs: Found[] }>({ method: 'POST', path: `/${index}/_mget`, body: { ids } });
    return body.docs.map(({ _source: source, error }) => {
      if (error !== undefined && error.type !== 'index_not_found_exception') {
        throw this.errorOf({ status: 503, error });
      }
      return source;
    });
  }

  /**
   * Returns the current documents of hits in `state`. Those of other processes are read again by ID, because their writers do not refresh
   * the index when they overwrite them.
   */
  async current<T>(hits: readonly Hit<T>[]): Promise<T[]> {
    const own = hits.filter((hit) => this.#ownWrites.isOwn(hit));
    const ids = hits.filter((hit) => !this.#ownWrites.isOwn(hit)).map(({ id }) => id);
    const others = await this.documents<T>(this.names.state, ids);
    return [...own.map(({ source }) => source), ...others.filter((document) => document !== undefined)];
  }

  /** Runs several searches in one request. Fails if any of them fails. */
  async searches(
    searches: readonly { readonly index: string; readonly body: object }[],
  ): Promise<readonly SearchAnswer[]> {
    if (searches.length === 0) {
      return [];
    }
    const lines = bulkLines(
      searches.flatMap(({ index, body }) => [{ index, ignore_unavailable: true, ...WHOLE }, body]),
    );
    return this.#threads.run(async (isLimited) => this.#multiSearch(lines, isLimited));
  }

  async #multiSearch(lines: string, isLimited: boolean): Promise<SearchAnswer[]> {
    return this.connection.run(async (client) => {
      const { responses } = await client.transport.request<{ responses: readonly WirePart[] }>({
        method: 'POST',
        path: '/_msearch',
        ...(isLimited && { querystring: { max_concurrent_searches: 1, ...ONE_SHARD } }),
        bulkBody: lines,
      });
      return responses.map((response) => {
        if (response.error !== undefined) {
          throw itemError(response.status ?? 500, response.error, this.connection.location);
        }
        this.#expectWhole(response);
        return this.#toAnswer(response);
      });
    });
  }

  /** Returns all hits of a query, unordered. Needs only one request if there are fewer than `PAGE`. */
  async all<T>(index: string, body: object): Promise<readonly Hit<T>[]> {
    const first = await this.search<T>(index, { size: PAGE, track_total_hits: false, sort: ['_doc'], ...body });
    if (first.hits.length < PAGE) {
      return first.hits;
    }
    const opened = await this.send<{ id: string }>({
      method: 'POST',
      path: `/${index}/_pit`,
      query: { keep_alive: KEEP_ALIVE, ignore_unavailable: true },
    });
    let pit = opened.body.id;
    try {
      const hits: Hit<T>[] = [];
      for (;;) {
        const after = hits.at(-1)?.sort;
        const answer = await this.#search('/_search', {
          size: PAGE,
          track_total_hits: false,
          ...body,
          sort: ['_shard_doc'],
          pit: { id: pit, keep_alive: KEEP_ALIVE },
          ...(after !== undefined && { search_after: after }),
        });
        pit = answer.pit_id ?? pit;
        const page = this.#toAnswer<T>(answer).hits;
        hits.push(...page);
        if (page.length < PAGE) {
          return hits;
        }
      }
    } finally {
      await this.send({ method: 'DELETE', path: '/_pit', body: { id: pit }, accept: [404] });
    }
  }

  /**
   * Runs actions on one index or alias, or on the indices that the actions name. Returns one item per action, in order. Actions that an
   * overloaded cluster rejects are sent again. If the cluster accepts none of them for a whole retry period, they are returned with their
   * error status. An action that is too long for a proxy in front of the cluster gets the status 413.
   * @throws StoreError
   */
  async bulk(lines: string, index: string, options: BulkOptions = {}): Promise<readonly BulkItem[]> {
    let since = performance.now();
    const items = await this.#bulkOnce(lines, index, options);
    let actions: string[] | undefined;
    let rest = [...items.keys()].filter((n) => this.#isRejected(items[n]!));
    for (let attempt = 0, sent = items.length; rest.length > 0; attempt++) {
      if (rest.length < sent) {
        [attempt, since] = [0, performance.now()];
      }
      if (!(await this.connection.waitToRetry(attempt, since))) {
        break;
      }
      const all = (actions ??= actionsOf(lines));
      const answers = await this.#bulkOnce(rest.map((n) => all[n]).join(''), index, options);
      for (const [at, n] of rest.entries()) {
        items[n] = { ...(answers[at] ?? { status: 500 }), ...(items[n]?.repeated && { repeated: true }) };
      }
      sent = rest.length;
      rest = rest.filter((n) => this.#isRejected(items[n]!));
    }
    return items;
  }

  #isRejected(item: BulkItem): boolean {
    return !isDone(item) && this.errorOf(item).code === 'busy';
  }

  /** The error for an action that has failed. */
  errorOf({ status, error }: BulkItem): StoreError {
    return itemError(status, error, this.connection.location);
  }

  /** A request that is too long for a proxy is split. */
  async #bulkOnce(lines: string, index: string, options: BulkOptions): Promise<BulkItem[]> {
    let attempts = 0;
    const sent = this.connection.run(async (client) => {
      attempts++;
      return client.transport.request<{ items: readonly Readonly<Record<string, BulkItem>>[] }>(
        {
          method: 'POST',
          path: `/${index}/_bulk`,
          querystring: {
            filter_path: options.withPlaces === true ? `${OUTCOMES},items.*._index,items.*._seq_no` : OUTCOMES,
            // Require the alias. If it were missing, Elasticsearch would create an index with its name and without a mapping.
            ...(options.isAlias === true && { require_alias: true }),
          },
          bulkBody: lines,
        },
        { meta: true, ignore: [413] },
      );
    });
    // Note the indices as written only after the request, because an index refresh during the request may miss its writes.
    const { statusCode, body } = await sent.finally(() =>
      (options.touched ?? [index]).forEach((one) => this.#visibility.noteWrite(one)),
    );
    if (statusCode === 413) {
      return this.#bulkInParts(lines, index, options);
    }
    const items = body.items.map((item) => Object.values(item)[0] as BulkItem);
    return attempts > 1 ? items.map((item) => ({ ...item, repeated: true })) : items;
  }

  async #bulkInParts(lines: string, index: string, options: BulkOptions): Promise<BulkItem[]> {
    const actions = actionsOf(lines);
    if (actions.length < 2) {
      const reason = `a request of ${lines.length} characters exceeds the size limit of Elasticsearch or its proxy (client_max_body_size of a proxy, http.max_content_length)`;
      return actions.map(() => ({ status: 413, error: { type: 'too_large', reason } }));
    }
    const middle = actions.length >> 1;
    const first = await this.#bulkOnce(actions.slice(0, middle).join(''), index, options);
    const second = await this.#bulkOnce(actions.slice(middle).join(''), index, options);
    return [...first, ...second];
  }

  /** Runs actions that must all succeed, or whose work must already be done (the document exists, has a newer version, or is deleted). */
  async write(lines: string, touched: readonly string[]): Promise<readonly BulkItem[]> {
    const [index] = touched;
    if (lines === '' || index === undefined) {
      return [];
    }
    return this.#expectDone(await this.bulk(lines, index, { touched }));
  }

  /**
   * Writes documents whose searched fields never change. Overwriting such a document of `state` needs no index refresh, because a search
   * with `seq_no_primary_term` returns this process's newest version (ownWrites.ts).
   */
  async put(puts: readonly Put[]): Promise<readonly BulkItem[]> {
    if (puts.length === 0) {
      return [];
    }
    const { state } = this.names;
    const lines = bulkLines(puts.flatMap((put) => [actionOf(put), put.document]));
    let items: readonly BulkItem[] = [];
    try {
      items = await this.bulk(lines, state, { touched: [], withPlaces: true });
    } finally {
      for (const [n, { index, id, document, isUntracked = false }] of puts.entries()) {
        const { status, repeated = false, _seq_no: seqNo = -1 } = items[n] ?? { status: 500 };
        if (status === 201) {
          this.#ownWrites.forget(id);
        }
        const isKept = index === state && status < 300 && (isUntracked || this.#ownWrites.keep(id, seqNo, document));
        // A search finds a new document only after an index refresh.
        if (!isKept || status === 201 || repeated) {
          this.#visibility.noteWrite(index);
        }
      }
    }
    return this.#expectDone(items);
  }

  #expectDone(items: readonly BulkItem[]): readonly BulkItem[] {
    const failed = items.find((item) => !isDone(item));
    if (failed !== undefined) {
      throw this.errorOf(failed);
    }
    return items;
  }

  /** Makes the next `makeVisible` refresh an index that another process may have written to. */
  noteWriteByOthers(index: string): void {
    this.#visibility.noteWrite(index);
  }

  /** Makes this process' writes to these indices visible to searches. */
  async makeVisible(...indices: readonly string[]): Promise<void> {
    return this.#visibility.makeVisible(indices);
  }

  /** Makes all writes to these indices visible to searches. */
  async refresh(...indices: readonly string[]): Promise<void> {
    return this.#visibility.refresh(indices);
  }

  async #refresh(indices: readonly string[]): Promise<void> {
    await this.send({
      method: 'POST',
      path: `/${indices.join()}/_refresh`,
      query: { ignore_unavailable: true, filter_path: '_shards.failed' },
      isWhole: true,
    });
  }
}

/** Returns one text per action. It consists of the action's line and, if there is one, the document's line. */
function actionsOf(lines: string): string[] {
  const actions: string[] = [];
  const all = lines.split('\n');
  for (let n = 0; n < all.length; n++) {
    const line = all[n] ?? '';
    if (line === '') {
      continue;
    }
    actions.push(line.startsWith('{"delete"') ? `${line}\n` : `${line}\n${all[++n] ?? ''}\n`);
  }
  return actions;
}

function isDone({ status, error }: BulkItem): boolean {
  return status < 300 || status === 409 || (status === 404 && error === undefined);
}

function actionOf({ index, id, version }: Put): object {
  const target = { _index: index, _id: id };
  if (version === 'first') {
    return { create: target };
  }
  return { index: version === undefined ? target : { ...target, version, version_type: 'external' } };
}

export function toHit<T>({ _index: index, _id: id, _source: source, _seq_no: seqNo, ...rest }: WireHit): Hit<T> {
  const { _primary_term: primaryTerm, sort, fields = {} } = rest;
  return { index, id, source: source as T, seqNo, primaryTerm, sort, fields };
}
