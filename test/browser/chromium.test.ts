import { expect, test } from 'vitest';
import { findChromium, openChromium } from './chromium.ts';

test('names a browser that does not start, and says what to install', async () => {
  await expect(openChromium({ CHROMIUM_PATH: process.execPath })).rejects.toThrow(
    /does not start.*apt-get install chromium/,
  );
});

test('prefers CHROMIUM_PATH, and names the path if it does not exist', async () => {
  expect(await findChromium({ CHROMIUM_PATH: process.execPath })).toMatchObject({ path: process.execPath });
  await expect(findChromium({ CHROMIUM_PATH: '/nowhere/chromium' })).rejects.toThrow('/nowhere/chromium');
});
