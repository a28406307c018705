/**
 * Takes the manual's pictures: of the data in docs/examples/README.md, and of the demonstration while it follows the tutorial with the
 * commands of its `shell` blocks. It also writes the outputs of the examples that need the demonstration.
 *
 *     npm run build:web && node test/manual/pictures.ts [NAME…]
 *
 * It needs `pngquant`, and a Chinese font such as that of the package fonts-wqy-microhei.
 */
import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import type { Page } from 'playwright-core';
import { runFtl } from '#test/kit/processes/ftlProcess.ts';
import { spawnServing } from '#test/kit/processes/servingFtl.ts';
import { startFtl } from '#test/kit/processes/startFtl.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import { openChromium } from '../browser/chromium.ts';
import { codeBlocks, commandsOf } from '../unit/docs/codeBlocks.ts';
import { PAGES, readPage } from '../unit/docs/pages.ts';
import { type Picture, takePicture } from './camera.ts';
import { questionPath } from '#trace/pagePaths.ts';
import { ExampleTerminal } from './exampleTerminal.ts';
import { liveExamples } from './transcripts.ts';
import { writeOutputs } from './writeOutputs.ts';

const GRAPH = '.graph[data-fitted="true"]';
const HABIT = '.entry[data-source="habits"]';
const PATIENCE_S = 240;
const TOKEN = '/assets/mychannel/token';
const GOODS = '/keys/mychannel/goods';
const isTranslated = true;

async function previewRule(page: Page): Promise<void> {
  await page.getByRole('button', { name: /Show past matches|查看历史匹配/ }).click();
  await page.getByText(/Matching transactions|匹配的交易：/).waitFor();
}

const followBack = (page: Page) => page.getByRole('button', { name: /largest flow back|追溯最大/ }).click();

async function sumByPayee(page: Page): Promise<void> {
  await page.locator('.starting-points').getByRole('button', { name: 'to', exact: true }).click();
  await page.locator('.answer-groups').waitFor();
}

const OF_DATA: readonly Picture[] = [
  { name: 'trajectory', path: '/networks/recording/trace/be8ab01d', ready: GRAPH, frame: '.trajectory', isTranslated },
  { name: 'key', path: '/networks/recording/keys/mychannel/basic?key=asset23', ready: '.key-history', frame: 1000 },
  { name: 'changes', path: '/networks/recording/changes', ready: 'main table, main li', frame: 700 },
  { name: 'register', path: '/networks/recording/audit', ready: 'main table', frame: 700 },
  {
    name: 'client',
    path: '/networks/recording/identities/Org1MSP/User1@org1.example.com',
    ready: 'main table',
    frame: 700,
  },
  { name: 'latency', path: '/networks/recording/latency?select=slowest', ready: 'main canvas, main svg', frame: 900 },
  { name: 'inbox', path: '/networks/recording/incidents', ready: '.item-row', frame: 640 },
  {
    name: 'raw-logs',
    path: '/networks/recording/trace/490cb0bc',
    ready: GRAPH,
    frame: '.trace-left > details',
    act: (page) => page.getByText('Raw logs').click(),
  },
  { name: 'conflicts', path: '/networks/samples/conflicts', ready: '.analysis-table', frame: 520 },
  { name: 'networks', path: '/networks?range=all', ready: 'main table', frame: 420 },
];

const OF_UPGRADE: Picture = {
  name: 'settings',
  path: '/settings?at=2027-01-08T14:03:00Z',
  ready: '.setting-changes',
  frame: 780,
};

/** Of the demonstration: before its orderer is killed, and while it is down. */
const whileHealthy = (txId: string): Picture[] => [
  { name: 'trace', path: `/trace/${txId}`, ready: GRAPH, frame: 700, isTranslated },
  { name: 'healthy', path: '/', ready: '.network-verdict[data-state="ok"]', frame: 720, isTranslated },
  { name: 'sources', path: '/sources', ready: 'main table', frame: 560 },
  { name: 'node', path: '/nodes/Org1MSP/peer0.org1.example.com', ready: '.uplot', frame: 800 },
  { name: 'statement', path: `${TOKEN}/statement?account=dara`, ready: 'main table', frame: 640, isTranslated },
  { name: 'mapping', path: `${TOKEN}?view=mapping`, ready: '.mapping-preview', frame: 1000 },
  { name: 'flow', path: `${TOKEN}/flow?account=dara`, ready: GRAPH, frame: 600, act: followBack, isTranslated },
  { name: 'lineage', path: `${GOODS}?key=beans-1`, ready: GRAPH, frame: '.panel.lineage' },
  { name: 'recall', path: `${GOODS}?key=cherries-3`, ready: GRAPH, frame: '.panel.lineage', isTranslated },
  {
    name: 'question',
    path: questionPath({ from: { chaincode: 'token', of: 'events', name: 'Transfer' } }),
    ready: '.starting-points',
    frame: 900,
    act: sumByPayee,
    isTranslated,
  },
  {
    name: 'life-cycle',
    path: '/state?chaincode=goods&view=life-cycle&field=status&q=key:cherries-*',
    ready: '.life-cycle',
    frame: 810,
  },
  {
    name: 'rule',
    path: '/rules?search=event.value>5000',
    ready: 'main form',
    frame: 760,
    act: previewRule,
    isTranslated,
  },
  { name: 'dashboard', path: '/dashboard', ready: HABIT, frame: 1100, isTranslated },
  { name: 'dashboard-top', path: '/dashboard', ready: HABIT, frame: 720, isTranslated },
  { name: 'report', path: '/reports/period?range=15m', ready: '.doc-report', frame: 900, isTranslated },
];
const whileDown = (incident: string): Picture[] => [
  { name: 'overview', path: '/', ready: '.band', frame: 860, isTranslated },
  { name: 'incident', path: `/incidents/${incident}`, ready: '.lane-call', frame: 800, isTranslated },
  { name: 'alerts', path: '/alerts', ready: '.item-row', frame: 520 },
  { name: 'network', path: '/network', ready: GRAPH, frame: '.network-main' },
];

const names = process.argv.slice(2);
const isWanted = ({ name }: Picture) => names.length === 0 || names.includes(name);
using terminal = new ExampleTerminal();
await using browser = await openChromium();

async function take(url: string, pictures: readonly Picture[]): Promise<void> {
  for (const picture of pictures.filter(isWanted)) {
    await takePicture(browser, url, picture);
  }
}

async function takeOfData(): Promise<void> {
  const [recording, samples] = [await terminal.folderOf('recording'), await terminal.folderOf('samples')];
  const stores = Object.entries({ recording, samples }).map(([name, at]) => `${name}=sqlite:${at}/ftl-data/ftl.db`);
  const ftl = spawnServing(['serve', '--networks', ...stores], { cwd: join(recording, '..') });
  try {
    await take(new URL(await ftl.url).origin, OF_DATA);
  } finally {
    await ftl.end();
  }
}

async function takeOfUpgrade(): Promise<void> {
  const ftl = await startFtl({ imports: [vectorPath('fabric-3.1.6-upgrade', 'logs')], command: 'serve' });
  try {
    await take(new URL(ftl.url).origin, [OF_UPGRADE]);
  } finally {
    await ftl.stop();
  }
}

async function writeLiveOutputs(url: string, folder: string): Promise<void> {
  for (const path of PAGES) {
    const examples = liveExamples(readPage(path));
    const outputs: string[] = [];
    for (const { command } of examples) {
      outputs.push((await terminal.run(command.replaceAll('http://127.0.0.1:3850', url), folder)).printed);
    }
    writeOutputs(path, examples, outputs);
  }
}

async function takeOfDemonstration(): Promise<void> {
  const commands = codeBlocks('docs/tutorial.md').flatMap(({ language, text }) =>
    language === 'shell' ? commandsOf(text) : [],
  );
  using folder = mkdtempDisposableSync(join(tmpdir(), 'ftl-pictures-'));
  const ftl = spawnServing(['start', '--otlp', '127.0.0.1:4318'], { cwd: folder.path });

  async function runNextCommand(): Promise<void> {
    const args = commands.shift()?.slice('npx ftl'.split(' ').length) ?? [];
    const { status, stderr } = await runFtl(args, { cwd: folder.path });
    if (status !== 0) {
      throw new Error(`ftl ${args.join(' ')} ended with ${status}: ${stderr}`);
    }
  }

  /** Waits until a list of the API has an item. */
  async function firstOf(list: string): Promise<{ readonly id: string; readonly txId: string }> {
    for (let seconds = 0; seconds < PATIENCE_S; seconds++) {
      const response = await fetch(`${await ftl.url}/api/v1/${list}`);
      const { items } = (await response.json()) as { readonly items?: readonly { id: string; txId: string }[] };
      if (items?.[0] !== undefined) {
        return items[0];
      }
      await setTimeout(1000);
    }
    throw new Error(`${list} stays empty. FTL printed: ${ftl.printed()}`);
  }

  try {
    const { txId } = await firstOf('traces?code=MVCC_READ_CONFLICT');
    await firstOf('traces?q=cc:goods key:bag-14 fn:Ship state:valid');
    await runNextCommand();
    await take(await ftl.url, whileHealthy(txId));
    if (!whileDown('').some(isWanted)) {
      return;
    }

    await runNextCommand();
    const { id } = await firstOf('incidents?open=true&kind=node_down');
    await firstOf(`traces?incident=${id}`);
    await take(await ftl.url, whileDown(id));

    await runNextCommand();
    await firstOf('incidents?open=false&kind=node_down');
    await writeLiveOutputs(await ftl.url, folder.path);
  } finally {
    await ftl.end();
  }
}

if (OF_DATA.some(isWanted)) {
  await takeOfData();
}
if (isWanted(OF_UPGRADE)) {
  await takeOfUpgrade();
}
if ([...whileHealthy(''), ...whileDown('')].some(isWanted)) {
  await takeOfDemonstration();
}
