import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { delimiter, join } from 'node:path';
import { NEWEST_RELEASE } from '#trace/releases/release.ts';
import { freePorts } from '#localnet/ports.ts';
import { writeSpelledNode } from '#test/kit/settings/spelledNode.ts';
import type { Spelling } from '#test/kit/settings/spellings.ts';

const STARTED = /Started peer with ID|Beginning to serve requests/;
const LIMIT_MS = 60_000;

export interface GoNodes {
  readonly bin: string;
  readonly release: string;
}

/** The peer and orderer in each folder of FABRIC_BIN. Unlike `GoTools`, this needs no other program. */
export const goNodes = (): GoNodes[] =>
  (process.env['FABRIC_BIN'] ?? '')
    .split(delimiter)
    .filter((bin) => bin !== '')
    .map((bin) => {
      const { stdout } = spawnSync(join(bin, 'orderer'), ['version'], { encoding: 'utf8' });
      // A build without a version number is taken as the newest release.
      return { bin, release: /Version: v?(\d\S*)/.exec(stdout)?.[1] ?? NEWEST_RELEASE };
    });

/** Writes a node into a new folder, and starts Go's program on it. @returns null if it starts, and otherwise the end of its log */
export async function goRefusal(
  { bin, release }: GoNodes,
  spelling: Spelling,
  folder: string,
  material: string,
): Promise<string | null> {
  const env = writeSpelledNode(spelling, { folder, material, release, ports: await freePorts(3) });
  const args = spelling.kind === 'peer' ? ['node', 'start'] : [];
  const child = spawn(join(bin, spelling.kind), args, { cwd: folder, env, timeout: LIMIT_MS, killSignal: 'SIGKILL' });
  let log = '';
  for (const stream of [child.stdout, child.stderr]) {
    stream.on('data', (chunk: Buffer) => {
      log += chunk.toString();
      if (STARTED.test(log)) {
        child.kill('SIGKILL');
      }
    });
  }
  const [, signal] = (await once(child, 'close')) as [number | null, string | null];
  if (STARTED.test(log)) {
    return null;
  }
  if (signal !== null) {
    throw new Error(`Go's ${spelling.kind} neither started nor ended: ${log}`);
  }
  return log.replace(/\ngoroutine [^]*/, '').slice(-400);
}
