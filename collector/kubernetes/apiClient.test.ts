import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import http from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { ApiClient } from './apiClient.ts';

it.each([
  ['pods', /^The API server \S+ is unreachable \(timed out\)/],
  ['pods/log', /^Kubernetes cannot serve pods\/log \(.*timed out/],
])('blames the API server for a missing answer only if no kubelet takes part: %s', async (resource, message) => {
  await using silent = http.createServer(() => {});
  await once(silent.listen(0, '127.0.0.1'), 'listening');
  using folder = temporaryFolder();
  const file = join(folder.path, 'kubeconfig');
  const kubeconfig = {
    'current-context': 'test',
    clusters: [{ name: 'test', cluster: { server: `http://127.0.0.1:${(silent.address() as AddressInfo).port}` } }],
    users: [{ name: 'test', user: {} }],
    contexts: [{ name: 'test', context: { cluster: 'test', user: 'test' } }],
  };
  writeFileSync(file, JSON.stringify(kubeconfig));
  const { get } = http;
  const impatient = vi
    .spyOn(http, 'get')
    .mockImplementation((url, options, answer) => get(url, { ...options, timeout: 50 }, answer));
  onTestFinished(() => impatient.mockRestore());
  const api = new ApiClient({ files: [file] });
  await expect(api.read({ verb: 'get', resource, path: '/pods' })).rejects.toThrow(message);
});
