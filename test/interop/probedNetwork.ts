import { readFileSync } from 'node:fs';
import { stripVTControlCharacters } from 'node:util';
import type { Verdict } from '#diagnosis/verdict/verdict.ts';
import { spawnServing } from '../kit/processes/servingFtl.ts';
import { temporaryFolder } from '../kit/temporaryFolder.ts';
import type { FaultNetwork } from '../perf/faults/network.ts';
import { ORDERERS, PEERS } from '../perf/faults/topology.ts';

export const NODES = [...ORDERERS, ...PEERS];

export interface ClientFtl {
  readonly url: string;
  readonly status: () => Promise<Pick<Verdict, 'state' | 'headline' | 'open' | 'ended'> & { checks: unknown[] }>;
}

/** The options that give FTL a connection profile and one client identity of Org1, and no logs. */
export function clientOptions({ context: { folder, connections } }: FaultNetwork): string[] {
  const { msp } = folder.organization(connections.organization('Org1')).user('User1');
  return ['--profile', `${folder.connectionProfile('Org1')}.json`, '--wallet', msp];
}

/** Runs `ftl start` with these options and a new store until the stack is disposed. */
export async function startAsClient(
  network: FaultNetwork,
  args: readonly string[],
  stack: AsyncDisposableStack,
): Promise<ClientFtl> {
  const ftl = spawnServing(['start', ...clientOptions(network), ...args], { cwd: stack.use(temporaryFolder()).path });
  stack.defer(async () => void (await ftl.end()));
  const url = await ftl.url;
  return { url, status: async () => (await fetch(`${url}/api/v1/status`)).json() as ReturnType<ClientFtl['status']> };
}

/** Returns a function that lists the lines that the nodes log from now on, each after its node's name. */
export function watchLogs(network: FaultNetwork): () => string[] {
  const read = (host: string): string => readFileSync(network.logOf(host), 'utf8');
  const starts = NODES.map((host) => read(host).length);
  return () =>
    NODES.flatMap((host, index) => {
      const lines = stripVTControlCharacters(read(host).slice(starts[index])).match(/.+/g) ?? [];
      return lines.map((line) => `${host} ${line}`);
    });
}

export const isWarning = (line: string): boolean => /\b(WARN|ERRO|PANI|FATA)\b/.test(line);
