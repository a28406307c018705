import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it, vi } from 'vitest';
import { BlockSource } from '#collector/blocks/blockSource.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { block as givenBlock } from '#store/conformance/keyBlocks.ts';
import { realBlock } from '#test/kit/blocks/changedBlock.ts';
import { vendoredRecording } from '#test/kit/blocks/recordedBlocks.ts';
import { EvidenceFiles } from '#test/kit/evidence/changedEvidence.ts';
import { readRun } from '#test/kit/policies/recordedRun.ts';
import { evidenceOfBlocks, recordedEvidence } from '#test/kit/evidence/recordedEvidence.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { verifyEvidence } from '../verify/verifyEvidence.ts';
import { at, record } from '#store/conformance/exampleRecords.ts';
import { callFields } from '#test/kit/trace/callFields.ts';

const folder = temporaryFolder();
afterAll(folder.remove);

describe.each(['v2.5.9', 'v3.1.5'] as const)('the network of Go Fabric %s', (version) => {
  it('exports a period for all organisations and for one, and verifies both against the genesis block', async () => {
    await using recorded = await recordedEvidence(version, folder.path);
    const trust = { certificates: [], blocks: [BlockView.fromBytes(realBlock(0, version))] };
    for (const subject of [{ kind: 'period' }, { kind: 'organization', msp: 'Org2MSP' }] as const) {
      const { path, manifest } = await recorded.write(`${version}-${subject.kind}.zip`, { subject });
      const { result, statements, authorities, transactions } = await verifyEvidence(path, { trust });
      expect(statements.filter(({ verdict }) => verdict === 'failed')).toEqual([]);
      expect(result).toBe('correct');
      expect(transactions).toBe(manifest.transactions.length);
      expect(transactions).toBeGreaterThan(5);
      expect(authorities.map(({ trust: how }) => how)).toEqual(authorities.map(() => 'confirmed'));
    }
  });
});

describe('an export', () => {
  const txId = BlockView.fromBytes(realBlock(37)).envelopes[0]?.channelHeader.txId as string;
  const subject = { kind: 'transaction', channel: 'mychannel', txId } as const;

  it("leaves out other people's transactions on request, and does not claim what it cannot prove", async () => {
    await using recorded = await recordedEvidence('v3.1.5', folder.path);
    const { path } = await recorded.write('alone.zip', { subject, withoutOthers: true });
    const { result, statements } = await verifyEvidence(path);
    expect(result).toBe('incomplete');
    const codes = new Set(statements.map(({ code }) => code));
    expect(codes).toContain('reduced_block');
    expect(codes).toContain('creator');
    expect(codes).not.toContain('in_block');
    const files = await EvidenceFiles.read(path);
    expect(files.get('README.txt')?.toString()).not.toContain('whole blocks');
    const block = BlockView.fromBytes(files.get('blocks/mychannel/37.block') as Buffer);
    expect(block.data.slice(1).every(({ length }) => length === 0)).toBe(true);
    expect(block.data.length).toBe(BlockView.fromBytes(realBlock(37)).data.length);
  });

  it('exports and verifies a version of a private key that only set its policy', async () => {
    const [channel, blocks] = ['policies', readRun().blocks.slice(0, 4)];
    await using recorded = await evidenceOfBlocks({ channel, blocks }, folder.path);
    const name = {
      channel,
      namespace: 'assets',
      collection: 'plain',
      key: 'd1a5ac9a015fac2ef7b341673635512a1511f41fe37d111b267f039eec5d4f58',
    };
    expect((await recorded.store.keyHistory(name)).items.map(({ action }) => action)).toContain('policy');
    const { path } = await recorded.write('policy.zip', { subject: { kind: 'key', ...name } });
    expect((await verifyEvidence(path)).result).toBe('correct');
  });

  it("exports a key's versions, failed attempts and gaps, and fails verification for another key", async () => {
    await using recorded = await recordedEvidence('v3.1.5', folder.path);
    const [failed] = (await recorded.store.traces({ code: 'MVCC_READ_CONFLICT' })).items;
    const { namespace, key, txId: winner } = (await recorded.store.trace(failed!))!.conflictingWrites![0]!;
    const ofKey = { kind: 'key', channel: 'mychannel', namespace, key } as const;
    const { path, manifest } = await recorded.write('key.zip', { subject: ofKey });
    expect(manifest.transactions.map((one) => one.txId)).toEqual(expect.arrayContaining([winner, failed!.txId]));
    const { result, statements } = await verifyEvidence(path);
    expect(result).toBe('correct');
    expect(statements).toContainEqual(expect.objectContaining({ verdict: 'stated', code: 'not_complete' }));

    await recorded.store.append(givenBlock(90, []));
    const withGap = await recorded.write('gap.zip', { subject: ofKey });
    expect(withGap.manifest.missing).toMatchObject([{ text: expect.stringContaining('Blocks 82 to 90') as string }]);

    const history = await recorded.store.keyHistory(ofKey);
    Object.assign(recorded.store, { keyHistory: () => Promise.resolve(history) });
    const forged = await recorded.write('forged.zip', { subject: { ...ofKey, key: 'another' } });
    expect((await verifyEvidence(forged.path)).statements[0]).toMatchObject({
      verdict: 'failed',
      code: 'other_subject',
    });
  });

  it('contains nothing that an application reported', async () => {
    await using recorded = await recordedEvidence('v3.1.5', folder.path);
    const ms = Date.parse((await recorded.store.trace(subject))!.startedAt!) - Date.parse(at(0));
    await recorded.store.append([record({ ms, channel: 'mychannel', ...callFields(txId, { service: 'invented' }) })]);
    expect(await recorded.store.trace(subject)).toHaveProperty('application');
    const { path, manifest } = await recorded.write('reported.zip', { subject });
    const files = await EvidenceFiles.read(path);
    expect(manifest.parts.filter((part) => files.get(part.path)!.includes('invented'))).toEqual([]);
  });

  it('reports missing blocks if the export contains no blocks', async () => {
    await using recorded = await recordedEvidence('v3.1.5', folder.path);
    Object.assign(recorded.blocks, { block: () => Promise.resolve(null) });
    const { path, manifest } = await recorded.write('blockless.zip', { subject });
    expect(manifest.missing).toEqual([{ what: 'block', text: 'The exporter had no copy of block 37 of mychannel.' }]);
    const { result, statements } = await verifyEvidence(path);
    expect(result).toBe('incomplete');
    expect(statements.filter(({ verdict }) => verdict === 'proved').map(({ code }) => code)).toEqual([
      'exporter_signature',
    ]);
  });

  it('lists all transactions of a block that a listed transaction reaches during the export', async () => {
    const { channel, blocks: all } = vendoredRecording('v3.1.5');
    const late = BlockView.fromBytes(realBlock(37));
    expect(late.envelopes.length).toBeGreaterThan(1);
    const blocks = all.filter(({ number }) => number < late.number);
    await using recorded = await evidenceOfBlocks({ channel, blocks }, folder.path);
    const { store } = recorded;
    const [newest] = (await store.traces({ order: 'desc', limit: 1 })).items;
    const ms = Date.parse(newest!.startedAt!) - Date.parse(at(0));
    await store.append([record({ ms, channel, point: 'endorse.response', tx_id: txId, status: 200 })]);
    await store.refresh({ limit: 10_000 });

    // The export reads the first transaction's records after it has made its plan.
    const records = store.records.bind(store);
    vi.spyOn(store, 'records').mockImplementationOnce(async (key) => {
      blocks.push({ ...all[0]!, number: late.number, bytes: late.bytes });
      await store.append(new BlockSource().decode(late.bytes));
      await store.refresh({ limit: 10_000 });
      return records(key);
    });
    const { path, manifest } = await recorded.write('running.zip', { subject: { kind: 'period' } });
    expect(manifest.transactions.filter(({ block }) => block === late.number)).toHaveLength(late.envelopes.length);
    expect(manifest.missing).toEqual([]);
    expect((await verifyEvidence(path)).result).toBe('correct');
  });

  it('writes no file if too many transactions match, or none', async () => {
    await using recorded = await recordedEvidence('v3.1.5', folder.path);
    const few = recorded.write('many.zip', { subject: { kind: 'period' }, mostTransactions: 10 });
    await expect(few).rejects.toMatchObject({ code: 'too_large' });
    const none = recorded.write('many.zip', { subject: { kind: 'organization', msp: 'Org9MSP' } });
    await expect(none).rejects.toMatchObject({ code: 'not_found' });
    const unknown = recorded.write('many.zip', { subject: { ...subject, txId: '0'.repeat(64) } });
    await expect(unknown).rejects.toMatchObject({ code: 'not_found' });
    expect(existsSync(join(folder.path, 'many.zip'))).toBe(false);
  });
});
