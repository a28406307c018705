import { expect, it } from 'vitest';
import { DELIVER_TEXTS } from '#collector/deliver/texts.ts';
import { foundPeer, inventoryOf, STOPPED } from '#test/kit/server/inventories.ts';
import { withRenderedTexts } from '#trace/checkpoints/savedInventories.ts';
import { verbatim } from '#trace/texts/phrases.ts';
import { InventoryNews } from './inventoryNews.ts';

it('reports the discovered nodes, and then each change once', () => {
  const news = new InventoryNews();
  const lacks = { metrics: verbatim('Publish port 9443.') };
  const first = inventoryOf([foundPeer(1, { lacks, channels: ['a'] }), foundPeer(2, { lacks })]);
  expect(news.of([first])).toEqual([
    'Docker (engine): found 2 peers (peer0.org1.example.com and peer0.org2.example.com).',
    'Reading the blocks of a.',
    'FTL lacks the metrics of peer0.org1.example.com and peer0.org2.example.com. Publish port 9443.',
  ]);
  expect([...news.of([]), ...news.of([first])]).toEqual([]);
  expect(news.of([inventoryOf([foundPeer(1, { container: STOPPED, channels: ['a', 'b'] })])])).toEqual([
    'peer0.org1.example.com is not running.',
    'peer0.org2.example.com is gone.',
    'Reading the blocks of b.',
  ]);
  expect(news.of([inventoryOf([foundPeer(1, { lacks })])])).toEqual(['peer0.org1.example.com is running again.']);
});

it('does not report missing blocks for a peer that has joined no channel', () => {
  const lacks = { blocks: DELIVER_TEXTS.noChannelYet({ address: 'peer0.org1.example.com' }) };
  expect(
    new InventoryNews().of([withRenderedTexts(inventoryOf([foundPeer(1, { lacks, hasNoChannel: true })]))]).at(-1),
  ).toBe('peer0.org1.example.com has no channel yet. FTL will read each channel that it joins.');
});

it('reports a problem of a source once, and reports when it is resolved', () => {
  const news = new InventoryNews();
  const failing = inventoryOf([], { problems: [verbatim('Start Docker.')] });
  expect([failing, failing, inventoryOf([])].flatMap((one) => news.of([one]))).toEqual([
    'Start Docker.',
    'Docker (engine): the problem is resolved.',
  ]);
});

it('does not report missing data of a node if another source provides it', () => {
  const lines = new InventoryNews().of([
    inventoryOf([foundPeer(1, { lacks: { blocks: verbatim('Pass a wallet.') } })]),
    inventoryOf([foundPeer(1, { channels: ['a'] })], { source: 'profile' }),
  ]);
  expect(lines.at(-1)).toBe('Reading the blocks of a.');
});

it('does not report a peer as gone when it drops out of discovery but its container still exists', () => {
  const news = new InventoryNews();
  const docker = inventoryOf([foundPeer(1, { container: STOPPED })]);
  news.of([docker, inventoryOf([foundPeer(1)], { source: 'profile' })]);
  expect(news.of([docker, inventoryOf([], { source: 'profile' })])).toEqual([]);
});

it('does not report a profile peer as gone when discovery reveals its name', () => {
  const news = new InventoryNews();
  const profile = { source: 'profile', name: 'p.json' } as const;
  news.of([inventoryOf([foundPeer(1, { name: 'alias' })], profile)]);
  expect(news.of([inventoryOf([foundPeer(1)], profile)])).toEqual([
    'Profile (p.json): found 1 peer (peer0.org1.example.com).',
  ]);
});

it('attributes unreadable blocks to the connection profile only, because Docker may provide them later', () => {
  const news = new InventoryNews();
  const stale = inventoryOf([foundPeer(1, { lacks: { blocks: verbatim('TLS failed.') } })], {
    source: 'profile',
    name: 'p.json',
  });
  expect(news.of([stale]).slice(1)).toEqual([
    'Profile (p.json): cannot read the blocks of peer0.org1.example.com. TLS failed.',
  ]);
  expect(news.of([stale, inventoryOf([foundPeer(1, { channels: ['a'] })])]).slice(1)).toEqual([
    'Reading the blocks of a.',
  ]);
});
