import { once } from 'node:events';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { onTestFinished } from 'vitest';

const STARTED_AT = '2026-01-01T00:00:00Z';
const IMAGE = 'hyperledger/fabric-peer:3.1';
const VARIABLES = Object.entries({ CORE_PEER_ID: 'peer0.org1.example.com', CORE_PEER_LOCALMSPID: 'Org1MSP' });

const INSPECTION = {
  Id: 'peer0',
  Name: '/peer0',
  Path: 'peer',
  Args: ['node', 'start'],
  RestartCount: 0,
  State: { Status: 'running', StartedAt: STARTED_AT },
  // The log of a container with a terminal has no frames, like that of a pod.
  Config: { Image: IMAGE, Tty: true, Env: VARIABLES.map((pair) => pair.join('=')) },
  HostConfig: { Memory: 0, NetworkMode: 'none' },
  NetworkSettings: {},
};
const POD = {
  metadata: { name: 'peer0', uid: 'peer0' },
  spec: { containers: [{ name: 'peer', image: IMAGE, env: VARIABLES.map(([name, value]) => ({ name, value })) }] },
  status: { phase: 'Running', containerStatuses: [{ name: 'peer', state: { running: { startedAt: STARTED_AT } } }] },
};
const ANSWERS: Readonly<Record<string, object>> = {
  '/_ping': {},
  '/containers/json': [{ Id: 'peer0', State: 'running' }],
  '/containers/peer0/json': INSPECTION,
  '/api/v1/namespaces/default/pods': { items: [POD] },
};

export interface StandInContainer {
  readonly port: number;
  /** Appends a line, with its line break, to the container's log. */
  readonly write: (line: string, at?: Date) => void;
}

/** The APIs of Docker and Kubernetes, with one running peer that has no ports and no files. They answer until the test ends. */
export async function standInContainer(): Promise<StandInContainer> {
  const followers = new Set<ServerResponse>();
  let log = '';
  const server = createServer((request, response) => {
    const { pathname, searchParams } = new URL(request.url ?? '', 'http://127.0.0.1');
    if (pathname === '/events' || searchParams.has('watch')) {
      response.flushHeaders();
    } else if (/\/logs?$/.test(pathname) && searchParams.has('follow')) {
      followers.add(response.on('close', () => followers.delete(response)));
      response.write(log);
    } else {
      response.writeHead(pathname in ANSWERS ? 200 : 404).end(JSON.stringify(ANSWERS[pathname] ?? {}));
    }
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  return {
    port: (server.address() as AddressInfo).port,
    write(line, at = new Date()) {
      const stamped = `${at.toISOString().replace('Z', '000000Z')} ${line}`;
      log += stamped;
      followers.forEach((follower) => follower.write(stamped));
    },
  };
}
