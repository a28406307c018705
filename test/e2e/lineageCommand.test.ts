import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { unpackBlocks } from '../kit/blocks/packedBlocks.ts';
import { runFtl } from '../kit/processes/ftlProcess.ts';
import { vectorPath } from '../kit/setup/vectorPath.ts';
import { temporaryFolder } from '../kit/temporaryFolder.ts';

const folder = temporaryFolder();
afterAll(folder.remove);

const key = (...args: string[]) => runFtl(['key', 'textile', ...args], { cwd: folder.path });

beforeAll(async () => {
  const blocks = unpackBlocks(gunzipSync(readFileSync(vectorPath('fabric-workflows/textile.blocks.gz'))));
  blocks.forEach((block, n) => writeFileSync(join(folder.path, `${n}.block`), block));
  const files = ['import', ...blocks.map((_, n) => `${n}.block`), '--contents', 'textile'];
  const { status, stderr } = await runFtl(files, { cwd: folder.path });
  if (status !== 0) {
    throw new Error(`The import failed: ${stderr}`);
  }
});

test('prints a line of JSON for each ancestor', async () => {
  const { status, stdout, stderr } = await key('b-yarn2', '--made-from', '--json');
  expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
  const lines = stdout.trim().split('\n');
  const txId: unknown = expect.stringMatching(/^[\da-f]{64}$/);
  expect(lines.map((line): unknown => JSON.parse(line))).toMatchObject([
    { key: 'b-m1', exists: false, depth: 1, txId },
    { key: 'b-m3', exists: true, depth: 1, txId },
    { key: 'b-cot1', exists: false, depth: 2, txId },
    { key: 'b-cot3', exists: false, depth: 2, txId },
  ]);
});

test('draws the descendants as a tree, and says where it stopped', async () => {
  const { status, stdout, stderr } = await key('b-fab2', '--went-into', '--limit', '2');
  expect(status).toBe(0);
  expect(stdout).toMatch(
    /^probably went into .* value\.quantity +value\.latestOwner .*\nb-fab2 \(deleted\) +quantity 900$/m,
  );
  expect(stdout).toMatch(/^├─ b-fab2-leftover +quantity 400 +400 +Org2MSP:mill /m);
  expect(stdout).toMatch(/^└─ b-s2 … +quantity 500 +quantity 500 +200 +Org3MSP:outlet +rc-7 /m);
  expect(stderr).toContain('stopped at a limit (2)');
});

test('names the connected records below a recall list, and lists a group that was added', async () => {
  const { stdout } = await key('b-shirt2', '--recall', '--holder-field', 'latestOwner');
  expect(stdout).toMatch(/^b-shirt2: value\.quantity 280, holder Org3MSP:outlet$/m);
  const [, count, group = ''] = /^Also connected: (\d+) .* \[(.+)\]$/m.exec(stdout) ?? [];
  const added = await key('b-shirt2', '--recall', '--include-group', group, '--json');
  const lines = added.stdout.trim().split('\n');
  expect(lines.length).toBeGreaterThanOrEqual(Number(count));
  expect(lines.map((line): unknown => JSON.parse(line))).toMatchObject(
    lines.map(() => ({ group, settled: 'recalled' })),
  );
  expect(added.stderr).toContain('Also connected');
});

test('fails for an unknown key', async () => {
  const { status, stderr } = await key('b-none', '--recall');
  expect(stderr).toContain('FTL knows no value of the key b-none');
  expect(status).toBe(1);
});
