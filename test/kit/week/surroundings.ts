import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { recordedBody } from '../monitoring/operationsBodies.ts';
import { P01 } from '../trace/exampleNetwork.ts';

/** Serves a peer's operations service and receivers of alerts and heartbeats. It only counts requests, because it shares the measured heap. */
export async function startSurroundings(folder: string) {
  const counts = { scrapes: 0, alerts: 0 };
  let heartbeats = 0;
  const metrics = recordedBody('peer');
  const server = createServer((request, response) => {
    const isScrape = request.url === '/metrics';
    counts.scrapes += Number(isScrape);
    const isHeartbeat = request.url === '/heartbeat';
    heartbeats += Number(isHeartbeat);
    counts.alerts += Number(request.method === 'POST' && !isHeartbeat);
    request.resume().on('end', () => response.end(isScrape ? metrics : '{"status":"OK"}'));
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const address = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  const file = join(folder, 'operations.json');
  writeFileSync(
    file,
    JSON.stringify([{ targets: [address], labels: { node: P01.name, msp: P01.msp, kind: P01.kind } }]),
  );
  return {
    counts,
    heartbeats: () => heartbeats,
    options: { operations: [file], alertPush: [`http://${address}`], alertHeartbeat: `http://${address}/heartbeat` },
    [Symbol.dispose]: () => server.close().closeAllConnections(),
  };
}
