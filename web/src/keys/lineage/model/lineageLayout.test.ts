import { expect, it } from 'vitest';
import type { Direction, LineageItem, LineageLink, LineageRecord, Quantity } from '#ledger/lineage/answers.ts';
import { foldFans } from './foldFans.ts';
import { layoutLineage } from './lineageLayout.ts';

const recordOf = (key: string): LineageRecord => ({
  key,
  kind: key.replace(/\d+$/, ''),
  isStep: false,
  exists: true,
  holder: null,
  quantity: null,
  fields: [],
  accounts: [],
  last: { txId: 'tx', block: 1, time: '', signer: null },
});

const link = (from: string, to: string, quantity: Quantity | null = null): LineageLink => ({
  from,
  to,
  quantity: quantity && { ...quantity, isGuessed: false },
  step: null,
  namedBy: to,
  named: from,
  field: 'source',
  rule: 'used_up',
  place: 'source',
  txId: 'tx',
  block: 1,
  isRead: true,
  effect: 'none',
});

/** The items of one side, nearest first, as the API lists them. */
function reached(start: string, links: readonly LineageLink[], side: Direction): LineageItem[] {
  const [near, far] = side === 'madeFrom' ? (['to', 'from'] as const) : (['from', 'to'] as const);
  const depths = new Map([[start, 0]]);
  const items: LineageItem[] = [];
  for (const [key, depth] of depths) {
    for (const one of links.filter((each) => each[near] === key && !depths.has(each[far]))) {
      depths.set(one[far], depth + 1);
      items.push({ ...recordOf(one[far]), depth: depth + 1, txId: one.txId, link: one });
    }
  }
  return items;
}

function drawn(start: string, links: LineageLink[]) {
  const [madeFrom, wentInto] = [reached(start, links, 'madeFrom'), reached(start, links, 'wentInto')];
  const layout = layoutLineage(foldFans(recordOf(start), { madeFrom, wentInto, links, continues: [] }));
  return { ...layout, names: layout.boxes.toSorted((a, b) => a.x - b.x).map(({ lines }) => lines.join(', ')) };
}

const many = (count: number, make: (n: number) => LineageLink) => Array.from({ length: count }, (_, n) => make(n));

const amountOf = (source: Quantity['source']) =>
  drawn(
    'lot',
    many(10, (n) => link('lot', `bag${n}`, { amount: '7', field: 'kg', source })),
  ).arrows[0]?.amount;

it('puts each record to the right of all its sources, and leads a longer arrow past the boxes between', () => {
  const { names, boxes, arrows } = drawn('d', [
    link('a', 'd'),
    link('a', 'b'),
    link('b', 'c'),
    link('c', 'd'),
    link('d', 'e'),
  ]);
  expect(names).toEqual(['a', 'b', 'c', 'd', 'e']);
  const between = boxes.filter(({ lines: [name] }) => name === 'b' || name === 'c');
  const passages = [...arrows[0]!.path.matchAll(/L\S+ (\S+)/g)].map(([, y]) => Number(y));
  expect(passages).toHaveLength(2);
  for (const { y, size } of between) {
    expect(Math.min(...passages.map((passage) => Math.abs(passage - y)))).toBeGreaterThan(size[1] / 2);
  }
});

it('folds a large fan, and what its records went into, but not a record of another kind', () => {
  const packets = many(114, (n) => link('lot', `packet${n}`));
  const crates = many(20, (n) => link(`packet${n}`, `crate${n}`));
  const { names, arrows } = drawn('lot', [...packets, link('lot', 'sample1'), ...crates]);
  expect(names).toEqual(['lot', '114 × packet', 'sample1', '20 × crate']);
  expect(arrows.map(({ links }) => links.length)).toEqual([114, 1, 20]);
});

it('adds the quantities that the records of a fan state, but counts one reduction of their source once', () => {
  expect([amountOf('stated'), amountOf('reduced')]).toEqual(['70', '7']);
});

it('gives a fan no quantity if that of one record is unknown', () => {
  const links = many(10, (n) =>
    link('lot', `bag${n}`, n === 3 ? null : { amount: '7', field: 'kg', source: 'stated' }),
  );
  expect(drawn('lot', links).arrows.map(({ amount }) => amount)).toEqual(['']);
});

it('draws each record of a cycle once, with all its arrows', () => {
  const { names, arrows } = drawn('a', [link('a', 'b'), link('b', 'c'), link('c', 'a')]);
  expect(names).toEqual(['b', 'c', 'a']);
  expect(arrows.map(({ path }) => /^M[\d. CL]+$/.test(path))).toEqual([true, true, true]);
});

it('marks the box at which a long chain is cut', () => {
  const { names } = drawn(
    'n0',
    many(200, (n) => link(`n${n}`, `n${n + 1}`)),
  );
  expect(names.slice(-2)).toEqual(['n14', 'n15, more beyond']);
});

it('draws two records that had one key in two boxes', () => {
  const items = Array.from(
    [1, 2],
    (number): LineageItem => ({
      ...recordOf('vat1'),
      life: { number, firstBlock: number, isLast: number === 2, isOverwritten: false },
      depth: 1,
      txId: 'tx',
      link: { ...link('lot1', 'vat1'), toLife: number },
    }),
  );
  const links = items.map((item) => item.link);
  const { bundles } = foldFans(recordOf('lot1'), { madeFrom: [], wentInto: items, links, continues: [] });
  expect(bundles.map(({ to }) => to)).toEqual(['box 1', 'box 2']);
});

it('shows every part of a long composite key, and the field of a guessed link', () => {
  const key = String.raw`\u0000property.register\u0000approved\u0000PROP-15\u0000north\u0000`;
  const { names, arrows } = drawn('a', [link('a', key)]);
  expect(names[1]).toBe('property.register / approved, / PROP-15 / north');
  expect(arrows[0]!.step).toBe('source');
});
