import { chmodSync, cpSync, readFileSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { freePort } from '../chaincode/freePort.ts';
import { runFtl } from '../kit/processes/ftlProcess.ts';
import { JAVA_TOOL_OPTIONS } from '../kit/processes/javaChaincode.ts';
import { needs, requireProgram } from '../kit/setup/needs.ts';
import { temporaryFolder } from '../kit/temporaryFolder.ts';
import { GoTools } from './goTools.ts';
import { makeGradleHome } from './gradleHome.ts';
import { CHANGES } from './replayChanges.ts';
import { type Committed, serve } from './replayNetwork.ts';
import { buildSamples, type SampleName, type Samples, writeSampleLedger } from './replaySamples.ts';

interface Line {
  readonly txId: string;
  readonly result: string;
  readonly differences?: readonly { readonly field?: string }[];
}

const [tools] = await GoTools.all();

/** Whether the blocks lack something that the call used. */
function isUnknown({ chaincode, args: [name, id] }: Committed): boolean {
  if (chaincode === 'events') {
    return id === 'secret' || (id === 'Org1' && (name === 'ReadAsset' || name === 'DeleteAsset'));
  }
  return chaincode === 'private';
}

const unchanged = (call: Committed): string => (isUnknown(call) ? 'skipped' : 'same');
const statusOf = (results: readonly string[]): number =>
  results.includes('differs') ? 1 : results.includes('same') ? 0 : 3;

describe("ftl replay on a ledger that Go peers wrote with fabric-samples' chaincodes", {
  ...needs('FABRIC_SAMPLES'),
  timeout: 600_000,
}, () => {
  const stack = new AsyncDisposableStack();
  let samples: Samples;
  let committed: readonly Committed[];
  let ledger: string;
  let environment: Record<string, string>;

  beforeAll(async () => {
    const work = stack.use(temporaryFolder()).path;
    // Under root, chaincode is built by another user, who has to reach Gradle's home.
    chmodSync(work, 0o755);
    ledger = join(work, 'ledger');
    samples = await buildSamples(work);
    committed = await writeSampleLedger(tools as GoTools, samples, ledger);
    const PATH = [dirname(requireProgram('gradle')), process.env['PATH']].join(delimiter);
    environment = { PATH, JAVA_TOOL_OPTIONS, GRADLE_USER_HOME: join(work, 'gradle') };
    await makeGradleHome(join(work, 'gradle'), samples.sbe.folder);
  }, 900_000);
  afterAll(() => stack.disposeAsync());

  async function address(name: SampleName, running: AsyncDisposableStack): Promise<string> {
    const port = await freePort();
    const service = samples[name];
    // A service does not learn the endorser's MSP ID from the replay.
    const own = { ...service.environment, CORE_PEER_LOCALMSPID: 'Org1MSP' };
    await serve({ ...service, environment: own }, port, `${name}:any`, running);
    return `127.0.0.1:${port}`;
  }

  const callsOf = (name: SampleName) => committed.filter(({ chaincode }) => chaincode === name);

  async function replay(name: SampleName, ...flags: readonly string[]) {
    const { status, stdout, stderr } = await runFtl(['replay', name, '--blocks', ledger, ...flags, '--json'], {
      environment,
    });
    expect(stdout, stderr).not.toBe('');
    const lines = stdout
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line) as Line);
    expect(lines).toHaveLength(callsOf(name).length);
    const resultOf = (call: Committed) => lines.find(({ txId }) => txId === call.txId)?.result;
    return { status, results: callsOf(name).map((call) => `${call.args.join(' ')}: ${resultOf(call)}`), lines };
  }

  const expected = (name: SampleName, resultOf: (call: Committed) => string) => ({
    status: statusOf(callsOf(name).map(resultOf)),
    results: callsOf(name).map((call) => `${call.args.join(' ')}: ${resultOf(call)}`),
  });

  it.each(['queries', 'events'] as const)('finds no difference in %s with --path', async (name) => {
    expect(await replay(name, '--path', samples[name].folder)).toMatchObject(expected(name, unchanged));
  });

  // Their builds are slow, so only the changed Go and Java chaincodes run with --path.
  it.each(['queries', 'utxo', 'private', 'sbe'] as const)('finds no difference in %s with --address', async (name) => {
    await using running = new AsyncDisposableStack();
    expect(await replay(name, '--address', await address(name, running))).toMatchObject(expected(name, unchanged));
  });

  it('replays calls to other chaincodes in Node, Go and Java, and skips the calls if those chaincodes are not provided', async () => {
    await using running = new AsyncDisposableStack();
    const own = ['--path', samples.caller.folder];
    const others = [
      `queries=${samples.queries.folder}`,
      `utxo=${await address('utxo', running)}`,
      `sbe=${await address('sbe', running)}`,
    ].flatMap((other) => ['--with', other]);
    expect(await replay('caller', ...own, ...others)).toMatchObject(expected('caller', unchanged));
    expect(await replay('caller', ...own)).toMatchObject(expected('caller', () => 'skipped'));
  });

  it.each(CHANGES)(
    'finds $title in exactly the calls that it affects',
    async ({ name, file, from, to, concerns, field }) => {
      using copy = temporaryFolder();
      cpSync(samples[name].folder, copy.path, { recursive: true });
      const source = readFileSync(join(copy.path, file), 'utf8');
      expect(source).toContain(from);
      writeFileSync(join(copy.path, file), source.replace(from, to));
      const replayed = await replay(name, '--path', copy.path);
      expect(replayed).toMatchObject(expected(name, (call) => (concerns(call.args) ? 'differs' : unchanged(call))));
      const differing = replayed.lines.filter(({ result }) => result === 'differs');
      expect(differing).not.toEqual([]);
      for (const { differences } of field === undefined ? [] : differing) {
        expect(differences).toContainEqual(expect.objectContaining({ field }));
      }
    },
  );
});
