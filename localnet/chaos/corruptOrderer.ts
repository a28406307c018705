import { NO_DEBUGGER_SIGNAL } from '#base/nodeFlags.ts';
import { isBft } from '../bftLayout.ts';
import type { Layout } from '../layout.ts';
import { NetworkError } from '../networkError.ts';
import type { NetworkFolder } from '../networkFolder.ts';
import { allOrderers } from '../orderers.ts';
import type { UpModules } from '../upNetwork.ts';
import { waitUntil } from '../waitUntil.ts';
import { type ConnectedNode, connectedNodes, whileCut } from './cutNodes.ts';
import { findNode } from './findNode.ts';
import { type Misbehaviour, misbehaviourOf, type MisbehaviourPlan, stateFileOf } from './misbehaviour.ts';
import { restartNode } from './restartNode.ts';

const VICTIM_MS = 30_000;

export interface CorruptOptions {
  readonly folder: NetworkFolder;
  readonly layout: Layout;
  /** The orderer's name, or a part of it, as `findNode` accepts it. */
  readonly name: string;
  readonly misbehaviour: Misbehaviour;
  /** The victim of `censor` and `withhold`; null for all organisations with peers. */
  readonly organization: string | null;
  /** Path of the program that runs a misbehaving orderer. */
  readonly entryPoint: string;
}

/**
 * Restarts an orderer so that it misbehaves on all its BFT channels until its next start.
 * @returns the full name
 * @throws NetworkError `not_found`, `refused`, `not_ready`; the signal's reason
 */
export async function corruptOrderer(
  options: CorruptOptions,
  modules: UpModules,
  signal: AbortSignal,
): Promise<string> {
  const { folder, layout, misbehaviour, organization } = options;
  if (!layout.channels.some(isBft)) {
    throw new NetworkError(
      'refused',
      'this network has no BFT channel, and only BFT tolerates a malicious orderer. Create one with consensus: bft',
    );
  }
  const orderers = allOrderers(layout).map(({ orderer }) => ({ name: orderer.host, port: orderer.port }));
  const { name } = findNode(orderers, options.name);
  const victims = layout.organizations.filter((one) => one.peers.length > 0 && [null, one.name].includes(organization));
  if (victims.length === 0) {
    throw new NetworkError('not_found', `this network has no organisation ${organization} with peers`);
  }
  const mspIds = victims.map(({ mspId }) => mspId);
  const plan: MisbehaviourPlan = { misbehaviour, mspIds, stateFile: stateFileOf(folder, name) };
  const commands = { program: process.execPath, args: [NO_DEBUGGER_SIGNAL, options.entryPoint, JSON.stringify(plan)] };
  await restartNode({ folder, layout, commands, name }, modules, signal);
  if (misbehaviour === 'withhold') {
    const others = orderers.filter((one) => one.name !== name);
    await attractPeers(folder, name, [connectedNodes({ organizations: victims }), others], signal);
  }
  return name;
}

/** Brings the peers back to this orderer, because its restart made them switch to other orderers, where they would stay. */
function attractPeers(
  folder: NetworkFolder,
  name: string,
  [peers, others]: readonly [readonly ConnectedNode[], readonly ConnectedNode[]],
  signal: AbortSignal,
): Promise<void> {
  const hasVictim = async (): Promise<void> => {
    if ((await misbehaviourOf(folder, name))?.hasVictim !== true) {
      throw new NetworkError('not_ready', 'no peer asks it for blocks. Check `ftl network status`');
    }
  };
  return whileCut(folder, peers, others, () => waitUntil(hasVictim, { what: name, timeoutMs: VICTIM_MS, signal }));
}
