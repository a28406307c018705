import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { connect } from '#fabric/grpc/grpcClient.ts';
import { type ChaosStatus, chaosStatus } from '#localnet/chaos/chaosStatus.ts';
import { corruptOrderer } from '#localnet/chaos/corruptOrderer.ts';
import { connectedNodes, setCut } from '#localnet/chaos/cutNodes.ts';
import { killNode, pauseNode, resumeNode } from '#localnet/chaos/disturbNode.ts';
import { findNode } from '#localnet/chaos/findNode.ts';
import { gossipLeader } from '#localnet/chaos/gossipLeader.ts';
import { consensusLeader } from '#localnet/chaos/consensusLeader.ts';
import type { Misbehaviour } from '#localnet/chaos/misbehaviour.ts';
import { restartNode } from '#localnet/chaos/restartNode.ts';
import type { Layout } from '#localnet/layout.ts';
import { NetworkError } from '#localnet/networkError.ts';
import { NetworkFolder } from '#localnet/networkFolder.ts';
import { processFiles } from '#localnet/nodeProcesses.ts';
import { upNetwork } from '#localnet/upNetwork.ts';
import { interruptible } from './interruptible.ts';
import { NODE_COMMANDS } from './nodeCommands.ts';
import { printProgress } from './printProgress.ts';

const print = (line: string): void => void process.stdout.write(`${line}\n`);

interface RunningNetwork {
  readonly folder: NetworkFolder;
  readonly layout: Layout;
  readonly status: ChaosStatus;
}

/** @throws NetworkError `not_found`, `not_ready` */
async function runningNetwork(dir: string): Promise<RunningNetwork> {
  const folder = new NetworkFolder(resolve(dir));
  const layout = folder.read();
  const status = await chaosStatus(folder, layout);
  if (!status.running) {
    throw new NetworkError('not_ready', `the network in ${dir} is not running. Start it with \`ftl network up\``);
  }
  return { folder, layout, status };
}

/** The gossip leader of an organisation or, if no organisation is given, the leader of the orderers. */
interface Leader {
  readonly channel: string;
  readonly organisation: string | undefined;
}

function leaderOf(layout: Layout, { channel, organisation }: Leader): Promise<string> {
  return organisation === undefined ? consensusLeader(layout, channel) : gossipLeader(layout, channel, organisation);
}

export async function killRun(dir: string, node: string | Leader, { json }: { readonly json: boolean }): Promise<void> {
  const { folder, layout } = await runningNetwork(dir);
  const name = typeof node === 'string' ? node : await leaderOf(layout, node);
  const found = findNode(processFiles(folder, layout), name);
  await killNode(found);
  print(json ? JSON.stringify({ killed: found.name }) : `Killed ${found.name}.`);
}

export async function nodeRun(action: 'restart' | 'pause' | 'resume', dir: string, node: string): Promise<void> {
  const { folder, layout } = await runningNetwork(dir);
  if (action === 'restart') {
    const options = { folder, layout, commands: NODE_COMMANDS, name: node };
    const name = await interruptible((signal) => restartNode(options, { connect, onProgress: () => {} }, signal));
    print(`Restarted ${name}.`);
    return;
  }
  const found = findNode(processFiles(folder, layout), node);
  await (action === 'pause' ? pauseNode : resumeNode)(found);
  print(`${action === 'pause' ? 'Paused' : 'Resumed'} ${found.name}.`);
}

const MISBEHAVING_ORDERER = fileURLToPath(new URL('./misbehavingOrderer.ts', import.meta.url));

const EFFECTS: Readonly<Record<Misbehaviour, string>> = {
  censor: 'censors transactions whenever it leads',
  equivocate: 'proposes and signs two blocks for each number whenever it leads',
  forge: 'proposes blocks with a forged transaction whenever it leads',
  withhold: 'withholds blocks from peers',
};

/** @param target an orderer, or the channel whose leader is meant */
export async function misbehaveRun(
  misbehaviour: Misbehaviour,
  target: string | { readonly channel: string },
  { dir, org, json }: { readonly dir: string; readonly org?: string; readonly json?: boolean },
): Promise<void> {
  const { folder, layout } = await runningNetwork(dir);
  const name = typeof target === 'string' ? target : await consensusLeader(layout, target.channel);
  const options = { folder, layout, name, misbehaviour, organization: org ?? null, entryPoint: MISBEHAVING_ORDERER };
  const host = await interruptible((signal) => corruptOrderer(options, { connect, onProgress: () => {} }, signal));
  print(
    json === true
      ? JSON.stringify({ name: host, misbehaviour })
      : `${host} ${EFFECTS[misbehaviour]}. Undo it with \`ftl network chaos restart ${host}\`.`,
  );
}

export async function cutRun(dir: string, names: readonly [string, string]): Promise<void> {
  const { folder, layout } = await runningNetwork(dir);
  const nodes = pairOf(layout, names);
  await setCut(folder, nodes, true);
  print(`Cut the connections between ${nodes[0].name} and ${nodes[1].name}.`);
}

/** @param names null to undo everything */
export async function healRun(dir: string, names: readonly [string, string] | null): Promise<void> {
  const { folder, layout } = await runningNetwork(dir);
  if (names === null) {
    const options = { folder, commands: NODE_COMMANDS };
    await interruptible((signal) => upNetwork(options, { connect, onProgress: printProgress(print) }, signal));
    return;
  }
  const nodes = pairOf(layout, names);
  await setCut(folder, nodes, false);
  print(`Restored the connections between ${nodes[0].name} and ${nodes[1].name}.`);
}

export async function statusRun(dir: string, json: boolean): Promise<void> {
  const folder = new NetworkFolder(resolve(dir));
  const status = await chaosStatus(folder, folder.read());
  print(json ? JSON.stringify(status, null, 2) : text(status));
}

function text({ running, killed, paused, cut, misbehaving }: ChaosStatus): string {
  const lines = [
    ...killed.map((name) => `killed  ${name}`),
    ...paused.map((name) => `paused  ${name}`),
    ...cut.map(([one, other]) => `cut     ${one} - ${other}`),
    ...misbehaving.map(({ name, misbehaviour }) => `lying   ${name} (${misbehaviour})`),
  ];
  if (lines.length > 0) {
    return lines.join('\n');
  }
  return running ? 'No node is killed, paused or disconnected.' : 'The network is not running.';
}

function pairOf(layout: Layout, [one, other]: readonly [string, string]) {
  const nodes = connectedNodes(layout);
  const pair = [findNode(nodes, one), findNode(nodes, other)] as const;
  if (pair[0] === pair[1]) {
    throw new NetworkError('not_found', `${one} and ${other} are the same node`);
  }
  return pair;
}
