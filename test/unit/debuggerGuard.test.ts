import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { constants } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { afterAll, describe, expect, it, onTestFinished } from 'vitest';
import { createNetwork } from '#localnet/createNetwork.ts';
import { NetworkFolder } from '#localnet/networkFolder.ts';
import { nodeProgram } from '#node/chaincode/launch/nodeProject.ts';
import { needs } from '../kit/setup/needs.ts';
import { temporaryFolder } from '../kit/temporaryFolder.ts';

const folder = temporaryFolder();
afterAll(folder.remove);

const inBin = (name: string): URL => new URL(`../../bin/${name}`, import.meta.url);
const GUARD = `await import('${inBin('debuggerGuard.js').href}');`;
const SIGNAL = `process.kill(process.pid, 'SIGUSR1');`;
const until = (condition: string): string => `while (!(${condition})) await new Promise((go) => setTimeout(go, 5));`;

async function isOpenAfter(script: string, flags: readonly string[] = []): Promise<boolean> {
  const whole = `import { open, url } from 'node:inspector'; process.debugPort = 0; ${script} console.log(!!url());`;
  const { stdout } = await promisify(execFile)(process.execPath, [...flags, '--input-type=module', '-e', whole]);
  return JSON.parse(stdout) as boolean;
}

describe('SIGUSR1', needs('posix'), () => {
  it('leaves no debugger open if SIGUSR1 arrived before the first module loaded', async () => {
    expect(await isOpenAfter(`${SIGNAL} ${until('url()')} ${GUARD}`)).toBe(false);
  });

  it('leaves no debugger open if Node opens it only after the first module has loaded', async () => {
    expect(await isOpenAfter(`${GUARD} open(0); await new Promise(setImmediate);`)).toBe(false);
  });

  it.for(['--inspect', '--inspect-port'])('keeps the debugger of a process started with %s', async (flag) => {
    expect(await isOpenAfter(`${GUARD} ${SIGNAL} ${until('url()')}`, [`${flag}=127.0.0.1:0`])).toBe(true);
  });

  it.for([
    ['peer', ['peer', 'node', 'start']],
    ['orderer', ['orderer', 'start']],
  ] as const)(
    'makes a starting %s log a dump without environment variables, and log each signal as Go does',
    async ([kind, command]) => {
      const network = new NetworkFolder(join(folder.path, kind));
      const organizations = [
        { name: 'Orderer', domain: 'example.com', orderers: [{ port: 0, adminPort: 0, operationsPort: 0 }] },
        { name: 'Org1', peers: [{ port: 0, chaincodePort: 0, operationsPort: 0 }] },
      ];
      const layout = await createNetwork(network.path, JSON.stringify({ organizations, chaincodes: [] }));
      const [node] = layout.organizations.flatMap((one) => one[`${kind}s`].map(({ host }) => host));
      const child = spawn(process.execPath, [fileURLToPath(inBin('ftl.js')), ...command], {
        env: { ...process.env, FABRIC_CFG_PATH: network.node(node!).folder, PASSWORD: 'planted' },
        stdio: ['ignore', 'ignore', 'pipe'],
      });
      const exited = once(child, 'exit');
      onTestFinished(async () => {
        child.kill('SIGKILL');
        await exited;
      });
      const answers: string[] = [];
      for await (const line of createInterface(child.stderr)) {
        if (line.includes('loaded configuration')) {
          child.kill('SIGUSR1');
        } else if (/Debugger|inspector|Received signal|diagnostic dump/.test(line) && answers.push(line) === 3) {
          break;
        }
        if (/Debugger|inspector|diagnostic dump/.test(line)) {
          child.kill('SIGTERM');
        }
      }
      expect(answers).toEqual([
        expect.stringContaining(`Received signal: ${constants.signals.SIGUSR1} (user defined signal 1)`),
        expect.stringContaining('diagnostic dump'),
        expect.stringContaining('Received signal: 15 (terminated)'),
      ]);
      const answer = answers[1]!;
      expect(JSON.parse(answer)).toMatchObject({ dump: { pid: child.pid, memoryBytes: { rss: expect.any(Number) } } });
      expect(answer).not.toContain('planted');
    },
  );

  it('forwards the signal to the process that the launcher has started under another Node', async () => {
    const script = join(folder.path, 'launcher.mjs');
    writeFileSync(
      script,
      `import { runUnder } from '${inBin('underNode.js').href}';
process.debugPort = 0;
if (process.env.FTL_ENDS_WITH_STARTER === undefined) process.exit(await runUnder(process.execPath));
process.on('SIGUSR1', () => process.exit(7)).stdin.resume();
process.kill(process.ppid, 'SIGUSR1');`,
    );
    const child = spawn(process.execPath, [script]);
    onTestFinished(() => void child.stdin.end());
    expect(await Promise.race([once(child, 'exit'), once(child.stderr, 'data').then(String)])).toEqual([7, null]);
  });

  it.for([
    ['directly', 'node main.js'],
    ['through npm', 'true && node main.js'],
  ] as const)('chaincode that starts %s blocks or handles SIGUSR1', async ([name, start]) => {
    const build = join(folder.path, name);
    mkdirSync(join(build, 'code'), { recursive: true });
    writeFileSync(join(build, 'code/package.json'), JSON.stringify({ scripts: { start } }));
    writeFileSync(
      join(build, 'code/main.js'),
      `process.exitCode = process.execArgv.includes('--disable-sigusr1') || process.listenerCount('SIGUSR1') ? 7 : 8;`,
    );
    const program = nodeProgram(build, 'a:1', { environment: process.env, user: null });
    const connection = { address: '127.0.0.1:0', tls: null, mspId: 'Org1MSP' };
    const running =
      program.kind === 'program' ? await program.start(connection, () => {}, new AbortController().signal) : null;
    expect(await running?.exited).toBe(7);
  });
});
