import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { type ConfiguredNetworks, networksOf } from './networks.ts';
import { loadOptions } from './loadOptions.ts';

const folder = mkdtempSync(join(tmpdir(), 'ftl-networks-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));
let files = 0;

function read(text: string): ConfiguredNetworks {
  const configFile = join(folder, `ftl${files++}.yaml`);
  writeFileSync(configFile, text);
  return networksOf(loadOptions({ flags: {}, environment: {}, configFile }));
}

test('gives each network its own sources and store, and the top-level collector options', () => {
  const { hasUnnamed, named } = read(`
retention: 30d
logLevel: info
store: sqlite:${folder}/data/ftl.db
networks:
  trade: { title: 贸易联盟, logs: trade/*.log }
  food: { store: 'sqlite:${folder}/food.db', retention: 7d }
  empty:
`);
  expect(hasUnnamed).toBe(false);
  expect(named.map(({ name, title }) => [name, title])).toEqual([
    ['trade', '贸易联盟'],
    ['food', 'food'],
    ['empty', 'empty'],
  ]);
  const [trade, food] = named;
  expect(trade?.options).toMatchObject({
    store: `sqlite:${folder}/data/networks/trade/ftl.db`,
    networkFolder: `${folder}/data/networks/trade`,
    logs: ['trade/*.log'],
    retention: '30d',
    logLevel: 'info',
  });
  expect(food?.options).toMatchObject({
    store: `sqlite:${folder}/food.db`,
    networkFolder: `${folder}/data/networks/food`,
    logs: [],
    retention: '7d',
  });
});

test('gives each network a prefix in the top-level Elasticsearch cluster, and sends the credentials to no other cluster', () => {
  const { named } = read(`
store: elasticsearch:https://127.0.0.1:1/audit
elasticsearchUser: ftl
elasticsearchPassword: secret
networks:
  trade:
  food: { store: 'elasticsearch:https://127.0.0.2:1/food' }
`);
  expect(named.map(({ options }) => [options.store, options.elasticsearchUser, options.elasticsearchPassword])).toEqual(
    [
      ['elasticsearch:https://127.0.0.1:1/audit.trade', 'ftl', 'secret'],
      ['elasticsearch:https://127.0.0.2:1/food', '', ''],
    ],
  );
});

test('includes the unnamed network if there is a top-level source, or if its store exists', () => {
  const base = 'networks: { trade: { logs: a.log } }\n';
  expect(read(base).hasUnnamed).toBe(false);
  expect(read(`${base}logs: b.log\n`).hasUnnamed).toBe(true);
  expect(read('logs: b.log\n')).toEqual({ hasUnnamed: true, named: [] });

  const before = process.cwd();
  const place = mkdtempSync(join(folder, 'old-'));
  mkdirSync(join(place, 'ftl-data'));
  writeFileSync(join(place, 'ftl-data/ftl.db'), '');
  process.chdir(place);
  try {
    expect(read(base).hasUnnamed).toBe(true);
    expect(read('networks: { trade: { store: "sqlite:ftl-data/ftl.db" } }').hasUnnamed).toBe(false);
  } finally {
    process.chdir(before);
  }
});

test('reads a store for each network from flags', () => {
  const flags = { networks: ['trade=sqlite:a.db', 'food=elasticsearch:https://127.0.0.1:1/food'] };
  const { hasUnnamed, named } = networksOf(loadOptions({ flags, environment: {}, configFile: '' }));
  expect(hasUnnamed).toBe(false);
  expect(named.map(({ name, options }) => [name, options.store])).toEqual([
    ['trade', 'sqlite:a.db'],
    ['food', 'elasticsearch:https://127.0.0.1:1/food'],
  ]);
});

test("the retention in the working directory's configuration file does not apply to stores named by a flag", () => {
  const configFile = join(folder, 'retention.yaml');
  writeFileSync(configFile, 'retention: 30d');
  const retentionWith = (flags: object) =>
    networksOf(
      loadOptions({ flags: { networks: ['a=sqlite:a.db'], ...flags }, environment: {}, configFile }),
    ).named.map(({ options }) => options.retention);
  expect(retentionWith({})).toEqual(['']);
  expect(retentionWith({ retention: '7d' })).toEqual(['7d']);
});

test.each([
  ['{ Trade: }', /`Trade` cannot be the name of a network\. Use 1 to 40/],
  ['{ ../x: }', /cannot be the name/],
  ['{ a: { colour: red } }', /a: unknown key `colour`\. Known: title, store/],
  ['{ a: { port: 1 } }', /`port` applies to all networks/],
  ['{ a: { from: middle } }', /from of a in networks in .* is "middle"/],
  ['{ a: { title: "" } }', /the title of `a`/],
  ['{ a: { store: old.db } }', /the store of `a` is `old.db`. Write `sqlite:old.db`/],
  ['{ a: x.log }', /`a` must contain `key: value` lines/],
  ['{ a: { store: "sqlite:x.db" }, b: { store: "sqlite:./x.db" } }', /`a` and `b` have the same store, sqlite:x\.db/],
  ['{ a: { beats: "127.0.0.1:1" }, b: { beats: "127.0.0.1:1" } }', /the same address for `beats`/],
  ['{ a: { otlp: ["127.0.0.1:1", "127.0.0.1:2"] }, b: { otlp: "127.0.0.1:2" } }', /the same address for `otlp`/],
  ['["a=sqlite:x.db", "a=sqlite:y.db"]', /`a` appears twice/],
])('networks: %s is refused with the reason', (text, message) => {
  expect(() => read(`networks: ${text}`)).toThrow(message);
});
