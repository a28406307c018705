import { expect, onTestFinished, test } from 'vitest';
import { exampleContents, storedContents } from '#store/conformance/contentsSuite.ts';
import { openStore } from '#store/openStore.ts';
import { keptContents } from './keptContents.ts';

const clock = () => Date.parse('2030-01-01');

test('keeps expired contents only if they replace contents that are still stored', async () => {
  const store = await openStore('sqlite::memory:');
  onTestFinished(() => store.close());
  const [stored, other] = ['aa', 'bb'].map((id) => storedContents(exampleContents(id, { Owner: 'Zoe' })));
  await store.append([stored!]);
  const contents = { chaincodes: ['*'], masks: ['Owner'], maxValueBytes: 8192, keepMs: 360_000 };
  expect(await keptContents([stored!, other!], { contents }, { store, clock })).toEqual([stored]);
});
