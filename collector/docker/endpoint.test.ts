import { hash } from 'node:crypto';
import { expect, it } from 'vitest';
import { findEndpoint } from './endpoint.ts';

const find = (env: NodeJS.ProcessEnv, files: Record<string, string> = {}, platform: NodeJS.Platform = 'linux') =>
  findEndpoint({
    env,
    home: '/ann',
    platform,
    exists: (path) => path in files,
    read: (path) => files[path.replaceAll('\\', '/')],
  });

const ID = hash('sha256', 'lab');
const CONTEXT = {
  '/ann/.docker/config.json': '{"currentContext":"lab"}',
  [`/ann/.docker/contexts/meta/${ID}/meta.json`]: '{"Endpoints":{"docker":{"Host":"tcp://lab.test"}}}',
  [`/ann/.docker/contexts/tls/${ID}/docker/ca.pem`]: 'roots',
};

it("prefers DOCKER_HOST, then the context, then Docker's socket, then Podman's", () => {
  const [env, podman] = [{ XDG_RUNTIME_DIR: '/user' }, { '/user/podman/podman.sock': '' }];
  expect(find({ DOCKER_HOST: 'unix:///own.sock' }, CONTEXT).socketPath).toBe('/own.sock');
  expect(find({ DOCKER_HOST: '' }, CONTEXT)).toMatchObject({
    host: 'lab.test',
    port: 2376,
    tls: { ca: 'roots', rejectUnauthorized: true },
  });
  expect(find({ DOCKER_CONTEXT: 'default' }, CONTEXT).socketPath).toBe('/var/run/docker.sock');
  expect(find(env, { ...podman, '/var/run/docker.sock': '' }).socketPath).toBe('/var/run/docker.sock');
  expect(find(env, podman).socketPath).toBe('/user/podman/podman.sock');
  expect(find({}, {}, 'win32').socketPath).toBe('//./pipe/docker_engine');
});

it('leaves a password out of the name of an engine', () => {
  expect(find({ DOCKER_HOST: 'tcp://ann:secret@[::1]' })).toEqual({
    name: 'tcp://[::1]:2375',
    host: '::1',
    port: 2375,
  });
});

it('gives the remedy for an unknown context and an unsupported address', () => {
  expect(() => find({ DOCKER_CONTEXT: 'gone' })).toThrow('context gone cannot be read. Choose');
  expect(() => find({ DOCKER_HOST: 'ssh://lab.test' })).toThrow('ssh -L');
});
