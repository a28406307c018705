import { randomUUID } from 'node:crypto';
import { resolve } from 'node:path';
import type { Download, Locator } from 'playwright-core';

/** Saves a download in the test file's working folder, and returns its path. A shared Chromium does not reveal where it keeps the file. */
export async function savedPath(download: Download): Promise<string> {
  const path = resolve(`download-${randomUUID()}`);
  await download.saveAs(path);
  return path;
}

/** Clicks a link or button, and returns the path of the file that this downloads. */
export async function downloadedBy(control: Locator): Promise<string> {
  const [download] = await Promise.all([control.page().waitForEvent('download'), control.click()]);
  return savedPath(download);
}
