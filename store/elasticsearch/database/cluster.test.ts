import { once } from 'node:events';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { withLowPriority } from '#base/priority.ts';
import { StoreError } from '../../errors.ts';
import { parseElasticsearchUrl } from './address.ts';
import { type BulkItem, Cluster } from './cluster.ts';
import { Connection } from './connection.ts';
import type { LeaseDocument } from './documents.ts';
import { indexNames } from './indices.ts';
import { LEASE_MS, Lease } from './lease.ts';

const HEADERS = { 'content-type': 'application/json', 'x-elastic-product': 'Elasticsearch' };
const DONE = { status: 200 };
const REJECTED = { status: 429, error: { type: 'es_rejected_execution_exception', reason: 'the queue is full' } };
const DISK_FULL = { status: 429, error: { type: 'cluster_block_exception', reason: 'flood-stage watermark' } };

const deletions = (ids: string) => Array.from(ids, (id) => `{"delete":{"_id":"${id}"}}\n`).join('');

/** Each request takes 10 s of virtual time, and requests are retried for 15 s. `requests` lists the IDs of each request. */
async function slowCluster(answer: (position: number, request: number) => BulkItem) {
  vi.useFakeTimers({ toFake: ['performance'] });
  const requests: string[] = [];
  const cluster = await clusterOf((request, response) => {
    void text(request).then((body) => {
      const ids = body.match(/(?<="_id":")\w/g) ?? [];
      const items = ids.map((_, position) => ({ delete: answer(position, requests.length) }));
      requests.push(ids.join(''));
      vi.advanceTimersByTime(10_000);
      response.writeHead(200, HEADERS);
      return response.end(JSON.stringify({ items }));
    });
  });
  return { cluster, requests };
}

async function clusterOf(listener: RequestListener): Promise<Cluster> {
  const server = createServer(listener);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  const connection = new Connection(parseElasticsearchUrl(`elasticsearch:http://127.0.0.1:${port}`));
  onTestFinished(async () => {
    vi.useRealTimers();
    await connection.close();
    server.close();
  });
  return new Cluster(connection, indexNames());
}

test('sends only the rejected actions again, for as long as a busy cluster accepts some', async () => {
  const { cluster, requests } = await slowCluster((position) => (position === 0 ? DONE : REJECTED));
  expect(await cluster.write(deletions('abcdefgh'), ['ftl-state'])).toEqual(Array.from({ length: 8 }, () => DONE));
  expect(requests).toEqual(['abcdefgh', 'bcdefgh', 'cdefgh', 'defgh', 'efgh', 'fgh', 'gh', 'h']);
});

test('returns the answers to retried actions in the order of the actions', async () => {
  const missing = { status: 404 };
  const { cluster } = await slowCluster((position, request) =>
    request > 0 ? missing : position === 1 ? REJECTED : DONE,
  );
  expect(await cluster.bulk(deletions('abc'), 'ftl-state')).toEqual([DONE, missing, DONE]);
});

test('fails with busy when the cluster has accepted no action during the whole retry period', async () => {
  const { cluster, requests } = await slowCluster(() => REJECTED);
  await expect(cluster.write(deletions('ab'), ['ftl-state'])).rejects.toMatchObject({ code: 'busy' });
  expect(requests).toEqual(['ab', 'ab']);
});

test('does not retry actions that a full disk rejects with the same status', async () => {
  const { cluster, requests } = await slowCluster(() => DISK_FULL);
  await expect(cluster.write(deletions('ab'), ['ftl-state'])).rejects.toMatchObject({ code: 'disk_full' });
  expect(requests).toEqual(['ab']);
});

test.each([
  { status: 200, pools: { nodes: { a: { thread_pool: { search: { size: 8 } } } } }, allowed: 6 },
  { status: 403, pools: { error: { type: 'security_exception' } }, allowed: 3 },
])(
  'sends $allowed low-priority searches at a time, and other searches immediately, if the thread pool API returns $status',
  async ({ status, pools, allowed }) => {
    const released = Promise.withResolvers<void>();
    const held: string[] = [];
    const cluster = await clusterOf(({ url = '' }, response) => {
      const found = { hits: { hits: [] } };
      const answer = () => response.writeHead(200, HEADERS).end(JSON.stringify({ ...found, responses: [found] }));
      if (url.startsWith('/_nodes')) {
        response.writeHead(status, HEADERS).end(JSON.stringify(pools));
      } else if (url.startsWith('/verdict')) {
        answer();
      } else {
        held.push(url);
        void released.promise.then(answer);
      }
    });
    const long = withLowPriority(() =>
      Array.from({ length: 10 }, async (_, n) =>
        n % 2 === 0 ? cluster.search('long', {}) : cluster.searches([{ index: 'long', body: {} }]),
      ),
    );
    await expect.poll(() => held.length).toBe(allowed);
    await cluster.search('verdict', {});
    expect(held).toHaveLength(allowed);
    released.resolve();
    await Promise.all(long);
    expect(held.filter((url) => url.includes('max_concurrent_shard_requests=1'))).toHaveLength(10);
    expect(held.filter((url) => url.includes('max_concurrent_searches=1'))).toHaveLength(5);
  },
);

describe('a lease whose write meets a conflict', () => {
  type Document = LeaseDocument & { readonly position: number };

  /** Holds the lease. With `answer`, Elasticsearch applies the next write, but responds with that status. */
  async function heldLease() {
    const stored = {
      document: { turn: 1, holder: null, unclean: false, position: 0 } as Document,
      seqNo: 1,
      answer: 200,
    };
    const cluster = await clusterOf((request, response) => {
      void text(request).then((body) => {
        const isWrite = request.method === 'PUT';
        const isCurrent = request.url?.includes(`if_seq_no=${stored.seqNo}&`) === true;
        const status = !isWrite ? 200 : isCurrent ? stored.answer : 409;
        if (isWrite && isCurrent) {
          Object.assign(stored, { document: JSON.parse(body) as Document, seqNo: stored.seqNo + 1, answer: 200 });
        }
        return response
          .writeHead(status, HEADERS)
          .end(JSON.stringify({ _source: stored.document, _seq_no: stored.seqNo, _primary_term: 1 }));
      });
    });
    const lease = new Lease<Document>(cluster, 'lease');
    expect(await lease.claim()).toBe(true);
    return { lease, stored };
  }

  test.each([{ position: 2 }, { holder: null }])(
    'succeeds if an earlier attempt of the same write was applied: %j',
    async (change) => {
      const { lease, stored } = await heldLease();
      stored.answer = 409;
      expect(await lease.change(change)).toBe(true);
      expect(stored.document).toMatchObject(change);
    },
  );

  test('is lost if a renewal was applied although its request failed', async () => {
    const { lease, stored } = await heldLease();
    stored.answer = 400;
    await expect(lease.change({})).rejects.toThrow(StoreError);
    expect([await lease.change({ position: 2 }), lease.isMine, stored.document.position]).toEqual([false, false, 0]);
  });

  test('is lost if another process has changed the document without taking the lease, and is then taken over as unclean', async () => {
    const { lease, stored } = await heldLease();
    Object.assign(stored, { document: { ...stored.document, turn: 3, position: 1 }, seqNo: 3 });
    expect([await lease.change({ position: 2 }), lease.isMine]).toEqual([false, false]);
    const later = performance.now() + LEASE_MS + 1;
    using _ = vi.spyOn(performance, 'now').mockReturnValue(later);
    expect(await lease.take()).toBe(true);
    expect(stored.document).toEqual({ turn: 4, holder: lease.me, unclean: true, position: 1 });
  });
});
