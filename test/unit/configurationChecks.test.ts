import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { decodeBlock } from '#collector/blocks/blockSource.ts';
import { type Tracer, NO_TRACER } from '#node/tracing/tracer.ts';
import { vendoredBlocks } from '#test/kit/blocks/recordedBlocks.ts';
import { broadcast, chainOf, openOrderer } from '#test/kit/orderer/openOrderer.ts';
import { OrdererNetwork } from '#test/kit/orderer/ordererNetwork.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { stored } from '#test/kit/trace/exampleNetwork.ts';
import { checkConfiguration } from '#diagnosis/configuration/checkConfiguration.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { openSqliteStore } from '#store/sqlite/sqliteStore.ts';
import { render } from '#trace/texts/render.ts';

const NOW = Date.parse('2026-12-26T00:00:00Z');

const blocksOf = (name: string) =>
  globSync(join(import.meta.dirname, '../vectors/broken-networks', name, 'blocks/*')).flatMap((file) =>
    decodeBlock(readFileSync(file)),
  );

async function checked(records: readonly StoredRecord[]): Promise<Record<string, string>> {
  const store = await openSqliteStore(':memory:');
  onTestFinished(() => store.close());
  await store.append(records);
  await store.refresh();
  return Object.fromEntries((await checkConfiguration(store, NOW)).map(({ code, text }) => [code, render(text).en]));
}

test('reports no findings for the blocks of a correctly configured Go network', async () => {
  expect(await checked(vendoredBlocks('v3.1.5').blocks.flatMap(({ bytes }) => decodeBlock(bytes)))).toEqual({});
});

test('finds in the genesis block that no organisation has an anchor peer', async () => {
  expect((await checked(blocksOf('no-anchor-peers')))['no_anchor_peers']).toContain('No organisation of channel grain');
});

test('reads the policy that a commit must specify from the blocks that contain the approvals', async () => {
  expect(await checked(blocksOf('definition-not-agreed'))).toEqual({
    definition_pending:
      "BakeryMSP and MillMSP approved sequence 2 of chaincode lots on channel grain, and no collected block commits it. Further approvals and the commit must specify the version 2.0, the endorsement policy OR('MillMSP.peer','BakeryMSP.peer') and the collections quotes.",
  });
});

test('reads the collections of a committed definition', () => {
  const files = globSync(join(import.meta.dirname, '../vectors/fabric-incidents/blocks/*_[345].block'));
  const [definition] = files
    .flatMap((file) => decodeBlock(readFileSync(file)))
    .flatMap(({ record }) => record.ftl.definition ?? []);
  expect(definition?.collections).toEqual([
    {
      name: 'prices',
      members: ['Org1MSP'],
      required_peer_count: 0,
      block_to_live: 0,
      policies: {
        members: { n: 1, rules: [{ principal: 'Org1MSP.member' }] },
        endorsement: { expression: "OR('Org1MSP.peer')", rule: { n: 1, rules: [{ principal: 'Org1MSP.peer' }] } },
        member_only_read: true,
        member_only_write: true,
      },
    },
  ]);
});

test('reports a consenter certificate that has its host name only as the common name and expires soon', async () => {
  const network = new OrdererNetwork();
  const server = network.tlsHolder('orderer0.example.com', { notAfter: new Date('2027-01-05T00:00:00Z') });
  expect(await checked(decodeBlock(network.genesis({}, [server]).bytes))).toMatchObject({
    consenter_wrong_name: expect.stringContaining('orderer0.example.com:7050, but its TLS certificate has no subject'),
    consenter_expires: expect.stringContaining('expires on 2027-01-05'),
  });
});

test('names the missing signer of an update that FTL’s own orderer refused', async () => {
  const network = new OrdererNetwork();
  const folder = temporaryFolder();
  let error = '';
  const tracer = Object.assign(Object.create(NO_TRACER) as Tracer, {
    broadcastResponse: (step: { readonly error?: string }) => void (error = step.error ?? ''),
  });
  const orderer = await openOrderer(folder.path, network, {}, { tracer });
  onTestFinished(async () => {
    await orderer.close();
    folder.remove();
  });
  await orderer.registrar.join('mychannel', network.genesis());
  const signers = [network.org1.client];
  await broadcast(orderer, [await network.update(chainOf(orderer).bundle, { maxMessageCount: 3 }, { signers })]);
  const sender = { id: 'OrdererMSP/o.example', kind: 'orderer', msp: 'OrdererMSP', name: 'o.example' } as const;
  const event = { point: 'node.event', event: 'request_refused', stage: 'began', channel: 'mychannel' } as const;
  const found = await checked([
    stored(NOW * 1000, null, { point: 'node.start', sender }),
    stored(NOW * 1000, null, { ...event, sender, error }),
  ]);
  expect(found['update_refused']).toMatch(/BatchSize on channel mychannel .* Not signed by OrdererMSP\.\w+\. Collect/);
});
