import { temporaryFolder } from '../kit/temporaryFolder.ts';
import { launchSharedChromium, SHARED_CHROMIUM } from './chromium.ts';

/** Provides one Chromium for the whole run. Each test opens its own context, so they share no cookies, storage or cache. */
export default async function setup(): Promise<() => Promise<void>> {
  const home = temporaryFolder();
  const server = await launchSharedChromium({ ...process.env, HOME: home.path, XDG_CACHE_HOME: home.path });
  process.env[SHARED_CHROMIUM] = server.wsEndpoint();
  return () => server.close().finally(home.remove);
}
