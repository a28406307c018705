import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseEnv } from 'node:util';
import { describe, expect, it } from 'vitest';
import { parse, parseAllDocuments } from 'yaml';
import { environmentName, OPTIONS } from '#app/config/options.ts';
import { ORDER_BY_ID } from '#fabric/channel/capabilities.ts';
import { CORE_KEYS } from '#node/settings/coreKeys.ts';
import { ORDERER_KEYS } from '#node/settings/ordererKeys.ts';
import { PORTS_VARIABLE } from '#localnet/ports.ts';
import { metricsCatalogue } from '#node/operations/metricsCatalogue.ts';
import { RULES } from '../../kit/monitoring/ruleFiles.ts';
import { FINDINGS } from '#trace/findings/kinds.ts';
import { POINTS } from '#trace/record/points.ts';
import { codeBlocks, inlineCode } from './codeBlocks.ts';
import { FTL_FLAGS } from './ftlCommands.ts';
import { FILES, FOLDERS, PAGES, readPage, ROOT } from './pages.ts';

const NODE_REFERENCES = new Set(['docs/nodes/configuration.md', 'docs/nodes/metrics.md']);
const HAND_WRITTEN = PAGES.filter((path) => !path.startsWith('docs/reference/') && !NODE_REFERENCES.has(path));

/** Returns all code of a page, both inline and in blocks. */
const codeOf = (page: string) => [...inlineCode(page), ...codeBlocks(page).map(({ text }) => text)].join('\n');
const namesIn = (page: string, pattern: RegExp) => Array.from(codeOf(page).matchAll(pattern), ([name]) => name);

const METRICS = new Set([
  ...(
    JSON.parse(readFileSync(join(ROOT, 'test/vectors/fabric-metrics/metrics.json'), 'utf8')) as { name: string }[]
  ).map(({ name }) => name),
  ...metricsCatalogue().map(({ name }) => name),
  ...Array.from(readPage('docs/reference/ftl-metrics.md').matchAll(/^\| `(\w+)`/gm), ([, name = '']) => name),
  ...RULES.flatMap(({ record }) => record ?? []),
]);
/** A name that ends with `_` is a prefix of several metrics. */
const isMetric = (name: string) =>
  name.endsWith('_') || METRICS.has(name.replace(/_(?:bucket|sum|count)$/, '')) || METRICS.has(name);

const ENVIRONMENT = new Set([
  ...Object.keys(OPTIONS).map((key) => environmentName(key as keyof typeof OPTIONS)),
  'FTL_CONFIG',
  // The variables of the Compose file and of the manifests.
  ...['elk/.env.example', 'elk/kubernetes/passwords.env.example'].flatMap((path) =>
    Object.keys(parseEnv(readPage(path))),
  ),
  PORTS_VARIABLE,
  // A capability, which looks like a variable.
  ORDER_BY_ID,
]);

/** `peer.tls.*` covers all keys below `peer.tls`. */
function isKey(name: string): boolean {
  const keys = Object.keys({ ...CORE_KEYS, ...ORDERER_KEYS }).map((key) => key.toLowerCase());
  const wanted = name.toLowerCase();
  return keys.some(
    (key) =>
      key === wanted || key.startsWith(`${wanted}.`) || (key.endsWith('.*') && wanted.startsWith(key.slice(0, -1))),
  );
}

describe.each(HAND_WRITTEN)('%s', (page) => {
  it('names only metrics that exist', () => {
    // The names of the benchmark's scenarios, which follow `--kinds`, look like metrics.
    const pattern =
      /\b(?<!--kinds \S*)(?:ftl_(?:collector|server|log|trace|disk|certificate|stage|transaction|finding|peer|sent|endorsed|partially)_?|gossip_(?:membership|state|comm|privdata|payload|leader)_|consensus_(?:etcdraft|smartbft)_|cluster_comm_|couchdb_|ledger_|endorser_|chaincode_(?:shim|launch|execute)_)\w+/g;
    expect(namesIn(page, pattern).filter((name) => !isMetric(name))).toEqual([]);
  });

  it('names only settings that exist', () => {
    const environment = namesIn(page, /\bFTL_[A-Z_]+\b/g).filter((name) => !/^FTL_(?:TEST|CACHE)/.test(name));
    expect(environment.filter((name) => !ENVIRONMENT.has(name))).toEqual([]);
    const keys = namesIn(
      page,
      /(?<![\w./-])(?:peer\.(?!lifecycle)[a-z]\w+(?:\.\w+)*|operations\.\w+(?:\.\w+)*|metrics\.\w+|ledger\.\w+(?:\.\w+)*|chaincode\.\w+(?:\.\w+)*|ftl\.tracing\.\w+|(?:General|Operations|Metrics|Consensus|FileLedger)\.\w+(?:\.\w+)*)(?![\w:/-])/g,
    );
    expect(keys.filter((name) => !isKey(name) && !Object.hasOwn(POINTS, name) && !LOGGERS.has(name))).toEqual([]);
  });

  it('names only options that exist', () => {
    const alone = inlineCode(page).flatMap((code) => /^(--[a-z][a-z-]*)(?: [A-Z]+)?$/.exec(code)?.[1] ?? []);
    expect(alone.filter((flag) => !FTL_FLAGS.has(flag) && !OTHERS_FLAGS.has(flag))).toEqual([]);
  });

  it('names only files that exist', () => {
    const paths = namesIn(
      page,
      new RegExp(String.raw`(?<![\w./@-])(?:${FOLDERS.join('|')})/[\w./-]*[\w/](?![\w*{-])`, 'g'),
    );
    expect(paths.filter((path) => !existsSync(join(ROOT, path)) && !MADE.test(path))).toEqual([]);
  });

  it('has only valid YAML and JSON code blocks', () => {
    const errors = codeBlocks(page).flatMap(({ language, text, line }) =>
      language === 'yaml' || language === 'json'
        ? parseAllDocuments(text).flatMap((document) =>
            document.errors.map(({ message }) => `line ${line}: ${message}`),
          )
        : [],
    );
    expect(errors).toEqual([]);
  });
});

it('names only source files that exist in the internals pages and CONTRIBUTING.md', () => {
  const pages = PAGES.filter((page) => page.includes('/internals/') || page === 'CONTRIBUTING.md');
  const named = pages.flatMap((page) => namesIn(page, /(?<![\w./-])[\w/]+(?:\.test)?\.ts\b/g));
  expect(named.length).toBeGreaterThan(50);
  expect(named.filter((path) => !MADE.test(path) && !FILES.some((file) => `/${file}`.endsWith(`/${path}`)))).toEqual(
    [],
  );
});

/** Flags of other programs, such as npm, curl, Docker and Prometheus. */
const OTHERS_FLAGS = new Set([
  ...Array.from(readPage('elk/up').matchAll(/^ {2}(--[a-z-]+)/gm), ([, flag]) => flag),
  '--cacert',
  '--cert',
  '--key',
  '--enable-feature',
  '--global',
  '--ignore-scripts',
  '--no-healthcheck',
  '--waitForEvent',
]);

/** Loggers of Go Fabric that look like keys. */
const LOGGERS = new Set(['peer.blocksprovider', 'peer.chaincode', 'chaincode.accesscontrol']);

/** Paths that need not exist: files that the manual's commands write, Kafka's scripts, and placeholders. */
const MADE =
  /^(?:.*NAME.*|bin\/kafka-|grafana\/prometheus\/targets\/nodes\.yml$|elk\/\.env$|elk\/kubernetes\/(?:certificates|passwords\.env)$|network\/(?:nodes|connections|crypto-config))/;

it('names only findings and trace points that exist in the runbooks', () => {
  const known = new Set([...Object.keys(FINDINGS), ...Object.keys(POINTS)]);
  const named = PAGES.filter((path) => path.startsWith('docs/runbooks/')).flatMap((page) =>
    inlineCode(page).filter((code) =>
      /^(?:codes|block_hash|records|endorsement|not_committed|rejected)_\w+$/.test(code),
    ),
  );
  expect(named.length).toBeGreaterThan(5);
  expect(named.filter((name) => !known.has(name))).toEqual([]);
});

it('runbooks name panels that are on the dashboards', () => {
  const dashboards = FILES.filter((path) => path.startsWith('grafana/provisioning/dashboards/'))
    .map(readPage)
    .join('\n');
  const panels = PAGES.filter((page) => page.startsWith('docs/runbooks/')).flatMap((page) =>
    Array.from(readPage(page).matchAll(/(?<!\*)\*([^*\n]+)\*(?!\*)/g), ([, title = '']) => title),
  );
  expect(panels.length).toBeGreaterThan(2);
  expect(panels.filter((title) => title !== 'Status → Targets' && !dashboards.includes(`"title": "${title}"`))).toEqual(
    [],
  );
});

it('every page names the Node version that package.json asks for', () => {
  const { engines } = parse(readPage('package.json')) as { engines: { node: string } };
  const [, needed] = /^>=(\d+\.\d+)\.0$/.exec(engines.node) ?? [];
  const named = HAND_WRITTEN.flatMap((page) =>
    Array.from(readPage(page).matchAll(/Node (\d+\.\d+)(?! or newer of)/g), ([, version]) => `${page}: ${version}`),
  );
  expect(named.filter((one) => !one.endsWith(`: ${needed}`))).toEqual([]);
  expect(named.length).toBeGreaterThan(3);
});
