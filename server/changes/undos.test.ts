import { expect, it } from 'vitest';
import type { RuleChange } from '#trace/changes/ruleChange.ts';
import { verbatim } from '#trace/texts/phrases.ts';
import { leadingUpTo, withUndos } from './undos.ts';

function update(minute: number, element = 'Admins', [before, after] = ['MAJORITY', 'ANY']) {
  const change: RuleChange = { kind: 'policy', text: verbatim(''), element, before, after };
  return { at: new Date(minute * 60_000).toISOString(), channel: 'mychannel', block: minute, changes: [change] };
}
type Update = ReturnType<typeof update>;

const unloaded = (updates: readonly Update[]) =>
  updates.map((one) => ({ millis: Date.parse(one.at), load: () => Promise.resolve(one) }));

/** The page that consists of the update at this position, with its marks. @param all newest first */
async function pageAt(all: readonly Update[], at: number): Promise<Update[]> {
  const page = all.slice(at, at + 1);
  return withUndos([...page, ...(await leadingUpTo(page, unloaded(all.slice(at + 1))))]).slice(0, 1);
}

it('finds the updates before a page, up to the first pause of an hour', async () => {
  const all = [200, 190, 140, 90, 30, 20].map((minute) => update(minute));
  const before = (at: number) => leadingUpTo([all[at]!], unloaded(all.slice(at + 1)));
  expect(await before(1)).toEqual([all[2], all[3]]);
  expect(await before(3)).toEqual([]);
  expect(await before(4)).toEqual([all[5]]);
  expect(await leadingUpTo([], unloaded(all))).toEqual([]);
});

it('marks an undo although 55 other updates came between it and the change', async () => {
  const others = Array.from({ length: 55 }, (_, at) => update(55 - at, `Other${at}`));
  const [undo] = await pageAt([update(56, 'Admins', ['ANY', 'MAJORITY']), ...others, update(0)], 0);
  expect(undo?.changes).toMatchObject([{ undoes: 0 }]);
});

it('gives each page the marks of the whole list, however long a policy went back and forth', async () => {
  const all = Array.from({ length: 120 }, (_, at) =>
    update(10 * at, 'Admins', at % 2 === 0 ? ['MAJORITY', 'ANY'] : ['ANY', 'MAJORITY']),
  ).toReversed();
  expect((await Promise.all(all.map((_, at) => pageAt(all, at)))).flat()).toEqual(withUndos(all));
});

it('looks back only an hour if the earlier updates changed other things', async () => {
  const others = Array.from({ length: 100 }, (_, at) => update(990 - 10 * at, 'Writers'));
  expect(await leadingUpTo([update(1000)], unloaded(others))).toEqual(others.slice(0, 5));
});
