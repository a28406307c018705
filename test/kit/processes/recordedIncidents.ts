import { globSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { NetworkFolder } from '#localnet/networkFolder.ts';
import type { IncidentJson } from '#server/incidents/describeIncident.ts';
import { runFtl } from './ftlProcess.ts';

/** Imports all records and one node's blocks into a new store, and returns what `ftl incidents` lists, the oldest first. */
export async function recordedIncidents(folder: NetworkFolder, ledgerOf: string): Promise<IncidentJson[]> {
  const stores = join(folder.path, 'store');
  rmSync(stores, { recursive: true, force: true });
  const store = ['--store', `sqlite:${join(stores, 'ftl.db')}`];
  await succeeding([
    'import',
    ...store,
    '--nodes',
    folder.nodes,
    ...globSync(folder.records),
    folder.node(ledgerOf).data,
  ]);
  const lines = (await succeeding(['incidents', ...store, '--json'])).split('\n').filter((line) => line !== '');
  return lines.map((line): IncidentJson => JSON.parse(line)).toSorted((a, b) => a.from.localeCompare(b.from));
}

/** Counts the records of these nodes that contain all the texts. */
export function countRecords(folder: NetworkFolder, hosts: readonly string[], ...texts: readonly string[]): number {
  const lines = hosts.flatMap((host) => readFileSync(folder.node(host).records, 'utf8').split('\n'));
  return lines.filter((line) => texts.every((text) => line.includes(text))).length;
}

async function succeeding(args: readonly string[]): Promise<string> {
  const { status, stdout, stderr } = await runFtl(args);
  if (status !== 0) {
    throw new Error(`ftl ${args[0]} ended with ${status}: ${stderr}`);
  }
  return stdout;
}
