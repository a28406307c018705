import { readFileSync } from 'node:fs';

const manifest = JSON.parse(readFileSync(new URL('../../package.json', import.meta.url), 'utf8')) as {
  readonly version: string;
  readonly gitHead?: string;
};

/** The version that nodes report: the Fabric release whose rules they follow, and the release of FTL. */
export const NODE_RELEASE = `ftl-${manifest.version} (Fabric 3.1.6)`;
/** The commit that a published package was built from. A checkout reports the same text as a development build of Fabric. */
export const NODE_COMMIT = manifest.gitHead ?? 'development build';
