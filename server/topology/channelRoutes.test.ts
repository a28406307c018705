import { afterAll, beforeAll, expect, it } from 'vitest';
import type { ChannelConfig } from '#trace/record/recordedNetwork.ts';
import { expectAnswer, expectProblem } from '#test/kit/server/answers.ts';
import { PROBLEMS } from '#trace/apiProblems.ts';
import { type TestServer, testServer } from '#test/kit/server/runningServer.ts';
import { CHANNEL, OTHER_CHANNEL, record, sampleRecords } from '#test/kit/server/sampleRecords.ts';
import { ChannelDetails, ConfigUpdateList } from './channelSchemas.ts';

const ADMIN = 'Org1MSP/Admin@org1.example.com';

const configOf = (sequence: number, timeout: number): ChannelConfig => ({
  sequence,
  organizations: [
    {
      msp: 'Org1MSP',
      role: 'application',
      endorsement: { n: 1, rules: [{ principal: 'Org1MSP.peer' }] },
      ...(sequence > 0 && { revoked: [{ serial: '0a' }, { serial: '0b' }] }),
    },
  ],
  batch_timeout_us: timeout,
});
const inBlock = (number: number, ftl: Parameters<typeof record>[2]) =>
  record(`00:10:0${number}`, null, { source: 'block', channel: CHANNEL, block: { number }, ...ftl });

let server: TestServer;
beforeAll(async () => {
  const change = {
    path: '/Channel/Orderer/BatchTimeout',
    kind: 'value',
    change: 'changed',
    before: '2s',
    after: '500ms',
  } as const;
  const admin = { id: ADMIN, kind: 'client' } as const;
  server = await testServer({}, [
    ...sampleRecords(),
    inBlock(0, { point: 'channel.config', config: configOf(0, 2_000_000) }),
    inBlock(7, { point: 'channel.config', config: configOf(1, 500_000) }),
    record('00:10:01', null, {
      point: 'certificate.seen',
      source: 'block',
      certificate: {
        fingerprint: 'a'.repeat(64),
        msp: 'Org1MSP',
        name: 'User2',
        role: 'client',
        use: 'identity',
        subject: 'CN=User2',
        issuer: 'CN=ca',
        serial: '0a',
        not_before: '2026-01-01T00:00:00Z',
        not_after: '2036-01-01T00:00:00Z',
      },
    }),
    inBlock(7, { point: 'block.header', txs: [{ id: 'block:7:0', type: 'CONFIG', code: 'VALID' }] }),
    inBlock(7, {
      point: 'block.tx',
      tx_id: 'block:7:0',
      tx_index: 0,
      tx_type: 'CONFIG',
      creator: admin,
      config_update: { changes: [change], signers: [admin] },
    }),
    inBlock(2, {
      point: 'chaincode.definition',
      definition: { name: 'basic', sequence: 1, expression: "OR('Org1MSP.peer')" },
    }),
    inBlock(3, {
      point: 'chaincode.definition',
      definition: { name: 'basic', sequence: 2, version: '2.0', expression: 'unchanged' },
    }),
    inBlock(5, { point: 'chaincode.definition', definition: { name: 'other', sequence: 4, expression: 'unchanged' } }),
  ]);
});
afterAll(() => server.stop());

it('returns the latest channel configuration and the chaincode definitions', async () => {
  const channel = await expectAnswer(await server.get(`/api/v1/channels/${CHANNEL}`), ChannelDetails);
  expect(channel.configuration).toMatchObject({ block: 7, sequence: 1, batchTimeoutUs: 500_000 });
  expect(channel.configuration?.organizations[0]?.endorsementPolicy).toBe("OR('Org1MSP.peer')");
  expect(channel.chaincodes).toMatchObject([
    {
      name: 'basic',
      definitions: [
        { sequence: 2, endorsementPolicy: "OR('Org1MSP.peer')" },
        { sequence: 1, endorsementPolicy: "OR('Org1MSP.peer')" },
      ],
    },
    // The definition with the policy was not collected.
    { name: 'other', definitions: [{ sequence: 4, endorsementPolicy: null }] },
  ]);
});

it('lists the certificates that an update revoked, with the holders that blocks name', async () => {
  const { items } = await expectAnswer(
    await server.get(`/api/v1/channels/${CHANNEL}/config-updates`),
    ConfigUpdateList,
  );
  expect(items.map(({ revoked }) => revoked)).toEqual([
    [
      { msp: 'Org1MSP', serial: '0a', name: 'User2' },
      { msp: 'Org1MSP', serial: '0b', name: null },
    ],
    [],
  ]);
});

it('pages through configuration updates with their changes and signers', async () => {
  const path = `/api/v1/channels/${CHANNEL}/config-updates?limit=1`;
  const first = await expectAnswer(await server.get(path), ConfigUpdateList);
  expect(first).toMatchObject({
    items: [
      { block: 7, txId: 'block:7:0', author: ADMIN, signers: [ADMIN], changes: [{ before: '2s', after: '500ms' }] },
    ],
    next: 7,
  });
  const second = await expectAnswer(await server.get(`${path}&before=${first.next}`), ConfigUpdateList);
  expect(second).toMatchObject({ items: [{ block: 0, changes: null, txId: null }], next: null });
});

it('returns a channel without a configuration, and 404 for an unknown channel', async () => {
  const channel = await expectAnswer(await server.get(`/api/v1/channels/${OTHER_CHANNEL}`), ChannelDetails);
  expect(channel).toMatchObject({ configuration: null, chaincodes: [] });
  for (const path of ['nochannel', 'nochannel/config-updates']) {
    await expectProblem(
      await server.get(`/api/v1/channels/${path}`),
      PROBLEMS.channel_not_found.status,
      'channel_not_found',
    );
  }
});
