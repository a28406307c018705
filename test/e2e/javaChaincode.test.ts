import { spawn } from 'node:child_process';
import { chmodSync, cpSync, globSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { ChaincodeBed } from '../chaincode/chaincodeBed.ts';
import { freePort } from '../chaincode/freePort.ts';
import { finished } from '../kit/processes/ftlProcess.ts';
import { JAVA_CHAINCODE, JAVA_TOOL_OPTIONS, makeMavenHome } from '../kit/processes/javaChaincode.ts';
import { requireProgram } from '../kit/setup/needs.ts';

const LONG_MS = 600_000;

let bed: ChaincodeBed;
let built: string;
let jar: string;

beforeAll(async () => {
  const environment: NodeJS.ProcessEnv = { ...process.env, JAVA_TOOL_OPTIONS };
  bed = await ChaincodeBed.start({ runtime: { environment, installTimeoutMs: LONG_MS } });
  const home = join(bed.folder, 'maven');
  await makeMavenHome(home);
  // Make the folder writable for all, because a peer that runs as root builds as another user.
  chmodSync(home, 0o777);
  environment['MAVEN_USER_HOME'] = home;
  built = await bed.install({ label: 'notes', type: 'java', path: JAVA_CHAINCODE });
  await bed.runtime.builder.build(built);
  [jar = ''] = globSync(join(bed.folder, 'builds/*/code/src/target/chaincode.jar'));
}, 2 * LONG_MS);

afterAll(() => bed?.[Symbol.asyncDispose]());

it('launches the Java chaincode that Maven has built, over TLS, and reports its exit', async () => {
  bed.runBy('every', built);
  await bed.submit('put', ['built', 'by Maven ✓']);
  expect(await bed.invoke('get', ['built'])).toMatchObject({ message: '', payload: 'by Maven ✓' });
  expect((await bed.invoke('crash', [])).message).toMatch(/stream terminated: container exited with 3$/);
  expect(bed.lines).toContainEqual(expect.stringMatching(/^chaincode exited unexpectedly.*the notes are on fire/));
});

it('launches a package of ready jars', async () => {
  const path = join(bed.folder, 'installed');
  mkdirSync(join(path, 'lib'), { recursive: true });
  cpSync(jar, join(path, 'lib/notes.jar'));
  await bed.install({ label: 'jars', type: 'java', path });
  await bed.submit('put', ['ready', 'jars']);
  expect(await bed.invoke('get', ['ready'])).toMatchObject({ message: '', payload: 'jars' });
});

it('calls Java chaincode that runs as a service', async () => {
  const address = `127.0.0.1:${await freePort()}`;
  const packageId = await bed.install({ label: 'service', type: 'ccaas', connection: { address } });
  const env = { JAVA_TOOL_OPTIONS, CHAINCODE_SERVER_ADDRESS: address, CORE_CHAINCODE_ID_NAME: packageId };
  const service = spawn(requireProgram('java'), ['-jar', jar], { env });
  const ended = finished(service);
  try {
    await expect.poll(() => bed.runtime.availability(packageId)).toEqual({ error: null });
    await bed.submit('put', ['as', 'a service']);
    expect(await bed.invoke('get', ['as'])).toMatchObject({ message: '', payload: 'a service' });
  } finally {
    service.kill('SIGKILL');
    await ended;
  }
});
