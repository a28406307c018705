import * as fc from 'fast-check';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { BlockView } from '#fabric/protos/blockView.ts';
import { EvidenceFiles, evidenceVector } from '#test/kit/evidence/changedEvidence.ts';
import { recordedEvidence } from '#test/kit/evidence/recordedEvidence.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { EvidenceError } from '../evidenceError.ts';
import { blockPath, TRACES } from '../format.ts';
import type { Trust } from './trust.ts';
import type { Verification } from './verifyEvidence.ts';

/** The exporter changes any field or byte of an export and signs it again. */

const folder = temporaryFolder();
afterAll(folder.remove);

/** Signing writes these fields again. */
const SIGNED_AGAIN = /^manifest\.(exporter\.key|parts\.\*\.(bytes|sha256))$/;
/** The verifier marks these fields as only stated. A field that is not named here must not change unnoticed. */
const STATED =
  /^(manifest\.(createdAt|ftl|searchedBlocks)|trace\.(traceId|settlesAt|startedAt|endedAt|durationUs|stages|participants|edges|commits|missing|unobserved|policy|findings|events|duplicates|clockOffsets|recordCount|conflictingWrites|leaderChanges))\b/;

const RUNS_PER_FIELD = 1;

type Path = readonly string[];

function leavesOf(value: unknown, path: Path): Path[] {
  const entries = typeof value === 'object' && value !== null ? Object.entries(value) : [];
  return entries.length === 0 ? [path] : entries.flatMap(([key, inner]) => leavesOf(inner, [...path, key]));
}

const fieldOf = (path: Path): string =>
  path
    .join('.')
    .replaceAll(/\.\d+\b/g, '.*')
    .replace(/^trace\.\*/, 'trace');

/** Other values for a field: similar ones, those of the same field elsewhere in the file, and none. */
function replacementsOf(value: unknown, others: readonly unknown[]): unknown[] {
  const similar = (): unknown[] => {
    if (typeof value === 'string') {
      const isTime = /^\d{4}-/.test(value);
      return isTime ? [`2001${value.slice(4)}`, `2099${value.slice(4)}`] : [`${value}x`, `f${value.slice(0, -1)}`];
    }
    return typeof value === 'number' ? [value + 1, value - 1] : [Array.isArray(value) ? ['x'] : 'x'];
  };
  const other = others.find((one) => JSON.stringify(one) !== JSON.stringify(value));
  return [...similar(), ...(other === undefined ? [] : [other]), ...(value === null ? [] : [null]), undefined];
}

const valueAt = (root: unknown, path: Path): unknown =>
  path.reduce((value, key) => (value as Record<string, unknown>)[key], root);

const proofsOf = ({ statements }: Verification): string[] =>
  statements.filter(({ verdict }) => verdict === 'proved').map(({ text }) => text);

/** The signers and CAs that the proofs name. */
const claimsOf = ({ statements, authorities }: Verification): string[] => [
  ...statements.flatMap(({ verdict, text }) => (verdict === 'proved' ? (text.match(/\w+MSP\/[\w@.]*\w/g) ?? []) : [])),
  ...authorities.map(({ msp, fingerprint }) => `${msp} ${fingerprint}`),
];

function documentOf(evidence: EvidenceFiles): { manifest: unknown; trace: unknown[] } {
  const lines = evidence.text(TRACES).trimEnd().split('\n');
  return { manifest: evidence.manifest, trace: lines.map((line): unknown => JSON.parse(line)) };
}

function signedPartOf(bytes: Uint8Array): string {
  const { hash, computedDataHash } = BlockView.fromBytes(bytes);
  return Buffer.concat([hash, computedDataHash]).toString('hex');
}

async function periodOfGoFabric(): Promise<string> {
  await using recorded = await recordedEvidence('v2.5.9', folder.path);
  const [from = '', to = ''] = await Promise.all(
    [7, 9].map(async (block) => (await recorded.store.traces({ block, order: 'asc' })).items[0]?.startedAt ?? ''),
  );
  return (await recorded.write('period.zip', { subject: { kind: 'period', channel: 'mychannel', from, to } })).path;
}

/** Uses the shortest part with records, to save time. */
async function transactionOfOwnNodes(): Promise<string> {
  const evidence = new EvidenceFiles(await EvidenceFiles.read(evidenceVector('transaction-1.zip')));
  evidence.removeParts(
    (part) =>
      (part.kind === 'records' && part.node !== 'peer1.org2.example.com') || part.path.includes('Org1MSP/peer0'),
  );
  await evidence.verified(folder.path);
  return `${folder.path}/signedAgain.zip`;
}

describe.each([
  ['a period of Go Fabric', periodOfGoFabric],
  ["a transaction with records of FTL's own nodes", transactionOfOwnNodes],
])('the export of %s, signed again', (_name, make) => {
  let files: ReadonlyMap<string, Buffer>;
  let trust: Trust;
  let honest: Verification;

  beforeAll(async () => {
    files = await EvidenceFiles.read(await make());
    trust = { certificates: [], blocks: [BlockView.fromBytes(files.get(blockPath('mychannel', 0)) as Buffer)] };
    honest = await new EvidenceFiles(files).verified(folder.path, trust);
  });

  it('verifies an unchanged export as correct', () => {
    expect(honest.result).toBe('correct');
  });

  /** `refused`, `lowered` if a proof is gone, or `same`. No change may prove anything about another signer. */
  async function outcomeOf(evidence: EvidenceFiles): Promise<'refused' | 'lowered' | 'same'> {
    const verification = await evidence.verified(folder.path, trust).catch((error: unknown) => {
      if (error instanceof EvidenceError) {
        return null;
      }
      throw error;
    });
    if (verification === null || verification.result === 'wrong') {
      return 'refused';
    }
    expect(claimsOf(honest)).toEqual(expect.arrayContaining(claimsOf(verification)));
    const proofs = proofsOf(verification);
    const keepsAll = proofsOf(honest).every((one) => proofs.includes(one));
    expect(keepsAll && proofs.length > proofsOf(honest).length, 'proves more').toBe(false);
    return keepsAll && verification.result === 'correct' ? 'same' : 'lowered';
  }

  it('refuses the export or proves less after a change to any manifest or trace field that is not marked as only stated', async () => {
    const original = documentOf(new EvidenceFiles(files));
    const fields = Map.groupBy(leavesOf(original, []), fieldOf);
    const names = [...fields.keys()].filter((one) => !SIGNED_AGAIN.test(one));
    const check = async (name: string, which: number, how: number): Promise<void> => {
      const paths = fields.get(name) as Path[];
      const path = paths[which % paths.length] as Path;
      const replacements = replacementsOf(
        valueAt(original, path),
        paths.map((one) => valueAt(original, one)),
      );
      const evidence = new EvidenceFiles(files);
      const document = documentOf(evidence);
      const value = replacements[how % replacements.length];
      Object.assign(valueAt(document, path.slice(0, -1)) as object, { [path.at(-1) as string]: value });
      evidence.editLines(TRACES, () => document.trace.map((one) => JSON.stringify(one)));
      // Without its channel, the subject is wider, and the verifier says that it cannot show other channels.
      const isStated = STATED.test(name) || (name === 'manifest.subject.channel' && value === undefined);
      const outcome = await outcomeOf(evidence);
      expect(outcome !== 'same' || isStated, `${path.join('.')} = ${JSON.stringify(value)}`).toBe(true);
    };
    // Test every field that a proof covers. The many fields that are only stated are sampled.
    for (const name of names.filter((one) => !STATED.test(one))) {
      await fc.assert(
        fc.asyncProperty(fc.nat(), fc.nat(), (which, how) => check(name, which + name.length, how + name.length)),
        { numRuns: RUNS_PER_FIELD },
      );
    }
    const stated = fc.constantFrom(...names.filter((one) => STATED.test(one)));
    await fc.assert(fc.asyncProperty(stated, fc.nat(), fc.nat(), check), { numRuns: 5 * RUNS_PER_FIELD });
  });

  it('refuses the export or proves less after a change to any byte that a signature or hash of the network covers', async () => {
    const { parts } = new EvidenceFiles(files).manifest;
    const paths = parts.filter(({ kind }) => ['block', 'headers', 'records', 'certificate'].includes(kind));
    const change = fc.tuple(fc.constantFrom(...paths), fc.noBias(fc.nat()), fc.integer({ min: 1, max: 255 }));
    const property = fc.asyncProperty(change, async ([{ path, kind }, offset, mask]) => {
      const evidence = new EvidenceFiles(files);
      const before = files.get(path) as Buffer;
      const after = Buffer.from(before);
      after.writeUInt8(after.readUInt8(offset % after.length) ^ mask, offset % after.length);
      evidence.files.set(path, after);
      // Only metadata that nobody signs may change unnoticed, such as a validation code of another transaction.
      const isUnsigned = (): boolean => kind === 'block' && signedPartOf(before) === signedPartOf(after);
      expect((await outcomeOf(evidence)) !== 'same' || isUnsigned(), `${path} at ${offset % after.length}`).toBe(true);
    });
    await fc.assert(property, { numRuns: 20 * RUNS_PER_FIELD });
  });
});
