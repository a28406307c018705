import { cp, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { runFtl } from '../kit/processes/ftlProcess.ts';
import { unpack } from '../kit/setup/unpack.ts';

/** A network's folder and its nodes' ledgers, as an earlier release wrote them (test/vectors/README.md). */
const NETWORK_1 = new URL('../vectors/stores/network-1.tar.gz', import.meta.url);

let root: string;
let network: string;
let ledger: string;
beforeAll(async () => {
  root = await mkdtemp(join(tmpdir(), 'ftl-older-'));
  network = join(root, 'network');
  ledger = join(network, 'nodes/peer0.org1.example.com/data/ledgersData');
  await unpack(NETWORK_1, network);
});
afterAll(() => rm(root, { recursive: true, force: true }));

test('a peer’s ledger of format 1 verifies: chain, signatures, codes, commit hashes and state', async () => {
  const verified = await runFtl(['ledger', 'verify', '--quiet', '--json', '--ledger', ledger]);
  expect({ status: verified.status, stderr: verified.stderr }).toEqual({ status: 0, stderr: '' });
  const info = await runFtl(['ledger', 'show', '--ledger', ledger, 'info']);
  expect(JSON.parse(info.stdout)).toMatchObject({ channel: 'mychannel', height: 11 });
  const history = await runFtl(['ledger', 'show', '--ledger', ledger, 'history', 'assets', 'load-2a2daa93-0']);
  expect(history.stdout).toContain('Henri');
});

test('a network’s folder of format 1 is read with its nodes, channel and chaincode', async () => {
  const status = await runFtl(['network', 'status', '--dir', network]);
  expect(status.stdout).toMatch(/^orderer\.example\.com +stopped/m);
  expect(status.stdout).toMatch(/^peer0\.org1\.example\.com +stopped/m);
  expect(status.stdout).toMatch(/^chaincode assets +stopped/m);
});

test('a user can be added to a network’s folder of format 1', async () => {
  const { stdout } = await runFtl(['network', 'add-user', 'ann', '--dir', network]);
  expect(stdout).toMatch(/^Added ann@org1\.example\.com to Org1MSP\./);
});

const headerOf = (text: string) => (JSON.parse(text) as { header: unknown }).header;

test('an orderer’s ledger of format 1 holds the blocks of its peers', async () => {
  const copy = join(root, 'orderer');
  await cp(join(network, 'nodes/orderer.example.com/data'), copy, { recursive: true });
  const [peers, orderers] = await Promise.all([
    runFtl(['ledger', 'show', '--ledger', ledger, 'block', '10']),
    runFtl(['ledger', 'show', '--ledger', copy, 'block', '10']),
  ]);
  expect(headerOf(orderers.stdout)).toEqual(headerOf(peers.stdout));
});
