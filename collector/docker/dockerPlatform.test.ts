import { once } from 'node:events';
import { chmodSync, writeFileSync } from 'node:fs';
import { createServer, type RequestListener } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import util from 'node:util';
import { expect, it, onTestFinished, vi } from 'vitest';
import { tlsMaterial } from '../../test/kit/organization/tlsMaterial.ts';
import { needs } from '../../test/kit/setup/needs.ts';
import { temporaryFolder } from '../../test/kit/temporaryFolder.ts';
import { unprivileged } from '../../test/kit/unprivileged.ts';
import type { Container } from '../containers/platform.ts';
import { openDocker } from './dockerPlatform.ts';

async function watch(environment: NodeJS.ProcessEnv) {
  const platform = await openDocker(environment);
  return Array.fromAsync(platform.watch(new AbortController().signal)).finally(() => void platform.close());
}

const event = (Action: string, second: number, exitCode?: string, signal?: string) =>
  `${JSON.stringify({ Action, timeNano: second * 1e9, Actor: { ID: 'a', Attributes: { exitCode, signal } } })}\n`;

/** An engine whose container is already in its third run when the events of the first run arrive. */
const lateEngine: RequestListener = ({ url = '' }, response) => {
  const State = { Status: 'running', StartedAt: new Date(6000).toISOString() };
  const events = [
    event('start', 1),
    event('kill', 2, undefined, '9'),
    event('die', 2, '137'),
    event('oom', 2),
    event('start', 3),
    event('kill', 3.5, undefined, '15'),
    event('kill', 4, undefined, '9'),
    event('die', 4, '137'),
    event('start', 7),
  ];
  const answers: Record<string, string> = {
    '/events': events.join(''),
    '/containers/json': '[]',
    '/containers/a/json': JSON.stringify({ Id: 'a', Name: '/peer', State, Config: {}, HostConfig: {} }),
  };
  response.end(answers[url.split('?')[0]!]);
};

it('reads the stop requests and exits that an inspection misses from the event stream, over mutual TLS', async () => {
  using folder = temporaryFolder();
  const { ca, server: own, client } = tlsMaterial();
  await using server = createTlsServer({ ...own, ca, requestCert: true }, lateEngine);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const environment = {
    DOCKER_HOST: `tcp://127.0.0.1:${(server.address() as AddressInfo).port}`,
    DOCKER_TLS_VERIFY: '1',
    DOCKER_CERT_PATH: folder.path,
  };
  await expect(watch(environment)).rejects.toThrow('Check ca.pem');
  for (const [name, pem] of Object.entries({ ca, ...client })) {
    writeFileSync(join(folder.path, `${name}.pem`), pem);
  }
  expect((await watch(environment)).flat().map(({ run }) => run)).toEqual([
    { startedAt: 1000, exit: null },
    { startedAt: 1000, exit: { at: 2000, code: 137, reason: 'out_of_memory' } },
    { startedAt: 3000, exit: null },
    { startedAt: 3000, stopRequestedAt: 3500, exit: null },
    { startedAt: 3000, stopRequestedAt: 3500, exit: { at: 4000, code: 137, reason: 'exited' } },
    { startedAt: 6000, exit: null },
  ]);
});

it('gives the remedy for a missing socket, a refusing proxy and a lack of permission', needs('posix'), async () => {
  using folder = temporaryFolder();
  const socket = join(folder.path, 'api.sock');
  const environment = { DOCKER_HOST: `unix://${socket}` };
  await expect(watch(environment)).rejects.toThrow('(no such socket). Start Docker');
  await using server = createServer((_, response) => void response.writeHead(403).end());
  await once(server.listen(socket), 'listening');
  await expect(watch(environment)).rejects.toThrow('Allow GET and HEAD');
  chmodSync(socket, 0);
  using _ = unprivileged();
  await expect(watch(environment)).rejects.toThrow('Add the user to the group');
});

it.each([
  ['an old engine', '1.40', /^\/v1\.40\//, '/v1.40'],
  ['an engine that is newer than FTL', '1.100', /^\/v1\.(56|100)\//, '/v1.56'],
  ["an engine whose minimum is above FTL's version", '1.70', /^\/v1\.70\//, '/v1.70'],
  ['a proxy that allows only paths without a version', '1.41', /^\/[a-u]/, ''],
  ['a proxy that hides the version', '', /^\/[a-u]/, ''],
])('agrees on an API version with %s', async (_, version, accepted, prefix) => {
  const paths: string[] = [];
  await using server = createServer(({ url = '' }, response) => {
    paths.push(url.split('?')[0]!);
    response.writeHead(url.startsWith('/_ping') || accepted.test(url) ? 200 : 400, { 'Api-Version': version });
    response.end('[]');
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  expect(await watch({ DOCKER_HOST: `tcp://127.0.0.1:${(server.address() as AddressInfo).port}` })).toEqual([[]]);
  expect(paths.filter((path) => !path.endsWith('/_ping'))).toEqual([`${prefix}/events`, `${prefix}/containers/json`]);
});

it('batches lines that the engine sends one by one', async () => {
  await using server = createServer((_, response) => {
    response.socket!.cork();
    for (let line = 0; line < 100; line++) {
      response.write(Buffer.concat([Buffer.of(1, 0, 0, 0, 0, 0, 0, 23), Buffer.from('2026-03-01T10:00:00Z a\n')]));
    }
    response.end();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const platform = await openDocker({ DOCKER_HOST: `tcp://127.0.0.1:${(server.address() as AddressInfo).port}` });
  const batches = await Array.fromAsync(
    platform.logs({ id: 'a' } as Container, { since: null, signal: new AbortController().signal }),
  );
  await platform.close();
  expect(batches.flat()).toHaveLength(100);
  expect(batches.length).toBeLessThan(10);
});

const timeOf = (second: number) => `2026-03-01T10:00:0${second}.000000000Z`;

/** Follows a log whose lines have these seconds as time and text. */
async function follow(engine: string, seconds: readonly number[], since: string | null): Promise<number[]> {
  const frames = seconds.map((second) => `\u0001\0\0\0\0\0\0\u0021${timeOf(second)} ${second}\n`);
  await using server = createServer((_, response) => void response.setHeader('Server', engine).end(frames.join('')));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const platform = await openDocker({ DOCKER_HOST: `tcp://127.0.0.1:${(server.address() as AddressInfo).port}` });
  const container = { id: 'a', run: { exit: null } } as Container;
  const batches = await Array.fromAsync(platform.logs(container, { since, signal: new AbortController().signal }));
  await platform.close();
  return batches.flat().map(({ text }) => Number(text));
}

it('ends a log request when Docker repeats lines after a rotation', async () => {
  expect(await follow('Docker/20.10', [1, 2, 3, 2, 3, 9], null)).toEqual([1, 2, 3]);
});

it.each([
  ['a clock that was set back', 'Docker/20.10', [3, 1, 2], null],
  ['equal times at which the last request ended', 'Docker/20.10', [1, 1, 2], timeOf(1)],
  ["Podman's equal times", 'Libpod/4.3', [1, 1, 2], null],
])('follows a log past %s', async (_, engine, seconds, since) => {
  expect(await follow(engine, seconds, since)).toEqual(seconds);
});

it.each([
  ['ends a request where Docker may have skipped rotated files', { 'max-size': '1m' }, ['a']],
  ['follows a log that is never rotated past a late pause', {}, ['a', 'b']],
])('%s', async (_, Config, expected) => {
  vi.useFakeTimers({ toFake: ['Date'], now: new Date(timeOf(2)) });
  onTestFinished(() => void vi.useRealTimers());
  const HostConfig = { LogConfig: { Type: 'json-file', Config } };
  const State = { Status: 'running', StartedAt: timeOf(0) };
  const answers: Record<string, string> = {
    '/containers/json': '[{"Id":"a"}]',
    '/containers/a/json': JSON.stringify({ Id: 'a', Name: '/peer', State, Config: {}, HostConfig }),
    '/containers/a/logs': [`${timeOf(3)} a`, `${timeOf(5)} b`]
      .map((line) => `\u0001\0\0\0\0\0\0\u0021${line}\n`)
      .join(''),
  };
  await using server = createServer(({ url = '' }, response) => {
    // Both lines arrive after the second was written.
    vi.setSystemTime(new Date(timeOf(url.includes('/logs') ? 9 : 2)));
    response.sendDate = false;
    response.setHeader('Server', 'Docker/29.0').end(answers[url.split('?')[0]!]);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const platform = await openDocker({ DOCKER_HOST: `tcp://127.0.0.1:${(server.address() as AddressInfo).port}` });
  const { signal } = new AbortController();
  const [container] = (await Array.fromAsync(platform.watch(signal))).flat();
  const batches = await Array.fromAsync(platform.logs(container!, { since: null, signal }));
  await platform.close();
  expect(batches.flat().map(({ text }) => text)).toEqual(expected);
});

it('keeps the open sockets out of the text that dockerode formats for each request', async () => {
  using inspect = vi.spyOn(util, 'inspect');
  await follow('Docker/20.10', [], null);
  const formatted = inspect.mock.results.map(({ value }) => String(value)).join('');
  expect(formatted).toContain('/containers/a/logs');
  expect(formatted).not.toContain('sockets');
});
