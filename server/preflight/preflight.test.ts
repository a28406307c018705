import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { BlockSource } from '#collector/blocks/blockSource.ts';
import { encodeConfig } from '#fabric/channel/configGroup.ts';
import { encodeConfigUpdateEnvelope, updateOfEnvelope } from '#fabric/channel/configUpdate.ts';
import { decodeToJson, encodeFromJson } from '#fabric/channel/json/protolator.ts';
import type { ChaincodeDefinition } from '#fabric/definitions/chaincodeDefinition.ts';
import { CollectionConfigPackage } from '#fabric/definitions/collectionConfigPackage.ts';
import { collectionConfig, policyMessage } from '#fabric/definitions/collectionInput.ts';
import { policyReference } from '#fabric/policy/applicationPolicy.ts';
import { parsePolicy } from '#fabric/policy/policyDsl.ts';
import { record as exampleRecord } from '#store/conformance/exampleRecords.ts';
import { unpackBlocks } from '#test/kit/blocks/packedBlocks.ts';
import { type TestServer, testServer } from '#test/kit/server/runningServer.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import type { Principal } from '../http/principal.ts';
import { judgeDefinition } from './definition.ts';
import { readEvidence, type Rules } from './evidence.ts';
import type { Probe } from './orderingHarm.ts';
import { readProposal } from './proposal.ts';
import { MAX_FILE_BYTES, Preflight } from './schemas.ts';
import { judgeUpdate } from './update.ts';

const read = (name: string) => readFileSync(vectorPath('fabric-production-faults', name));
const blocksOf = (channel: string) => unpackBlocks(gunzipSync(read(`${channel}.blocks.gz`)));
const LIMITS_WRITERS = read('updates/trade_127.pb');
const AFTER_RECORDING = new Date('2027-01-01T00:00:00Z');

let server: TestServer;
let rules: Rules;
let principal: Principal;
beforeAll(async () => {
  // Preflight judges an update as if it were sent now, and the recording's certificates expire.
  vi.useFakeTimers({ toFake: ['Date'], now: AFTER_RECORDING });
  const source = new BlockSource();
  const records = [...blocksOf('trade').slice(0, 127), ...blocksOf('audit')].flatMap((bytes) => source.decode(bytes));
  server = await testServer({ authorize: () => principal }, records);
  rules = (await readEvidence(server.store, 'trade')).before;
});
afterAll(async () => {
  vi.useRealTimers();
  await server.stop();
});

const judge = (file: Uint8Array | string, channel?: string, probe?: Probe) =>
  judgeUpdate(server.store, readProposal(Buffer.from(file)), { channel, probe });
const codesOf = ({ findings }: Preflight, severity = 'harm') =>
  [...new Set(findings.filter((one) => one.severity === severity).map(({ code }) => code))].toSorted().join(' ');

/** Edits the configuration as jq would. A name in the path may be shortened. */
function edited(path: string, value: unknown): string {
  const json = decodeToJson('common.Config', encodeConfig(rules.bundle.config));
  let parent = json as Record<string, unknown>;
  let key = 'channel_group';
  for (const name of `groups.${path}`.split('.')) {
    parent = parent[key] as typeof parent;
    key = name in parent ? name : (Object.keys(parent).find((one) => one.startsWith(name)) ?? name);
  }
  parent[key] = typeof value === 'function' ? value(parent[key]) : value;
  return JSON.stringify(json);
}
const signedBy = (text: string) => ({
  type: 1,
  value: decodeToJson('common.SignaturePolicyEnvelope', parsePolicy(text).serializeBinary()),
});
const acl = (resource: string) => ({ mod_policy: 'Admins', value: { acls: { [resource]: { policy_ref: 'Admins' } } } });
const BANK = 'Application.groups.Bank';
const CONSENTERS = 'Orderer.values.ConsensusType.value.metadata.consenters';
const ENDPOINTS = 'Orderer.groups.Ordering.values.Endpoints.value.addresses';

describe('an update', () => {
  it('names the caller that could no longer write, with its share', async () => {
    const result = await judge(LIMITS_WRITERS);
    expect(result).toMatchObject({ acceptance: 'accepted', isHarmful: true, changes: [{ kind: 'policy' }] });
    expect(JSON.stringify(result.findings)).toMatch(/User1@bank\S* could no longer write. It sent 5\d %/);
  });

  it("is refused once its sender's certificate has expired", async () => {
    vi.setSystemTime('2040-01-01T00:00:00Z');
    onTestFinished(() => void vi.setSystemTime(AFTER_RECORDING));
    expect(codesOf(await judge(LIMITS_WRITERS), 'refusal')).toBe('sender_denied');
  });

  it('is judged by the earlier configuration if it was already applied', async () => {
    const result = await judge(read('updates/audit_60.pb'));
    expect([codesOf(result, 'refusal'), codesOf(result, 'warning')]).toEqual(['already_applied', 'no_endpoint']);
    expect(result.acceptance).toBe('refused');
    expect(result.summary.message).toMatch(/^This change is already in the configuration of audit\. /);
  });

  it('is stale if it was computed from another configuration', async () => {
    expect(codesOf(await judge(read('updates/trade_139.pb')), 'refusal')).toBe('stale');
  });

  it('asks for an orderer’s block if the file is based on a later consensus state', async () => {
    const writes = { groups: { Orderer: { values: { ConsensusType: { version: '2' } } } } };
    const update = JSON.stringify({ channel_id: 'trade', write_set: writes });
    for (const file of [update, edited('Orderer.values.ConsensusType.version', '1')]) {
      await expect(judge(file, 'trade')).rejects.toThrow('from an orderer');
    }
  });

  const signed = updateOfEnvelope(LIMITS_WRITERS);
  it.for([
    ['Envelope', LIMITS_WRITERS],
    ['ConfigUpdateEnvelope', encodeConfigUpdateEnvelope(signed)],
    ['ConfigUpdate', signed.configUpdate],
  ] as const)('is read as %s in every encoding', async ([type, bytes]) => {
    const json = `\ufeff${JSON.stringify(decodeToJson(`common.${type}`, bytes), null, 2).replaceAll('\n', '\r\n')}`;
    for (const file of [bytes, `${Buffer.from(bytes).toString('base64')}\r\n`, json, Buffer.from(json, 'utf16le')]) {
      expect(codesOf(await judge(file))).toBe('caller_denied');
    }
  });

  it('is computed from a configuration in protobuf, or from an edited block', async () => {
    const config = encodeFromJson('common.Config', edited('Orderer.values.BatchTimeout.value.timeout', '1s'));
    const block = JSON.stringify(decodeToJson('common.Block', blocksOf('trade')[0]!)).replace('"2s"', '"1s"');
    for (const result of [await judge(config, 'trade'), await judge(block)]) {
      expect(result).toMatchObject({ acceptance: 'needs_signatures', changes: [{ before: '2s', after: '1s' }] });
    }
    await expect(judge(config)).rejects.toThrow('names no channel');
  });

  it('expects the whole wait of a timeout that clients do not outlast, however fast batches fill', async () => {
    const { findings } = await judge(edited('Orderer.values.BatchTimeout.value.timeout', '45s'), 'trade');
    expect(findings.at(-1)?.message).toMatch(/cut after 45/);
  });

  it('is a rollback if it is an earlier configuration without edits', async () => {
    expect((await judge(blocksOf('trade')[0]!)).acceptance).toBe('refused');
    expect((await judge(blocksOf('audit')[0]!)).changes).toMatchObject([{ before: expect.stringContaining('dc2') }]);
  });

  it('says what is wrong with other files', () => {
    for (const file of ['', '{}', '{"payload":', 'hello', LIMITS_WRITERS.subarray(0, 900), blocksOf('trade')[50]!]) {
      expect(() => readProposal(Buffer.from(file))).toThrow('is not a configuration update');
    }
    expect(() => readProposal(Buffer.alloc(MAX_FILE_BYTES + 1))).toThrow('8 MiB');
  });

  it.for<[string, unknown, string]>([
    ['Orderer.values.BatchTimeout.value.timeout', '3s', ''],
    ['Orderer.values.BatchTimeout.value.timeout', '2m', 'slower_blocks'],
    [
      'Orderer.values.BatchSize.value',
      { max_message_count: 9, absolute_max_bytes: 3000, preferred_max_bytes: 3000 },
      'locked_out too_large',
    ],
    ['Orderer.values.ConsensusType.value.state', 'STATE_MAINTENANCE', 'maintenance'],
    ['Orderer.policies.BlockValidation.policy', signedBy("OR('BankMSP.peer')"), 'blocks_refused'],
    [CONSENTERS, (all: object[]) => all.slice(1), ''],
    [CONSENTERS, (all: object[]) => all.map((one) => Object.assign(one, { host: 'elsewhere' })), 'quorum_lost'],
    [ENDPOINTS, ['elsewhere:7050'], 'no_endpoint'],
    [ENDPOINTS, (all: string[]) => [...all, 'elsewhere:1'], ''],
    ['Application.values.ACLs', acl('peer/Propose'), 'acl_denied'],
    ['Application.values.ACLs', acl('gateway/Submit'), 'acl_denied'],
    ['Application.values.ACLs', acl('qscc/GetChainInfo'), ''],
    ['Application.values.Capabilities.value.capabilities.V9_9', {}, 'cannot_run'],
    [`${BANK}.policies.Writers.policy`, signedBy("OR('BankMSP.member')"), ''],
    [`${BANK}.policies.Readers.policy`, signedBy("OR('BankMSP.admin','BankMSP.client')"), 'reader_denied'],
    [`${BANK}.policies.Admins.policy`, signedBy("OR('Typo.admin')"), 'locked_out'],
    [`${BANK}.policies.Admins.policy`, signedBy("OR('MakerMSP.admin')"), 'locked_out'],
    [`${BANK}.values.MSP.value.config.tls_root_certs`, [], 'tls_ca_removed'],
    [`${BANK}.values.AnchorPeers`, undefined, ''],
  ])('finds the harm of change %# of %s', async ([path, value, harm]) => {
    const result = await judge(edited(path, value), 'trade');
    expect([result.acceptance, codesOf(result)], JSON.stringify(result.findings)).toEqual(['needs_signatures', harm]);
  });

  it.for<[string, unknown, string]>([
    ['Orderer.values.BatchTimeout.value.timeout', '0s', 'not a positive duration'],
    ['Orderer.values.Capabilities.value.capabilities.V9_9', {}, 'not supported'],
    [CONSENTERS, (all: object[]) => all.slice(2), 'more than one consenter'],
    [`${BANK}.policies.Readers.policy.value.rule.n_out_of.n`, -1, 'threshold -1. Fabric checks this since 3.1.6'],
    ['Orderer.values.ConsensusType.value.metadata.options.tick_interval', '-500ms', 'since 3.1.6 and 2.5.17'],
  ])('is refused, even unsigned, for a wrong %s', async ([path, value, reason]) => {
    const { acceptance, findings } = await judge(edited(path, value), 'trade');
    expect([acceptance, findings[0]?.message]).toEqual(['refused', expect.stringContaining(reason)]);
  });

  it.for(['ok', 'failed'] as const)('lets the outcome %s of a probe settle a new endpoint', async (outcome) => {
    const result = await judge(edited(ENDPOINTS, ['proxy:1']), 'trade', async () => ({ question: 'tls', outcome }));
    expect(result.isHarmful).toBe(outcome === 'failed');
  });
});

const policy = (signaturePolicy: string) => ({
  validationParameter: policyMessage({ signaturePolicy }).serializeBinary(),
});
function terms(fields: object) {
  const both = "OR('BankMSP.member','CarrierMSP.member')";
  const usual = { name: 'terms', policy: both, maxPeerCount: 3, endorsementPolicy: { signaturePolicy: both } };
  return { collections: CollectionConfigPackage.of([collectionConfig({ ...usual, ...fields })]) };
}

it.for<[string, Partial<ChaincodeDefinition>, string]>([
  ['a new version', { version: '9' }, ''],
  ['a weaker policy', policy("OR('BankMSP.peer','CarrierMSP.peer','MakerMSP.peer')"), ''],
  ['a policy that named endorsers miss', policy("AND('BankMSP.peer','MakerMSP.peer')"), 'endorsements_insufficient'],
  ['a missing policy', { validationParameter: policyReference('/Channel/None') }, 'no_endorsers policy_unsatisfiable'],
  ['--init-required', { initRequired: true }, 'init_required'],
  ['a new plugin', { validationPlugin: 'mine' }, 'unknown_plugin'],
  ['too many required peers', terms({ requiredPeerCount: 3 }), 'collection_lacks_peers'],
  ['a member removed', terms({ policy: "OR('BankMSP.member')", memberOnlyWrite: true }), 'collection_denied'],
  ['another blockToLive', terms({ blockToLive: 7 }), 'refused'],
  ['a collection removed', { collections: CollectionConfigPackage.EMPTY }, 'refused'],
  ['a skipped sequence', { sequence: 5 }, 'refused'],
])('judges a definition with %s', async ([, fields, codes]) => {
  const definition = { ...rules.definitions.get('orders')!, sequence: 2, ...fields };
  const result = await judgeDefinition(server.store, { channelId: 'trade', name: 'orders', definition });
  expect(codesOf(result, 'refusal') + codesOf(result), JSON.stringify(result.findings)).toBe(codes);
  expect(result.acceptance).toBe(codes === 'refused' ? 'refused' : 'needs_signatures');
});

it('accepts the recorded definition that requires too many peers once it is approved, and finds its harm', async () => {
  const source = new BlockSource();
  const blocks = blocksOf('trade')
    .slice(0, 200)
    .map((bytes) => source.decode(bytes));
  const commit = blocks.findIndex((own) => own.some(({ record }) => record.ftl.definition?.sequence === 2));
  const [before, after] = await Promise.all([
    testServer({}, blocks.slice(0, commit).flat()),
    testServer({}, [...blocks[0]!, ...blocks[commit]!]),
  ]);
  try {
    const definition = (await readEvidence(after.store, 'trade')).before.definitions.get('orders')!;
    const result = await judgeDefinition(before.store, { channelId: 'trade', name: 'orders', definition });
    expect([result.acceptance, codesOf(result)]).toEqual(['accepted', 'collection_lacks_peers']);
    expect((await judgeUpdate(before.store, readProposal(read('updates/trade_139.pb')), {})).isHarmful).toBe(false);
  } finally {
    await Promise.all([before.stop(), after.stop()]);
  }
});

it('names a peer whose logged release lacks a new capability', async () => {
  const name = 'peer0.bank.example.com';
  await server.add([exampleRecord({ ms: 0, node: name, point: 'node.start', source: 'log', node_version: 'v1.4.1' })]);
  const { findings } = await judge(edited('Application.values.Capabilities.value.capabilities.V1_4_2', {}), 'trade');
  expect(findings.map(({ message }) => message)).toContain(`${name} runs 1.4.1, which lacks capability V1_4_2.`);
});

const post = (body: string) =>
  fetch(`${server.url}/api/v1/preflight`, { method: 'POST', headers: { 'content-type': 'application/json' }, body });

function upload(user: Partial<Principal>) {
  principal = { name: 'somebody', ...user };
  return post(JSON.stringify({ file: LIMITS_WRITERS.toString('base64') }));
}
const memberOf = (msp: string) => ({ visibility: { organizations: [msp], channels: null } });

describe('an upload', () => {
  it.for([
    ['wide', `[${'{},'.repeat(60_000)}{}]`],
    ['deep', '['.repeat(65) + ']'.repeat(65)],
  ])('is refused before it is parsed if its JSON is too %s', async ([, file]) => {
    principal = { name: 'somebody' };
    const response = await post(`{"file":${file}}`);
    expect([response.status, await response.text()]).toEqual([413, expect.stringContaining('100000 JSON values')]);
  });

  it('names a caller only to accounts that may see it', async () => {
    expect(Preflight.parse(await (await upload(memberOf('BankMSP'))).json()).isHarmful).toBe(true);
    const text = await (await upload(memberOf('MakerMSP'))).text();
    expect(Preflight.parse(JSON.parse(text)).summary.message).toContain('Only what your account may see');
    expect(text).not.toContain('User1@bank');
  });

  it('is refused for anonymous readers, hidden channels and organisations outside the channel', async () => {
    expect((await upload({ isAnonymous: true })).status).toBe(403);
    expect((await upload({ visibility: { organizations: null, channels: ['audit'] } })).status).toBe(404);
    expect((await upload(memberOf('OtherMSP'))).status).toBe(404);
  });
});
