import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { BlockView } from '#fabric/protos/blockView.ts';
import { realBlock } from '#test/kit/blocks/changedBlock.ts';
import { codesOf, EvidenceFiles } from '#test/kit/evidence/changedEvidence.ts';
import { madeChannel } from '#test/kit/evidence/madeChannel.ts';
import { evidenceOfBlocks, type RecordedEvidence, recordedEvidence } from '#test/kit/evidence/recordedEvidence.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { P1, peer, record, txIdOf } from '#store/conformance/exampleRecords.ts';
import type { Trace } from '#trace/trace.ts';
import type { Subject } from '../format.ts';

const folder = temporaryFolder();
const trust = { certificates: [], blocks: [BlockView.fromBytes(realBlock(0))] };
let recorded: RecordedEvidence;
/** From block 36 to block 45, with read conflicts (37), policy failures (41) and duplicates (44, 45). */
let period: { readonly kind: 'period'; readonly from: string; readonly to: string };
let files: ReadonlyMap<string, Buffer>;

async function exported(subject: Subject): Promise<EvidenceFiles> {
  return new EvidenceFiles(await EvidenceFiles.read((await recorded.write('export.zip', { subject })).path));
}

beforeAll(async () => {
  recorded = await recordedEvidence('v3.1.5', folder.path);
  const startOf = async (block: number): Promise<string> =>
    (await recorded.store.traces({ block, order: 'asc' })).items[0]?.startedAt as string;
  period = { kind: 'period', from: await startOf(36), to: await startOf(46) };
  ({ files } = await exported(period));
});
afterAll(async () => {
  await recorded[Symbol.asyncDispose]();
  folder.remove();
});

/** Leaves out transactions. It also removes the certificates, because they would reveal the omission. */
function without(isDropped: (trace: Trace) => boolean, ...blocks: number[]): EvidenceFiles {
  const evidence = new EvidenceFiles(files);
  evidence.editTraces((trace) => (isDropped(trace) || blocks.includes(trace.block?.number ?? -1) ? null : trace));
  evidence.removeParts(({ kind, number }) => kind === 'certificate' || blocks.includes(number ?? -1));
  return evidence;
}
const none = (): boolean => false;
const invalid = ({ state }: Trace): boolean => state === 'invalid';

it('proves a period complete from two blocks before it to two blocks after it', async () => {
  const verification = await new EvidenceFiles(files).verified(folder.path, trust);
  expect(verification.result).toBe('correct');
  expect(verification.statements).toContainEqual({
    verdict: 'proved',
    code: 'complete',
    text: expect.stringContaining('in blocks 34 to 47 of mychannel'),
  });
  expect(codesOf(verification, 'stated')).toEqual(expect.arrayContaining(['client_times', 'channels', 'code']));
});

it('accepts a period with a proposal whose outcome is unknown', async () => {
  const evidence = new EvidenceFiles(files);
  evidence.editLines('ftl/traces.ndjson', (lines) => {
    const lost = { ...(JSON.parse(lines[0] as string) as Trace), txId: 'ab'.repeat(32) };
    return [...lines, JSON.stringify({ ...lost, state: 'unknown', code: null, block: null })];
  });
  evidence.editTraces((trace) => trace);
  const verification = await evidence.verified(folder.path, trust);
  expect(verification.result).toBe('correct');
  expect(codesOf(verification, 'stated')).toContain('no_block');
});

const changed = (change: (evidence: EvidenceFiles) => unknown, evidence = new EvidenceFiles(files)): EvidenceFiles => {
  change(evidence);
  return evidence;
};
const about = (fields: object) => () => changed(({ manifest }) => Object.assign(manifest.subject, fields));

it.each([
  ['its invalid transactions', 'failed', 'not_listed', () => without(invalid)],
  [
    'its invalid transactions, in a file that poses as an older one',
    'missing',
    'not_listed',
    () => changed(({ manifest }) => delete manifest.searchedBlocks, without(invalid)),
  ],
  ['a block in the middle', 'missing', 'not_complete', () => without(none, 41)],
  ['its first blocks', 'missing', 'open_start', () => without(none, 35, 36, 37)],
  ['its last blocks, whose headers remain', 'missing', 'open_end', () => without(none, 44, 45, 46, 47)],
  [
    'its last blocks and all signs of them',
    'stated',
    'open_end',
    () => changed((one) => one.removeParts(({ kind }) => kind === 'headers'), without(none, 44, 45, 46, 47)),
  ],
  ['its true start, claiming an earlier one', 'failed', 'not_listed', about({ from: '2020-01-01T00:00:00Z' })],
  ['its true end, claiming a later one', 'failed', 'not_listed', about({ to: '2030-01-01T00:00:00Z' })],
  ['its true year', 'failed', 'other_subject', about({ from: '2020-01-01T00:00:00Z', to: '2021-01-01T00:00:00Z' })],
  [
    'its true subject, claiming an organisation',
    'failed',
    'other_subject',
    about({ kind: 'organization', msp: 'Org3MSP' }),
  ],
] as const)('does not call a period complete without %s', async (_name, status, code, forge) => {
  const verification = await forge().verified(folder.path, trust);
  expect(codesOf(verification, status)).toContain(code);
  expect(codesOf(verification, 'proved')).not.toContain('complete');
});

it.each([
  ['an unknown outcome', { state: 'unknown' }],
  ['a rejection on a channel that does not exist', { state: 'rejected', channel: 'nochannel' }],
] as const)('reports missing blocks for a period that lists only %s', async (_name, fields) => {
  const evidence = new EvidenceFiles(files);
  evidence.removeParts(({ kind }) => ['block', 'headers', 'certificate'].includes(kind));
  const kept = evidence.manifest.transactions[0]?.txId;
  evidence.editTraces((trace) => (trace.txId === kept ? { ...trace, block: null, code: null, ...fields } : null));
  expect(codesOf(await evidence.verified(folder.path, trust), 'missing')).toEqual(['not_complete']);
});

/** Exports a period in which the store has a proposal at its start. */
async function verifiedWithProposal(channel: string, from: string, to: string) {
  const fields = { channel, tx_id: txIdOf(from.replaceAll(/\D/g, '')), node: P1, receiver: peer(P1) };
  const rejection = record({ ...fields, point: 'gateway.endorse', stage: 'failed', error: 'no endorsers' });
  await recorded.store.append([{ ...rejection, record: { ...rejection.record, '@timestamp': from } }]);
  await recorded.store.refresh();
  const evidence = await exported({ kind: 'period', from, to });
  expect(evidence.manifest.transactions).toContainEqual(expect.objectContaining({ channel, state: 'rejected' }));
  return evidence.verified(folder.path, trust);
}
const timeOfBlock = async (block: number): Promise<number> =>
  Date.parse((await recorded.store.traces({ block, order: 'asc' })).items[0]?.startedAt as string);
const iso = (time: number): string => new Date(time).toISOString();

describe('an honest period with a rejected proposal', () => {
  it('uses the surrounding blocks to prove a period complete that has only a rejected proposal', async () => {
    const next = await timeOfBlock(4);
    const verification = await verifiedWithProposal('mychannel', iso(next - 20), iso(next - 10));
    expect(verification).toMatchObject({ result: 'correct', transactions: 1 });
    expect(codesOf(verification, 'proved')).toContain('complete');
  });

  it('reports an open end for a period after the last block', async () => {
    const [last] = (await recorded.store.traces({ order: 'desc', limit: 1 })).items;
    const later = Date.parse(last?.startedAt as string) + 60_000;
    const verification = await verifiedWithProposal('mychannel', iso(later), iso(later + 1000));
    expect(verification.result).toBe('correct');
    expect(codesOf(verification, 'stated')).toContain('open_end');
  });

  it('accepts a period with a rejected proposal for a channel that does not exist', async () => {
    const next = await timeOfBlock(5);
    expect((await verifiedWithProposal('nochannel', iso(next - 10), iso(next + 10))).result).toBe('correct');
  });

  it('says so if the proposal has no channel', async () => {
    const next = await timeOfBlock(6);
    const { result, statements } = await verifiedWithProposal('', iso(next - 10), iso(next + 10));
    expect(result).toBe('correct');
    expect(statements.filter(({ code }) => code === 'not_complete')).toEqual([
      { verdict: 'stated', code: 'not_complete', text: expect.stringContaining('transactions without a channel') },
    ]);
  });
});

it('does not accept a period that was moved to another year, even if the trace timestamps were changed to match', async () => {
  const evidence = about({ from: '2020-01-01T00:00:00Z', to: '2021-01-01T00:00:00Z' })();
  evidence.editTraces((trace) => ({ ...trace, startedAt: '2020-06-01T00:00:00.000000Z' }));
  expect(codesOf(await evidence.verified(folder.path, trust), 'missing')).toContain('outside_subject');
});

it('shows the validation code of an invalid transaction although the exporter claims that it is in no block', async () => {
  const evidence = new EvidenceFiles(files);
  evidence.editTraces((trace) => (invalid(trace) ? { ...trace, state: 'unknown', code: null, block: null } : trace));
  const { statements } = await evidence.verified(folder.path, trust);
  expect(statements.map(({ text }) => text)).toContainEqual(
    expect.stringMatching(/transactions are MVCC_READ_CONFLICT/),
  );
});

it("refuses an organisation's file that omits its invalid transactions", async () => {
  const evidence = await exported({ ...period, kind: 'organization', msp: 'Org1MSP' });
  expect((await evidence.verified(folder.path, trust)).result).toBe('correct');
  evidence.editTraces((trace) => (invalid(trace) ? null : trace));
  expect(codesOf(await evidence.verified(folder.path, trust), 'failed')).toContain('not_listed');
});

it.each([
  ['adds transactions that only their blocks place in the period', true, 'correct'],
  ['says that transactions of the blocks are not in the store', false, 'incomplete'],
])('the export %s', async (_name, isStored, result) => {
  const { store } = recorded;
  onTestFinished(() => void vi.restoreAllMocks());
  const [traces, trace] = [store.traces.bind(store), store.trace.bind(store)];
  vi.spyOn(store, 'traces').mockImplementation(async (query) => {
    const page = await traces(query);
    return { ...page, items: page.items.filter(({ block }) => block?.number !== 41) };
  });
  vi.spyOn(store, 'trace').mockImplementation(async (key) => {
    const found = await trace(key);
    return isStored || found?.block?.number !== 41 ? found : null;
  });
  const evidence = await exported(period);
  expect(evidence.manifest.transactions.some(({ block }) => block === 41)).toBe(isStored);
  expect((await evidence.verified(folder.path, trust)).result).toBe(result);
});

/** Exports February from a ledger with one transaction in each block, dated on these days of 2026. */
async function february(days: string): Promise<EvidenceFiles> {
  const blocks = days.split(' ').map((day) => ({ writes: { [day]: '1' }, time: `2026-${day}T12:00:00Z` }));
  await using made = await evidenceOfBlocks(madeChannel(blocks), folder.path);
  const subject = { kind: 'period', from: '2026-02-01T00:00:00Z', to: '2026-03-01T00:00:00Z' } as const;
  return new EvidenceFiles(await EvidenceFiles.read((await made.write('february.zip', { subject })).path));
}

describe.each([
  ['late', '01-05', 'open_start', (block: number) => block > 0 && block < 5],
  ['future', '06-05', 'open_end', (block: number) => block > 5],
])('a period with a %s timestamp in one of its blocks', (_name, day, code, isCut) => {
  const days = `01-20 01-25 02-03 02-06 ${day} 02-15 02-20 03-02 03-05`;

  it('names the transaction that it does not list, and is not called complete', async () => {
    const verification = await (await february(days)).verified(folder.path);
    expect(verification.result).toBe('correct');
    expect(codesOf(verification, 'proved')).not.toContain('complete');
    expect(verification.statements.filter((one) => one.code === 'misdated')).toMatchObject([
      { text: expect.stringMatching(/^Block 5 of made: .* does not list/) as string },
    ]);
  });

  it('cannot be cut off at that block', async () => {
    const evidence = await february(days);
    evidence.editTraces((trace) => (isCut(trace.block!.number) ? null : trace));
    evidence.removeParts(({ number }) => isCut(number ?? 0));
    const verification = await evidence.verified(folder.path);
    expect(codesOf(verification, 'proved')).not.toContain('complete');
    expect(codesOf(verification, 'stated')).toContain(code);
  });
});

it('says that a listed transaction was committed long after the period', async () => {
  const evidence = await february('01-20 01-25 02-03 02-06 03-02 03-05 03-09 02-27 04-01 04-02');
  const verification = await evidence.verified(folder.path);
  expect(codesOf(verification, 'proved')).toContain('complete');
  expect(verification.statements.filter(({ code }) => code === 'misdated')).toMatchObject([
    { text: expect.stringMatching(/^Block 8 of made: .* outside the period/) as string },
  ]);
});
