import { once } from 'node:events';
import { createServer, request as forward } from 'node:http';
import { type AddressInfo, connect } from 'node:net';
import { pipeline } from 'node:stream';
import { onTestFinished } from 'vitest';
import type { ReceiverSettings } from '#base/settings/receivers.ts';
import { openReceivers } from '#server/monitoring/push/receivers/openReceivers.ts';
import type { PushedAlert } from '#server/monitoring/push/receivers/receiver.ts';

export const NOW = Date.parse('2026-11-21T00:01:00Z');

export const FIRING: PushedAlert = {
  labels: { alertname: 'FtlIncident', severity: 'critical', channel: 'trade', node: 'peer0.example.com' },
  annotations: {
    summary: 'peer0.example.com is down',
    summary_zh: 'peer0.example.com 已宕机',
    cost: '2 transactions lost',
    cost_zh: '2 笔交易丢失',
    description: 'It was silent for 4.5 s. Start it.',
    description_zh: '它没有响应。请启动它。',
    remedy: 'Start it.',
    remedy_zh: '请启动它。',
  },
  startsAt: NOW - 60_000,
  endsAt: null,
  link: 'https://ftl.example/incidents/1',
};
export const RESOLVED: PushedAlert = { ...FIRING, endsAt: NOW - 30_000 };

export const receiverOf = (settings: ReceiverSettings) =>
  openReceivers({ urls: [], format: 'webhook', pageUrl: '', receivers: [{ name: 'ops', ...settings }] }, () => NOW)[0]!;

export const sendTo = (settings: ReceiverSettings, alerts = [FIRING]) =>
  receiverOf(settings).send(alerts, new AbortController().signal);

/** An HTTP proxy with a password, which connects only to this machine. It stops with the test. */
export async function startProxy() {
  const targets: string[] = [];
  const credentials = `Basic ${btoa('ann:p@ss')}`;
  const server = createServer((request, response) => {
    const { url = '', method, headers } = request;
    targets.push(`${method} ${headers.host}`);
    if (headers['proxy-authorization'] === credentials) {
      request.pipe(forward(url, { hostname: '127.0.0.1', method, agent: false }, (answer) => answer.pipe(response)));
    } else {
      response.writeHead(407).end();
    }
  });
  server.on('connect', ({ url = '', headers }, client) => {
    targets.push(`CONNECT ${url}`);
    client.on('error', () => {});
    if (headers['proxy-authorization'] === credentials) {
      client.write('HTTP/1.1 200 OK\r\n\r\n');
      pipeline(client, connect(Number(url.split(':')[1]), '127.0.0.1'), client, () => {});
    } else {
      client.end('HTTP/1.1 407 Proxy Authentication Required\r\n\r\n');
    }
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return { url: `http://ann:p%40ss@127.0.0.1:${(server.address() as AddressInfo).port}`, targets };
}
