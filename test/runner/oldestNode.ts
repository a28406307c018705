import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from './launch.ts';

const { engines } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8')) as {
  readonly engines: { readonly node: string };
};

/** The oldest Node that `engines` accepts, where `.ci/install` puts it. */
export const OLDEST_NODE = join(ROOT, `.cache/node-${engines.node.replace('>=', '')}/package/bin/node`);
