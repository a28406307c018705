import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pino } from 'pino';
import { Registry } from 'prom-client';
import { expect, it, onTestFinished } from 'vitest';
import { withApiOf } from '#app/cli/api/withApi.ts';
import { evidenceExport } from '#app/evidence/evidenceExport.ts';
import { importAll } from '#collector/importAll.ts';
import { loadOptions } from '#app/config/loadOptions.ts';
import { verifyEvidence } from '#evidence/verify/verifyEvidence.ts';
import { RecordChain } from '#trace/record/recordChain.ts';
import { EvidenceFiles } from '#test/kit/evidence/changedEvidence.ts';
import { testServer } from '#test/kit/server/runningServer.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import type { Principal } from '../http/principal.ts';

const SECRET = 'Zoe Smith';
const [EARLIER, DIFFERING, LATER] = ['a'.repeat(64), 'b'.repeat(64), 'c'.repeat(64)];
const PEER = { kind: 'peer', msp: 'Org1MSP', name: 'peer0' };
const ALLOWED: Principal = { name: 'Ann', role: 'reader', contents: true };
const LIMITED = { ...ALLOWED, visibility: { organizations: ['Org1MSP'], channels: ['trade'] } };
const WITHOUT_RIGHT = { ...ALLOWED, contents: false };

/** A peer's chained records of three transactions. */
function peerLog(): string {
  const chain = new RecordChain(PEER.name, '0123456789abcdef');
  const line = (txId: string, point: string, fields: object) => {
    const head = { '@timestamp': `2026-01-01T00:00:0${chain.next}.000000Z`, 'service.node.name': PEER.name };
    return chain.add(
      `${JSON.stringify({ ...head, ftl: { version: 1, point, channel: 'trade', tx_id: txId, ...fields } })}\n`,
    );
  };
  const proposal = (txId: string) =>
    line(txId, 'endorse.request', { sender: { kind: 'client', msp: 'Org1MSP', name: 'Ann' }, receiver: PEER });
  return [
    proposal(EARLIER),
    proposal(DIFFERING),
    line(DIFFERING, 'endorse.mismatch', {
      sender: PEER,
      endorsers: [PEER, { ...PEER, name: 'peer1' }],
      difference: { type: 'write value mismatch', key: 'asset7', initial: `{"Owner":"${SECRET}"}`, invoked: SECRET },
    }),
    proposal(LATER),
  ].join('');
}

async function served(principal: Principal, masks: string[]) {
  const folder = temporaryFolder();
  onTestFinished(folder.remove);
  const [log, zip] = [join(folder.path, 'peer0.ndjson'), join(folder.path, 'evidence.zip')];
  const logger = pino({ level: 'silent' });
  const { options } = loadOptions({ flags: {}, environment: { FTL_STORE: `sqlite:${folder.path}/ftl.db` } });
  const server = await testServer({ authorize: () => principal, evidence: evidenceExport(options, logger) }, []);
  onTestFinished(() => server.stop());
  const { store } = server;
  writeFileSync(log, peerLog());
  await importAll(
    { paths: [log], contents: { chaincodes: ['basic'], masks } },
    { store, registry: new Registry(), logger },
  );
  return {
    store,
    text: async (path: string) => (await server.get(`/api/v1/${path}`)).text(),
    async evidence(txId: string) {
      writeFileSync(zip, await (await server.get(`/api/v1/evidence.zip?txId=${txId}`)).bytes());
      return { text: [...(await EvidenceFiles.read(zip))].join('\n'), result: (await verifyEvidence(zip)).result };
    },
  };
}

const PATHS = [`traces/${DIFFERING}?records=true`, `traces/${DIFFERING}/records`, 'error-messages?text=different'];

it('withholds the values of differing endorsements, and evidence files, without the right to see contents', async () => {
  const server = await served(WITHOUT_RIGHT, []);
  expect(JSON.parse(await server.text(`evidence.zip?txId=${DIFFERING}`))).toMatchObject({ status: 403 });
  for (const text of await Promise.all(PATHS.map(server.text))) {
    expect(text).toContain('asset7');
    expect(text).not.toContain(SECRET);
  }
});

it.each([
  ['shows', 'with the right to see contents', ALLOWED, []],
  ['shows', 'of the organisation that started the transaction', LIMITED, []],
  ['withholds', 'with the right if the store has a mask', ALLOWED, ['basic:Owner']],
  ['withholds', 'with limits if the store has a mask', LIMITED, ['Owner']],
])('%s the values of differing endorsements for an account %s', async (outcome, _, principal, masks) => {
  const server = await served(principal, masks);
  const evidence = await server.evidence(DIFFERING);
  expect(evidence.result).toBe('incomplete');
  expect(evidence.text.includes('endorsements differ were left out')).toBe(outcome === 'withholds');
  for (const text of [evidence.text, ...(await Promise.all(PATHS.map(server.text)))]) {
    expect(text).toContain('asset7');
    expect(text.includes(SECRET)).toBe(outcome === 'shows');
  }
});

it('leaves chained records out of an evidence file only if they are hashed together with a withheld value', async () => {
  expect((await (await served(ALLOWED, [])).evidence(EARLIER)).text).toContain(SECRET);
  const server = await served(ALLOWED, ['Owner']);
  const { text } = await server.evidence(EARLIER);
  expect(text).not.toContain(SECRET);
  expect(text).toContain('hashed together with values');
  expect((await server.evidence(LATER)).text).toContain('"kind": "records"');
});

it.each([
  [[], true],
  [['Owner'], false],
])('shows endorsed values in a terminal trace only if no mask is set (masks %j, shown: %s)', async (masks, isShown) => {
  const { store } = await served(ALLOWED, masks);
  const whole = (await store.trace({ channel: 'trade', txId: DIFFERING }))!;
  const { options } = loadOptions({ flags: {}, environment: {} });
  const trace = await withApiOf(options, store, (_, { contents }) => contents.shownTrace(store, whole));
  expect(JSON.stringify(trace).includes(SECRET)).toBe(isShown);
});
