import { spawn } from 'node:child_process';
import { EventEmitter, once } from 'node:events';
import { expect, it } from 'vitest';
import { connectArguments, isLoopback, isMachineEngine } from '../kit/setup/loopback.ts';
import {
  guardChildren,
  guardConnections,
  guardDatagrams,
  guardListening,
  guardLookUps,
  guardReplacement,
} from '../kit/setup/loopbackGuard.ts';
import { takeRefused } from '../kit/setup/refusedTargets.ts';

/** Addresses are only text here: the `connect` below the guard is a stub, which opens nothing. */
function guarded() {
  const reached: unknown[][] = [];
  const refused: string[] = [];
  const socket: Record<string, (...args: unknown[]) => unknown> = { connect: (...args) => reached.push(args) };
  guardConnections(socket, (target) => refused.push(target));
  return { connect: (...args: unknown[]) => socket['connect']?.(...args), reached, refused };
}

it.each([
  ['127.0.0.1', true],
  ['127.9.9.9', true],
  ['::1', true],
  ['::ffff:127.0.0.1', true],
  ['0.0.0.0', true],
  ['localhost', true],
  ['192.0.2.1', false],
  ['2001:db8::1', false],
  ['peer0.example', false],
  ['localhost.example', false],
])('knows whether %s is this machine', (host, is) => {
  expect(isLoopback(host)).toBe(is);
});

it.each([
  ['/var/run/docker.sock', true],
  ['/run/user/1000/podman/podman.sock', true],
  ['/tmp/test/var/run/docker.sock', false],
])("knows whether %s is the path of the machine's container engine", (path, is) => {
  expect(isMachineEngine(path)).toBe(is);
});

it.each([
  ['port and host', [7051, '192.0.2.1'], { port: 7051, host: '192.0.2.1' }],
  ['a port alone', [7051], { port: 7051 }],
  ['options', [{ port: 1, host: 'a' }], { port: 1, host: 'a' }],
  ['what Node has packed', [[{ port: 1, host: 'a' }, null]], { port: 1, host: 'a' }],
  ['a socket in the file system', ['/run/a.sock'], { path: '/run/a.sock' }],
])('reads the arguments of connect: %s', (_, args, options) => {
  expect(connectArguments(args)[0]).toEqual(options);
});

it('lets connections to this machine pass unchanged', () => {
  const { connect, reached, refused } = guarded();
  connect(7051, '127.0.0.1');
  connect({ path: '/run/a.sock' });
  expect(reached).toEqual([[7051, '127.0.0.1'], [{ path: '/run/a.sock' }]]);
  expect(refused).toEqual([]);
});

it('refuses a connection to another address, names it, and does not pass it on', () => {
  const { connect, reached, refused } = guarded();
  connect(7051, '192.0.2.1');
  expect(refused).toEqual(['192.0.2.1:7051']);
  expect(reached).toMatchObject([[{ host: 'refused' }, undefined]]);
  expect(JSON.stringify(reached)).not.toContain('192.0.2.1');
});

it('treats a fixed port as taken, and passes on free ports and socket files', async () => {
  const reached: unknown[] = [];
  const methods: Record<string, (...args: unknown[]) => unknown> = { listen: (target) => reached.push(target) };
  guardListening(methods);
  const server = new EventEmitter();
  for (const target of [0, 21_000, '/run/a.sock', { port: 7051 }]) {
    methods['listen']?.call(server, target);
  }
  expect(await once(server, 'error')).toMatchObject([{ code: 'EADDRINUSE', port: 7051 }]);
  expect(reached).toEqual([0, 21_000, '/run/a.sock']);
});

it('refuses datagrams to other hosts, and passes on datagrams to this machine', async () => {
  const reached: unknown[][] = [];
  const refused: string[] = [];
  const socket: Record<string, (...args: unknown[]) => unknown> = {
    send: (...args) => reached.push(args),
    connect: (...args) => reached.push(args),
  };
  guardDatagrams(socket, (target) => refused.push(target));
  socket['send']?.('text', 8125, '127.0.0.1');
  const error = await new Promise((resolve) => void socket['send']?.('text', 8125, '192.0.2.1', resolve));
  expect(error).toMatchObject({ code: 'ENETUNREACH' });
  expect(reached).toEqual([['text', 8125, '127.0.0.1']]);
  expect(refused).toEqual(['192.0.2.1']);
});

it('refuses name look-ups, except for localhost and IP addresses', async () => {
  const reached: unknown[] = [];
  const refused: string[] = [];
  const resolver: Record<string, (...args: unknown[]) => unknown> = {
    lookup: (host) => reached.push(host),
    resolveTxt: (host) => reached.push(host),
  };
  guardLookUps(resolver, (target) => refused.push(target));
  resolver['lookup']?.('localhost');
  resolver['lookup']?.('192.0.2.1');
  await expect(resolver['lookup']?.('peer0.example')).rejects.toMatchObject({ code: 'ENETUNREACH' });
  await expect(resolver['resolveTxt']?.('localhost')).rejects.toMatchObject({ code: 'ENETUNREACH' });
  expect(reached).toEqual(['localhost', '192.0.2.1']);
  expect(refused).toEqual(['peer0.example (lookup)', 'localhost (resolveTxt)']);
});

it('passes the guard to child processes, in addition to their own options', () => {
  const started: unknown[] = [];
  const child: Record<string, (...args: unknown[]) => unknown> = { spawn: (options) => started.push(options) };
  guardChildren(child, '--import=guard');
  child['spawn']?.({ file: 'node', envPairs: ['A=b', 'NODE_OPTIONS=--no-warnings'] });
  child['spawn']?.({ file: 'node', envPairs: [] });
  expect(started).toEqual([
    { file: 'node', envPairs: ['A=b', 'NODE_OPTIONS=--no-warnings --import=guard'] },
    { file: 'node', envPairs: ['NODE_OPTIONS=--import=guard'] },
  ]);
});

it('keeps the guard in a program that replaces its process', () => {
  const own: Record<string, (...args: unknown[]) => unknown> = { execve: (...args) => args };
  guardReplacement(own, '--import=guard');
  expect(own['execve']?.('node', [], { A: 'b' })).toEqual(['node', [], { A: 'b', NODE_OPTIONS: '--import=guard' }]);
});

it('reports the targets that a child process was refused', async () => {
  // The stub is loaded before the guard, so that the guard wraps it and no real socket is opened.
  const stub = "import net from 'node:net'; net.Socket.prototype.connect = () => console.log('stub');";
  const child = spawn(
    process.execPath,
    ['-e', "require('node:net').Socket.prototype.connect.call({}, 7051, '192.0.2.1')"],
    {
      env: { NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(stub)}` },
      stdio: ['ignore', 'pipe', 'inherit'],
    },
  );
  let printed = '';
  child.stdout.on('data', (text: Buffer) => (printed += String(text)));
  await once(child, 'close');
  expect(printed).toBe('stub\n');
  expect(takeRefused()).toEqual(['192.0.2.1:7051']);
});
