import { chownSync, mkdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { CHAINCODE_DEFAULTS } from '#node/chaincode/chaincodeOptions.ts';
import type { NetworkFolder } from './networkFolder.ts';

const CACHES = { npm_config_cache: 'npm', GOCACHE: 'go-build', GOMODCACHE: 'go-mod' };
/** These folders also hold the settings for mirrors and proxies, so the user's own folders take precedence. */
const JAVA_HOMES = { MAVEN_USER_HOME: 'maven', GRADLE_USER_HOME: 'gradle' };

/** Environment variables for shared caches of the build tools, so that the peers download and compile the same chaincode only once. */
export function cacheVariables(folder: Pick<NetworkFolder, 'buildCaches'>): Readonly<Record<string, string>> {
  const homes = Object.entries(JAVA_HOMES).filter(([name]) => (process.env[name] ?? '') === '');
  return Object.fromEntries(
    [...Object.entries(CACHES), ...homes].map(([name, cache]) => [name, join(resolve(folder.buildCaches), cache)]),
  );
}

/** Creates the cache folders, owned by the user that builds chaincode. */
export function makeCaches(folder: Pick<NetworkFolder, 'buildCaches'>): void {
  const { user } = CHAINCODE_DEFAULTS;
  for (const path of Object.values(cacheVariables(folder))) {
    mkdirSync(path, { recursive: true });
    if (user !== null) {
      chownSync(path, user.uid, user.gid);
    }
  }
}
