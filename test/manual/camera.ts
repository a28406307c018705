import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import type { Browser, Page } from 'playwright-core';
import { openPage } from '../browser/watchedPage.ts';
import { ROOT } from '../unit/docs/pages.ts';
import { savePicturedWordings } from './picturedWordings.ts';
import { productWordings, wordingsIn } from './wordings.ts';

export interface Picture {
  readonly name: string;
  readonly path: string;
  /** The selector of an element that appears last. */
  readonly ready: string;
  /** The height of the picture, or the selector of the only element in it. */
  readonly frame: number | string;
  /** The Chinese pages show it too. */
  readonly isTranslated?: true;
  /** What the reader does before the picture is taken. */
  readonly act?: (page: Page) => Promise<void>;
}

const ENGLISH = { locale: 'en-GB', folder: 'docs/images' };
const CHINESE = { locale: 'zh-CN', folder: 'docs/images/zh-CN' };
const WORDINGS = productWordings();

/** Saves a page of a running FTL with a palette of few colours, which takes a quarter of the bytes. */
export async function takePicture(browser: Browser, url: string, picture: Picture): Promise<void> {
  const { name, path, ready, frame, isTranslated, act } = picture;
  for (const { locale, folder } of isTranslated ? [ENGLISH, CHINESE] : [ENGLISH]) {
    const viewport = { width: 1280, height: typeof frame === 'number' ? frame : 900 };
    await using opened = await openPage(browser, url, { locale, viewport });
    const { page } = opened;
    await page.goto(url + path);
    await page.locator(ready).first().waitFor();
    await act?.(page);
    await page
      .getByText(/FTL is behind|FTL 进度落后/)
      .first()
      .waitFor({ state: 'hidden' });
    // A live page keeps filling from its stream, which does not make it busy.
    await setTimeout(1500);
    const input = await (typeof frame === 'number' ? page : page.locator(frame).first()).screenshot();
    writeFileSync(
      join(ROOT, folder, `${name}.png`),
      execFileSync('pngquant', ['--nofs', '--strip', '128', '-'], { input }),
    );
    const text = await page
      .locator(typeof frame === 'number' ? 'body' : frame)
      .first()
      .innerText();
    savePicturedWordings(`${folder}/${name}.png`, wordingsIn(text, WORDINGS));
    process.stdout.write(`${folder}/${name}.png\n`);
  }
}
