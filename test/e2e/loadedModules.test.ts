import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { bundledRecording } from '#app/bundledRecording.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { vendoredRecording } from '#test/kit/blocks/recordedBlocks.ts';
import { httpReceiver } from '#test/kit/opentelemetry/otlpReceiver.ts';
import { deliveringOrderer } from '#test/kit/orderer/deliveringOrderer.ts';
import { MemoryChain } from '#test/kit/orderer/memoryChain.ts';
import { authority, issue } from '#test/kit/organization/authority.ts';
import { finished, runFtl, type RunOptions, spawnFtl } from '#test/kit/processes/ftlProcess.ts';
import { spawnServing } from '#test/kit/processes/servingFtl.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';

const ROOT = new URL('../../', import.meta.url).href;
const RECORDER = `${ROOT}test/kit/processes/recordModules.ts`;
/** `hsmError.ts` only declares the class of an error. */
const NOT_FOR_TRACING =
  /^(?:node|localnet)\/|^fabric\/hsm\/(?!hsmError\.ts)|node_modules\/(?:@platformatic|@aws-sdk|@noble|@modelcontextprotocol|pkcs11js)\//;

const LOG = join(bundledRecording()!, 'logs/orderer1.log.gz');
const BLOCKS = join(bundledRecording()!, 'blocks');
const blocks = vendoredRecording('v3.1.5').blocks.map(({ bytes }) => bytes);
const { txId } = BlockView.fromBytes(blocks[20]!).envelopes[0]!.channelHeader;
const folder = temporaryFolder();
afterAll(folder.remove);

/** The modules that `ftl` loads in all of its threads, by their paths in the checkout. */
async function modulesLoaded(run: (options: RunOptions) => Promise<unknown>): Promise<string[]> {
  const file = join(folder.path, randomUUID());
  const environment = { NODE_OPTIONS: `--import=${RECORDER}`, TEST_MODULES: file };
  await run({ cwd: folder.path, environment });
  return readFileSync(file, 'utf8').replaceAll(ROOT, '').split('\n');
}

const modulesOfCommand = (...args: string[]): Promise<string[]> =>
  modulesLoaded(async (options) => {
    const { stdout, stderr } = await runFtl(args, options);
    // Some commands report the state of the network by their exit status.
    expect(stdout, stderr).not.toBe('');
    expect(stderr).not.toMatch(/^(?:ftl|error):/m);
  });

const modulesOfServer = (args: readonly string[], chain?: MemoryChain): Promise<string[]> =>
  modulesLoaded(async (options) => {
    const ftl = spawnServing(args, options);
    try {
      const url = await ftl.url;
      await expect.poll(() => chain?.waiting).not.toBe(0);
      for (const path of [`traces/${txId}`, 'incidents', `evidence.zip?txId=${txId}`]) {
        await expect.poll(() => statusOf(`${url}/api/v1/${path}`)).toBe(200);
      }
    } finally {
      await ftl.end();
    }
  });

async function statusOf(url: string): Promise<number> {
  const response = await fetch(url);
  await response.arrayBuffer();
  return response.status;
}

/** The flags for a new store with logs, block files, and an orderer that delivers this chain. */
async function sourcesWith(chain: MemoryChain): Promise<string[]> {
  const orderer = await deliveringOrderer(chain);
  onTestFinished(() => orderer.stop());
  const msp = join(folder.path, randomUUID());
  const { pem, privateKey } = issue(authority('ca.org1'), { name: 'user1', units: ['client'] });
  const parts = { signcerts: pem, keystore: privateKey.export({ format: 'pem', type: 'pkcs8' }) };
  for (const [part, text] of Object.entries(parts)) {
    mkdirSync(join(msp, part), { recursive: true });
    writeFileSync(join(msp, part, 'user1.pem'), text);
  }
  const target = { address: orderer.address, service: 'orderer', mspId: 'Org1MSP', msp, channels: [chain.channelId] };
  writeFileSync(`${msp}.yaml`, JSON.stringify([target]));
  return ['--store', `sqlite:${msp}.db`, '--logs', LOG, '--blocks', BLOCKS, '--deliver', `${msp}.yaml`];
}

const unwanted = (modules: readonly string[]): string[] => modules.filter((path) => NOT_FOR_TRACING.test(path));

it('notices the modules of node/ that ftl peer loads', async () => {
  expect(unwanted(await modulesOfCommand('peer', '--help'))).toContain('node/settings/coreKeys.ts');
});

describe('tracing an outside network loads no module of node/ and no library for Kafka, S3, Idemix, MCP or PKCS#11', () => {
  let ofImport: string[];
  beforeAll(async () => {
    ofImport = await modulesOfCommand('import', LOG, BLOCKS);
  });

  it('ftl import loads no unneeded modules', () => {
    expect(unwanted(ofImport)).toEqual([]);
  });

  it.each([
    ['status'],
    ['incidents'],
    ['trace', txId],
    ['traces'],
    ['key', 'basic', 'item22'],
    ['explain', 'no space left on device'],
  ])('ftl %s loads no unneeded modules', async (...args) => {
    const modules = await modulesOfCommand(...args);
    expect(unwanted(modules)).toEqual([]);
    // The import has stored the incidents.
    expect(modules).not.toContain('diagnosis/incidents/deriveIncidents.ts');
  });

  it('ftl evidence and its verification thread load no unneeded modules', async () => {
    const modules = [
      ...(await modulesOfCommand('evidence', 'export', txId, '--blocks', BLOCKS, '--out', 'evidence.zip')),
      ...(await modulesOfCommand('evidence', 'verify', 'evidence.zip')),
    ];
    expect(modules).toContain('evidence/verify/verifyEvidence.ts');
    expect(unwanted(modules)).toEqual([]);
  });

  it('ftl serve loads no unneeded modules', async () => {
    expect(unwanted(await modulesOfServer(['serve', '--blocks', BLOCKS]))).toEqual([]);
  });

  it('ftl start and its span export thread load no unneeded modules', async () => {
    await using receiver = await httpReceiver();
    const chain = new MemoryChain('mychannel', blocks);
    const modules = await modulesOfServer(
      ['start', ...(await sourcesWith(chain)), '--otlp-export', receiver.url],
      chain,
    );
    expect(modules).toContain('app/opentelemetry/otlpExportWorker.ts');
    expect(unwanted(modules)).toEqual([]);
  });

  it.each(['app/threads/collectorWorker.ts', 'app/threads/summaryWorker.ts', 'app/threads/indexWorker.ts'])(
    'the worker %s, which starts only under load, loads no unneeded modules',
    async (file) => {
      const code = `import("${RECORDER}").then(() => import("${ROOT}${file}")).then(() => process.exit())`;
      const modules = await modulesLoaded(({ environment }) =>
        once(new Worker(code, { eval: true, env: environment, execArgv: [] }), 'exit'),
      );
      expect(modules).toContain('app/threads/thread.ts');
      expect(unwanted(modules)).toEqual([]);
    },
  );

  it('ftl collect loads no unneeded modules', async () => {
    const chain = new MemoryChain('mychannel', blocks);
    const modules = await modulesLoaded(async (options) => {
      const ftl = spawnFtl(['collect', ...(await sourcesWith(chain))], options);
      const ended = finished(ftl);
      try {
        await expect.poll(() => chain.waiting).not.toBe(0);
      } finally {
        ftl.kill();
        await ended;
      }
    });
    expect(unwanted(modules)).toEqual([]);
  });
});
