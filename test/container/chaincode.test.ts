import { hash } from 'node:crypto';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Registry } from 'prom-client';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { ContainerSettings } from '#node/settings/containerSettings.ts';
import { NO_LOG } from '#node/chaincode/chaincodeLog.ts';
import { chaincodeMetrics, NO_CHAINCODE_METRICS } from '#node/chaincode/chaincodeMetrics.ts';
import { openContainers } from '#node/chaincode/launch/container/openContainers.ts';
import { NO_TRACER } from '#node/tracing/tracer.ts';
import { findCause } from '#diagnosis/causes/findCause.ts';
import { type BedOptions, ChaincodeBed, CONTRACT } from '../chaincode/chaincodeBed.ts';
import { containerSettingsOf } from '../chaincode/containerSettings.ts';
import { type ChaincodeEngine, startChaincodeEngine } from '../kit/container/chaincodeEngine.ts';
import { needs } from '../kit/setup/needs.ts';

const BUILDER = fileURLToPath(new URL('../chaincode/builder', import.meta.url));
/** A very long timeout, because the suite may get hardly any CPU time. */
const LONG_MS = 1_800_000;
const PATIENT = {
  executeTimeoutMs: LONG_MS,
  installTimeoutMs: LONG_MS,
  startupTimeoutMs: LONG_MS,
  exitWaitMs: LONG_MS,
};

let engine: ChaincodeEngine;

const settingsWith = (keys: Readonly<Record<string, string>> = {}): ContainerSettings =>
  containerSettingsOf({ ...engine.settings, 'peer.id': 'Peer0', ...keys }) as ContainerSettings;

function startBed(keys: Readonly<Record<string, string>> = {}, options: BedOptions = {}): Promise<ChaincodeBed> {
  const containers = { settings: settingsWith(keys), removeMs: LONG_MS };
  return ChaincodeBed.start({ ...options, runtime: { ...PATIENT, ...options.runtime }, containers });
}

function install(bed: ChaincodeBed, type: string, files: Readonly<Record<string, string>>): Promise<string> {
  const path = join(bed.folder, type);
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(path, name)), { recursive: true });
    writeFileSync(join(path, name), text);
  }
  return bed.install({ label: type, type, path });
}

const failureOf = async (bed: ChaincodeBed): Promise<string> => (await bed.invoke('get', ['a'])).message;

describe('chaincode in containers', { ...needs('containers'), timeout: LONG_MS }, () => {
  beforeAll(async () => {
    engine = await startChaincodeEngine();
  }, LONG_MS);
  afterAll(() => engine?.[Symbol.asyncDispose](), LONG_MS);

  it('builds Node chaincode once, runs it over TLS within its limits, reports its crash, and removes it when the peer stops', async () => {
    const metrics = new Registry();
    const recorded: unknown[] = [];
    const tracer = {
      ...NO_TRACER,
      endorseResponse: ({ error }: { readonly error?: string }) => void recorded.push(error),
    };
    await using bed = await startBed(
      { 'vm.docker.hostConfig.Memory': '1 GB', 'vm.docker.hostConfig.ExtraHosts': 'bank.test:127.0.0.9' },
      { metrics: chaincodeMetrics(metrics), tracer },
    );
    const packageId = await bed.install({ label: 'every_1', type: 'node', path: CONTRACT });
    await bed.runtime.builder.build(packageId);
    expect(await engine.containers()).toEqual([]);
    await bed.submit('put', ['key', 'value']);

    const name = `dev-Peer0-${packageId.replace(':', '-')}`;
    const [found] = JSON.parse(await engine.podman.run('inspect', name)) as unknown[];
    expect(found).toMatchObject({
      ImageName: expect.stringContaining(`${name.toLowerCase()}-${hash('sha256', name)}`),
      HostConfig: { Memory: 2 ** 30, NetworkMode: 'host', ExtraHosts: ['bank.test:127.0.0.9'] },
      Config: {
        Labels: { 'org.hyperledger.fabric.chaincode.type': 'NODE' },
        Env: expect.arrayContaining([
          'CORE_CHAINCODE_LOGGING_SHIM=warning',
          'CORE_PEER_LOCALMSPID=Org1MSP',
          'CORE_PEER_TLS_ENABLED=true',
          'CORE_TLS_CLIENT_KEY_PATH=/etc/hyperledger/fabric/client.key',
        ]),
      },
    });
    const output = 'Successfully established communication with peer';
    expect(bed.lines.join('\n')).not.toContain(output);

    const { message } = await bed.invoke('crash', []);
    expect(message).toMatch(/chaincode stream terminated: container exited with 3$/);
    expect(recorded.at(-1)).toContain(`${message}:\n`);
    expect(recorded.at(-1)).toContain(output);
    expect(findCause(String(recorded.at(-1)))).toMatchObject({ id: 'chaincode_stream_ended', values: { status: '3' } });
    expect(bed.lines.find((line) => line.startsWith('chaincode exited unexpectedly'))).toContain(output);

    expect(await bed.invoke('get', ['key'])).toMatchObject({ message: '', payload: 'value' });
    expect(await metrics.metrics()).toContain(
      `dockercontroller_chaincode_container_build_duration_count{chaincode="${packageId}",success="true"} 1\n`,
    );
    await bed.runtime.stop();
    expect(await engine.containers()).toEqual([]);
  });

  it('calls the scripts of the Java image, and reports an exit before registration with the last output', async () => {
    await using bed = await startBed({ 'vm.docker.attachStdout': 'true' });
    const packageId = await install(bed, 'java', { 'notes.jar': '' });
    // Create a container like the one that a Go peer leaves behind.
    const name = `--name=dev-Peer0-${packageId.replace(':', '-')}`;
    await engine.podman.run('create', name, '--network=none', settingsWith().images.java, 'sh');
    const output = `java /root/chaincode-java/chaincode/notes.jar --peerAddress ${bed.address}`;
    const message = await failureOf(bed);
    expect(message).toContain(`chaincode registration failed: container exited with 0:\n${output}`);
    expect(findCause(message)?.id).toBe('chaincode_container_exited');
    expect(bed.lines).toContainEqual(expect.stringMatching(`^${output} `));
    expect(await engine.containers()).toEqual([]);
  });

  it('runs go build in the builder image with the import path as one argument, and starts the resulting binary', async () => {
    await using bed = await startBed();
    await install(bed, 'golang', { 'go.mod': 'module example.com/notes\n', 'vendor/modules.txt': '' });
    expect(await failureOf(bed)).toContain(
      `go build -mod=vendor -ldflags -linkmode external -extldflags '-static' -o /chaincode/output/chaincode -- example.com/notes in /chaincode/input/src; -peer.address=${bed.address}`,
    );
  });

  it('reports a failed build with its output, and leaves no container', async () => {
    await using bed = await startBed();
    await install(bed, 'java', { 'README.md': '' });
    const message = await failureOf(bed);
    expect(message).toMatch(/Error returned from build: 1\. Correct the chaincode.*\nnothing to build$/);
    expect(findCause(message)?.id).toBe('build_failed');
    expect(await engine.containers()).toEqual([]);
  });

  it("pulls a missing image, and names the image's configuration key if the pull fails", async () => {
    await using bed = await startBed({ 'chaincode.java.runtime': `${engine.registry}/absent:1` });
    await install(bed, 'java', { 'absent.jar': '' });
    const message = await failureOf(bed);
    expect(message).toMatch(/Failed to pull \S+absent:1: .*manifest unknown.* correct chaincode\.java\.runtime$/s);
    expect(findCause(message)?.id).toBe('docker_image_missing');
  });

  it('pulls an image that is already present only with chaincode.pull', async () => {
    const manifest = '/v2/hyperledger/env/manifests/3.1';
    expect(engine.pulls).not.toContain(manifest);
    await using bed = await startBed({ 'chaincode.pull': 'true' });
    await install(bed, 'java', { 'pulled.jar': '' });
    expect(await failureOf(bed)).toMatch(/docker build failed: .*manifest unknown/s);
    expect(engine.pulls).toContain(manifest);
  });

  it('tries external builders first', async () => {
    await using bed = await startBed({}, { runtime: { externalBuilders: [{ name: 'test', path: BUILDER }] } });
    await install(bed, 'test-failing', { fail: '' });
    expect(await failureOf(bed)).toContain("external builder 'test' failed: exit status 7 of bin/build");
  });

  it("keeps a Go peer's running container of the same name, and starts Node with --disable-sigusr1", async () => {
    await using bed = await startBed();
    const scripts = { start: 'echo "options: $NODE_OPTIONS"' };
    const packageId = await install(bed, 'node', { 'package.json': JSON.stringify({ scripts }) });
    const name = `dev-Peer0-${packageId.replace(':', '-')}`;
    const idle = [settingsWith().images.node, 'node', '--eval', 'setInterval(() => {}, 1000)'];
    await engine.podman.run('run', '--detach', `--name=${name}`, '--network=host', ...idle);
    const message = await failureOf(bed);
    const left = await engine.containers();
    await engine.podman.attempt('rm', '--force', '--time=0', name);
    expect(left).toContain(name);
    expect(message).toMatch(/options: .*--disable-sigusr1/);
  });

  it("runs a chaincode container beside another peer's container of the same name, and reports its exit after an engine restart", async () => {
    const source = { label: 'every_1', type: 'node', path: CONTRACT };
    await using first = await startBed();
    await using second = await startBed();
    for (const bed of [first, second]) {
      await bed.install(source);
      expect(await failureOf(bed)).toBe('');
    }
    expect(await engine.containers()).toHaveLength(2);
    expect(second.lines).toContainEqual(expect.stringMatching(/^another peer has .* peer\.networkId/));

    await engine.restart();
    expect((await first.invoke('crash', [])).message).toMatch(/container exited with 3$/);
    await second.runtime.stopUnreferenced(async () => false);
    await expect.poll(() => engine.containers(), { timeout: LONG_MS, interval: 500 }).toEqual([]);
  });

  it('removes its leftover containers at start-up after a kill, and keeps those of other peers', async () => {
    const start = { scripts: { start: 'exec node --eval "setInterval(() => {}, 1000)" --' } };
    await using bed = await startBed();
    await install(bed, 'node', { 'package.json': JSON.stringify(start) });
    const answer = failureOf(bed);
    await expect.poll(() => bed.lines.join(), { timeout: LONG_MS }).toContain('chaincode started');
    const restart = async (buildsFolder: string): Promise<void> => {
      const options = { buildsFolder, mspId: 'Org1MSP', environment: {}, removeMs: LONG_MS };
      await (
        await openContainers(settingsWith(), options, { log: NO_LOG, metrics: NO_CHAINCODE_METRICS })
      ).removeLeftovers();
    };
    await restart(join(bed.folder, 'other'));
    expect(await engine.containers()).toHaveLength(1);
    await restart(join(bed.folder, 'builds'));
    expect(await answer).toContain('container exited with');
    expect(await engine.containers()).toEqual([]);
  });
});
