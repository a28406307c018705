import { readFileSync, rmSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import { tryOr } from '#base/tryOr.ts';
import type { Layout } from '../layout.ts';
import { NetworkError } from '../networkError.ts';
import type { NetworkFolder } from '../networkFolder.ts';
import { isPaused } from '../processIdentity.ts';
import { runningProcess } from '../processes.ts';
import { appendCuts, appliedFile, readCuts } from './connectionCuts.ts';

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
  await Promise.all([changeCuts(folder, one.name, [other], isCut), changeCuts(folder, other.name, [one], isCut)]);
}

/** Makes some nodes refuse their connections to others until `during` has settled. Earlier cuts remain. */
export async function whileCut(
  folder: NetworkFolder,
  nodes: readonly ConnectedNode[],
  targets: readonly ConnectedNode[],
  during: () => Promise<void>,
): Promise<void> {
  const added = nodes.map(({ name }) => {
    const before = new Set(cutsOf(folder, name).map((other) => other.name));
    return { name, others: targets.filter((target) => !before.has(target.name)) };
  });
  const change = (isCut: boolean) =>
    Promise.all(added.map(({ name, others }) => changeCuts(folder, name, others, isCut)));
  try {
    await change(true);
    await during();
  } finally {
    await change(false);
  }
}

/** Restores all connections. @throws NetworkError `not_ready` if a node does not apply the change */
export async function healCuts(folder: NetworkFolder, layout: Pick<Layout, 'organizations'>): Promise<void> {
  await Promise.all(connectedNodes(layout).map(({ name }) => changeCuts(folder, name, cutsOf(folder, name), false)));
}

/** Removes the files of all cuts, for a network that is not running. */
export function forgetCuts(folder: NetworkFolder, layout: Pick<Layout, 'organizations'>): void {
  for (const { name } of connectedNodes(layout)) {
    const { cuts } = folder.node(name);
    rmSync(cuts, { force: true });
    rmSync(appliedFile(cuts), { force: true });
  }
}

function cutsOf(folder: NetworkFolder, name: string): readonly ConnectedNode[] {
  return readCuts(folder.node(name).cuts).nodes;
}

async function changeCuts(
  folder: NetworkFolder,
  name: string,
  others: readonly ConnectedNode[],
  isCut: boolean,
): Promise<void> {
  if (others.length === 0) {
    return;
  }
  const { cuts: file, pid: pidFile } = folder.node(name);
  appendCuts(
    file,
    others.map((other) => ({ name: other.name, port: other.port, isCut })),
  );
  const { revision } = readCuts(file);
  const deadline = Date.now() + APPLY_MS;
  while (appliedRevision(file) < revision) {
    const pid = await runningProcess(pidFile);
    // Do not wait for a stopped or paused node. It applies the file when it runs again.
    if (pid === null || (await isPaused(pid))) {
      return;
    }
    if (Date.now() > deadline) {
      throw new NetworkError(
        'not_ready',
        `${name} did not apply the change to its connections. Run \`ftl network chaos restart ${name}\` if another release of FTL started it`,
      );
    }
    await delay(POLL_MS);
  }
}

function appliedRevision(file: string): number {
  return tryOr(() => Number(readFileSync(appliedFile(file), 'utf8')), 0);
}
