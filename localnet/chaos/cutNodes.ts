import { randomUUID } from 'node:crypto';
import { readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import type { Layout } from '../layout.ts';
import { NetworkError } from '../networkError.ts';
import type { NetworkFolder } from '../networkFolder.ts';
import { isPaused } from '../processIdentity.ts';
import { runningProcess } from '../processes.ts';
import { appliedFile, type ConnectionCuts, readCuts } from './connectionCuts.ts';

const APPLY_MS = 10_000;
const POLL_MS = 50;

/** A peer or an orderer. */
export interface ConnectedNode {
  readonly name: string;
  readonly port: number;
}

/** Two nodes that cannot connect to each other, by name. */
export type CutPair = readonly [string, string];

export function connectedNodes({ organizations }: Pick<Layout, 'organizations'>): readonly ConnectedNode[] {
  return organizations.flatMap((one) =>
    [...one.orderers, ...one.peers].map(({ host, port }) => ({ name: host, port })),
  );
}

/** Returns all cuts of a network. */
export function cutPairs(folder: NetworkFolder, layout: Pick<Layout, 'organizations'>): readonly CutPair[] {
  const pairs = connectedNodes(layout).flatMap(({ name }) =>
    cutsOf(folder, name).map((other) => [name, other.name].toSorted() as unknown as CutPair),
  );
  return pairs.filter(([a, b], index) => pairs.findIndex((one) => one[0] === a && one[1] === b) === index);
}

/**
 * Cuts or restores all connections between two nodes. Each node refuses its own connections to the other.
 * @throws NetworkError `not_ready` if a node does not apply the change
 */
export async function setCut(
  folder: NetworkFolder,
  [one, other]: readonly [ConnectedNode, ConnectedNode],
  isCut: boolean,
): Promise<void> {
  const changed = [
    [one, other],
    [other, one],
  ] as const;
  await Promise.all(
    changed.map(([node, target]) => {
      const others = cutsOf(folder, node.name).filter(({ name }) => name !== target.name);
      return writeCuts(folder, node.name, isCut ? [...others, target] : others);
    }),
  );
}

/** Makes some nodes refuse their connections to others until `during` has settled. Earlier cuts remain. */
export async function whileCut(
  folder: NetworkFolder,
  nodes: readonly ConnectedNode[],
  targets: readonly ConnectedNode[],
  during: () => Promise<void>,
): Promise<void> {
  const before = nodes.map(({ name }) => ({ name, cuts: cutsOf(folder, name) }));
  try {
    await Promise.all(before.map(({ name, cuts }) => writeCuts(folder, name, [...cuts, ...targets])));
    await during();
  } finally {
    await Promise.all(before.map(({ name, cuts }) => writeCuts(folder, name, cuts)));
  }
}

/** Restores all connections. @throws NetworkError `not_ready` if a node does not apply the change */
export async function healCuts(folder: NetworkFolder, layout: Pick<Layout, 'organizations'>): Promise<void> {
  const cut = connectedNodes(layout).filter(({ name }) => cutsOf(folder, name).length > 0);
  await Promise.all(cut.map(({ name }) => writeCuts(folder, name, [])));
}

/** Removes the files of all cuts, for a network that is not running. */
export function forgetCuts(folder: NetworkFolder, layout: Pick<Layout, 'organizations'>): void {
  for (const { name } of connectedNodes(layout)) {
    const { cuts } = folder.node(name);
    rmSync(cuts, { force: true });
    rmSync(appliedFile(cuts), { force: true });
  }
}

function cutsOf(folder: NetworkFolder, name: string): ConnectionCuts['nodes'] {
  return readCuts(folder.node(name).cuts)?.nodes ?? [];
}

async function writeCuts(folder: NetworkFolder, name: string, nodes: readonly ConnectedNode[]): Promise<void> {
  const { cuts: file, pid: pidFile } = folder.node(name);
  const revision = randomUUID();
  writeFileSync(`${file}.partial`, JSON.stringify({ revision, nodes }));
  renameSync(`${file}.partial`, file);
  const deadline = Date.now() + APPLY_MS;
  while (appliedRevision(file) !== revision) {
    const pid = await runningProcess(pidFile);
    // The node applies the file when it runs again.
    if (pid === null || (await isPaused(pid))) {
      return;
    }
    if (Date.now() > deadline) {
      throw new NetworkError(
        'not_ready',
        `${name} does not change its connections. Run \`ftl network chaos restart ${name}\` if another release of FTL started it`,
      );
    }
    await delay(POLL_MS);
  }
}

function appliedRevision(file: string): string | null {
  try {
    return readFileSync(appliedFile(file), 'utf8');
  } catch {
    return null;
  }
}
