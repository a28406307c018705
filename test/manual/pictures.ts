/**
 * Follows the tutorial on a live network, with the commands of its `shell` blocks, and takes the pictures of the manual in both languages:
 *
 *     npm run build:web && node test/browser/pictures.ts
 *
 * The system needs a Chinese font, such as that of the package fonts-wqy-microhei.
 */
import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { runFtl } from '#test/kit/processes/ftlProcess.ts';
import { spawnServing } from '#test/kit/processes/servingFtl.ts';
import { codeBlocks, commandsOf } from '../unit/docs/codeBlocks.ts';
import { ROOT } from '../unit/docs/pages.ts';
import { openChromium } from './chromium.ts';
import { openPage } from './watchedPage.ts';

const ENGLISH = { locale: 'en-GB', images: 'docs/images' };
const CHINESE = { locale: 'zh-CN', images: 'docs/images/zh-CN' };
const GRAPH = '.graph[data-fitted="true"]';
const PATIENCE_S = 240;

const commands = codeBlocks('docs/tutorial.md').flatMap(({ language, text }) =>
  language === 'shell' ? commandsOf(text) : [],
);

using folder = mkdtempDisposableSync(join(tmpdir(), 'ftl-pictures-'));
await using browser = await openChromium();
const ftl = spawnServing(['start'], { cwd: folder.path });

async function runNextCommand(): Promise<void> {
  const args = commands.shift()?.slice('npx ftl'.split(' ').length) ?? [];
  const { status, stderr } = await runFtl(args, { cwd: folder.path });
  if (status !== 0) {
    throw new Error(`ftl ${args.join(' ')} ended with ${status}: ${stderr}`);
  }
}

/** Waits until a list of the API has an item. */
async function firstOf(list: string): Promise<{ readonly id?: string; readonly txId?: string }> {
  for (let seconds = 0; seconds < PATIENCE_S; seconds++) {
    const response = await fetch(`${await ftl.url}/api/v1/${list}`);
    const { items } = (await response.json()) as { readonly items?: readonly object[] };
    if (items?.[0] !== undefined) {
      return items[0];
    }
    await setTimeout(1000);
  }
  throw new Error(`${list} stays empty. FTL printed: ${ftl.printed()}`);
}

async function take(name: string, path: string, ready: string, height: number, languages = [ENGLISH, CHINESE]) {
  const url = await ftl.url;
  for (const { locale, images } of languages) {
    await using opened = await openPage(browser, url, { locale, viewport: { width: 1280, height } });
    await opened.page.goto(url + path);
    await opened.page.locator(ready).first().waitFor();
    await opened.page.locator('.ant-skeleton').first().waitFor({ state: 'hidden' });
    await opened.page.getByText('FTL is behind').first().waitFor({ state: 'hidden' });
    // A live page never stops sending requests, so wait for a fixed time.
    await setTimeout(1500);
    await opened.page.screenshot({ path: join(ROOT, images, `${name}.png`) });
    process.stdout.write(`${images}/${name}.png\n`);
  }
}

try {
  const { txId } = await firstOf('traces?code=MVCC_READ_CONFLICT');
  await runNextCommand();
  await take('trace', `/trace/${txId}`, GRAPH, 1020);
  await take('network', '/network', GRAPH, 860, [ENGLISH]);
  await take('healthy', '/', '.network-verdict[data-state="ok"]', 720);

  await runNextCommand();
  const { id } = await firstOf('incidents?open=true&kind=node_down');
  await firstOf(`traces?incident=${id}`);
  await take('overview', '/', '.band', 860);
  await take('incident', `/incidents/${id}`, '.lane-call', 800);

  await runNextCommand();
  await firstOf('incidents?open=false&kind=node_down');
} finally {
  await ftl.end();
}
