import { afterEach, expect, it, onTestFinished, vi } from 'vitest';
import { DAY_MS } from '#base/timeUnits.ts';
import { StoreError } from '#store/errors.ts';
import { replacing, testServer } from '#test/kit/server/runningServer.ts';
import { everybody, type Principal } from '../http/principal.ts';

const ANN: Principal = { name: 'Ann', contents: true };
const LIMITED = { visibility: { organizations: ['Org1MSP'], channels: null } };
const about = (name: string) => ({ question: { from: { chaincode: 'basic', of: 'records', name } } });

afterEach(() => void vi.useRealTimers());

async function serve(wrap?: Parameters<typeof testServer>[2]) {
  const server = await testServer(
    { authorize: (request) => JSON.parse(request.get('x-user')!) as Principal },
    [],
    wrap,
  );
  onTestFinished(() => server.stop());
  return async (user: Principal, body?: object) => {
    const response = await fetch(`${server.url}/api/v1/saved-questions${body && 'id' in body ? '/removals' : ''}`, {
      headers: { 'x-user': JSON.stringify(user), 'content-type': 'application/json' },
      ...(body && { method: 'POST', body: JSON.stringify(body) }),
    });
    return { ...((await response.json()) as { items: { id: string }[]; detail?: string }), status: response.status };
  };
}

it('keeps a reader’s question once, and lets no other account see or remove it', async () => {
  const ask = await serve();
  await ask(ANN, about('lot'));
  const { items } = await ask(ANN, about('lot'));
  expect(items).toMatchObject([about('lot')]);
  const id = { id: items[0]!.id };
  expect(await ask({ name: 'Bob', role: 'administrator', contents: true }, id)).toMatchObject({
    status: 200,
    items: [],
  });
  expect(await ask(ANN)).toMatchObject({ items, maySave: true, isShared: false });
  expect((await ask(ANN, id)).items).toEqual([]);
});

it('tells namesakes of an embedding program apart by their IDs', async () => {
  const ask = await serve();
  await ask(ANN, about('by-name'));
  const first = { ...ANN, accountId: '1' };
  expect((await ask(first, about('lot'))).items).toMatchObject([about('lot')]);
  expect((await ask({ ...ANN, accountId: '2' })).items).toEqual([]);
  expect((await ask(ANN)).items).toMatchObject([about('by-name')]);
});

it('hides a question from an account that sees less than when it saved the question', async () => {
  const ask = await serve();
  await ask(ANN, about('secret'));
  expect((await ask({ ...ANN, ...LIMITED }, about('lot'))).items).toMatchObject([about('lot')]);
  expect((await ask({ name: 'Ann' })).status).toBe(403);
  expect((await ask(ANN)).items).toHaveLength(2);
});

it('has one list without sign-in, which only operators change', async () => {
  const ask = await serve();
  const [operator, reader] = [everybody(true), everybody(false)];
  await ask(operator, about('lot'));
  expect(await ask(reader)).toMatchObject({ items: [about('lot')], maySave: false, isShared: true });
  expect(await ask(reader, about('crate'))).toMatchObject({ status: 403, detail: expect.stringContaining('Bookmark') });
  expect((await ask({ name: operator.name, contents: true })).items).toEqual([]);
});

it('limits the size of a question, the questions of an account, and its saves in a day', async () => {
  const ask = await serve();
  const where = Array.from({ length: 4 }, () => ({ column: 'note', is: 'equals', value: '长'.repeat(2000) }));
  expect((await ask(ANN, { question: { ...about('lot').question, where } })).detail).toContain(
    'at most 8000 characters',
  );
  for (let n = 0; n < 100; n++) {
    const { items } = await ask(ANN, about(`lot${n}`));
    if (n < 50) {
      await ask(ANN, { id: items[0]!.id });
    }
  }
  expect((await ask(ANN, about('crate'))).detail).toContain('Remove one first');
  await ask(ANN, { id: (await ask(ANN)).items[0]!.id });
  expect((await ask(ANN, about('crate'))).detail).toContain('within a day');
  vi.useFakeTimers({ toFake: ['Date'], now: Date.now() + DAY_MS });
  expect((await ask(ANN, about('crate'))).items).toHaveLength(50);
});

it('says that a read-only store cannot save', async () => {
  const ask = await serve(replacing({ addToJournal: () => Promise.reject(new StoreError('read_only', 'read-only')) }));
  expect(await ask(ANN, about('lot'))).toMatchObject({ code: 'decision_not_saved' });
  expect(await ask(ANN)).toMatchObject({ status: 200, items: [] });
});
