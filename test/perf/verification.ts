/**
 * What verification costs: `node test/perf/verification.ts [--transactions 20000] [--rounds 3] [LEDGER_FILE]`
 *
 * The verifier's thread takes a ledger in the collector's batches, with a file on disk. The default ledger has a creator's and two
 * endorsers' signatures on each transaction. The figures are CPU time for a transaction, and the best of the rounds. The floor is that of
 * `node:crypto` for the same signatures. `history.ts questions --match reliance` measures the dashboard's answer.
 */
import { verify, X509Certificate } from 'node:crypto';
import { globSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { openVerifierInThread } from '#app/threads/verifierThread.ts';
import { getOrMake } from '#base/getOrMake.ts';
import { ledgerBlocks } from '#collector/blocks/ledgerFile.ts';
import type { Delivered } from '#collector/verification/verifierApi.ts';
import { get } from '#test/kit/longLedger/wire.ts';
import { writeLongLedger } from '#test/kit/longLedger/writeLongLedger.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import type { ChannelResults } from '#trace/checkpoints/verificationMarks.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { transactions: { type: 'string', default: '20000' }, rounds: { type: 'string', default: '3' } },
});
const BLOCKS_A_BATCH = 50;

using folder = temporaryFolder();
if (positionals.length === 0) {
  writeLongLedger(folder.path, { transactions: Number(values.transactions), fileBytes: Infinity });
}
const blocks = await Array.fromAsync(
  ledgerBlocks(positionals[0] ?? join(folder.path, 'ledger', 'blockfile_000000')),
  ({ block }) => block,
);
const { channel } = blocks[0]!.envelopes[0]!.channelHeader;
const envelopes = blocks.flatMap((block) => block.envelopes);

const keys = new Map<string, X509Certificate['publicKey']>();
function keyOf(identity: Uint8Array) {
  const pem = get(Buffer.from(identity), [2]).toString();
  return getOrMake(keys, pem, () => new X509Certificate(pem).publicKey);
}

const signatures = envelopes
  .filter(({ channelHeader }) => channelHeader.type === 3)
  .flatMap(({ payloadBytes, signature, signatureHeader, transaction: { action } }) =>
    [{ key: keyOf(signatureHeader.creator), data: payloadBytes, signature }].concat(
      action.endorsements.map((one) => ({
        key: keyOf(one.endorser),
        data: Buffer.concat([action.proposalResponsePayloadBytes, one.endorser]),
        signature: one.signature,
      })),
    ),
  );

async function measured(work: () => Promise<void> | void): Promise<{ all: number; main: number; wall: number }> {
  const [all, main, began] = [process.cpuUsage(), process.threadCpuUsage(), performance.now()];
  await work();
  const each = ({ user, system }: NodeJS.CpuUsage) => (user + system) / 1000 / envelopes.length;
  return {
    all: each(process.cpuUsage(all)),
    main: each(process.threadCpuUsage(main)),
    wall: (performance.now() - began) / envelopes.length,
  };
}

async function verifyLedger(path: string): Promise<void> {
  const verifier = await openVerifierInThread({ path, stored: new Map() }, async () => null);
  let results: ChannelResults | undefined;
  for (let at = 0; at < blocks.length; at += BLOCKS_A_BATCH) {
    const batch = blocks.slice(at, at + BLOCKS_A_BATCH);
    const report = await verifier.take(
      batch.map((block): Delivered => ({ channel, copy: 'own', block, taking: 'collected' })),
    );
    results = report.channels[0]!.results;
  }
  await verifier.close();
  const { runs, faults, doubts } = results!;
  if (runs[0]?.last !== blocks.length - 1 || faults.length + doubts.length + runs[0].doubts.length > 0) {
    throw new Error(`The ledger did not pass: ${JSON.stringify({ runs, faults, doubts })}`);
  }
}

const rounds = await Array.fromAsync({ length: Number(values.rounds) }, async (_, round) => ({
  floor: await measured(() => signatures.forEach(({ key, data, signature }) => verify('sha256', data, key, signature))),
  verifier: await measured(() => verifyLedger(join(folder.path, `verifier-${round}`))),
}));
const best = (figure: (round: (typeof rounds)[number]) => number) => Math.min(...rounds.map(figure));
const [floor, all] = [best((one) => one.floor.all), best((one) => one.verifier.all)];
const bytes = globSync(join(folder.path, 'verifier-0*')).reduce((sum, file) => sum + statSync(file).size, 0);
console.log(`${envelopes.length} transactions in ${blocks.length} blocks, with ${signatures.length} signatures
floor            ${floor.toFixed(3)} ms
verifier         ${all.toFixed(3)} ms, ${(all / floor).toFixed(2)} times the floor
  main thread    ${best((one) => one.verifier.main).toFixed(3)} ms
  elapsed        ${best((one) => one.verifier.wall).toFixed(3)} ms
its file         ${Math.round(bytes / envelopes.length)} bytes`);
