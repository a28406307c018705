// Scenarios in which administrators change the channel or the chaincode's definition.
import { orderer } from '@hyperledger/fabric-protos';
import { submit } from '#fabric/client/submit.ts';
import { approveRequest, committedChaincodes } from '#fabric/client/systemChaincodes.ts';
import { definitionRequest, deployChaincode, type PackagedChaincode } from '#localnet/deployChaincode.ts';
import { valueChange } from '#localnet/growth/ordererConfig.ts';
import { updateOrdering } from '#localnet/growth/updateOrdering.ts';
import type { ChaincodeLayout, PeerLayout } from '#localnet/layout.ts';
import type { FaultNetwork } from '../network.ts';
import { CHAINCODE, CHANNEL, ORDERERS, ORGANIZATIONS, peersOf } from '../topology.ts';
import type { ScenarioContext, Scenarios } from './scenario.ts';

const TIMEOUT_MS = 60_000;
const { STATE_MAINTENANCE, STATE_NORMAL } = orderer.ConsensusType.State;

function administrator({ context: { connections } }: FaultNetwork, name: string) {
  const organization = connections.organization(name);
  const peer = organization.peers[0] as PeerLayout;
  return {
    signer: connections.signer(organization, 'Admin'),
    orderer: connections.broadcaster,
    commits: connections.watcher(organization, peer, CHANNEL),
    endorsers: [connections.peer(organization, peer)] as const,
  };
}

/** @param withoutPackage the organisation that approves a package that it has not installed */
async function upgrade(
  { network, note }: ScenarioContext,
  change: Partial<ChaincodeLayout> = {},
  withoutPackage?: string,
): Promise<void> {
  const { layout, connections, signal } = network.context;
  const packageOf = (name: string) => network.packages.get(name) as PackagedChaincode;
  const { endorsers, signer } = administrator(network, 'Org1');
  const sequence = ((await committedChaincodes(endorsers[0], CHANNEL, signer)).get(CHAINCODE)?.sequence ?? 0) + 1;
  const chaincode = { ...(layout.chaincodes[0] as ChaincodeLayout), sequence, version: `${sequence}.0`, ...change };
  await Promise.all(
    ORGANIZATIONS.map((name) => {
      const packageId = name === withoutPackage ? `${CHAINCODE}_2.0:${'ab'.repeat(32)}` : packageOf(name).packageId;
      const request = approveRequest(definitionRequest(CHANNEL, chaincode, []), packageId);
      return submit(request, administrator(network, name), AbortSignal.timeout(TIMEOUT_MS));
    }),
  );
  await deployChaincode(chaincode, packageOf('Org1'), connections, signal);
  note(`sequence ${sequence} is committed with ${JSON.stringify({ ...change, withoutPackage })}`);
}

async function update(
  { network, note }: ScenarioContext,
  key: string,
  edit: (bytes: Uint8Array) => Uint8Array,
): Promise<void> {
  const change = valueChange(['Orderer'], key, (bytes) => {
    const edited = edit(bytes);
    return Buffer.compare(bytes, edited) === 0 ? null : edited;
  });
  await updateOrdering(CHANNEL, change, network.context);
  note(`a configuration update has changed ${key}`);
}

function setMaintenanceMode(context: ScenarioContext, isOn: boolean): Promise<void> {
  return update(context, 'ConsensusType', (bytes) => {
    const value = orderer.ConsensusType.deserializeBinary(bytes);
    value.setState(isOn ? STATE_MAINTENANCE : STATE_NORMAL);
    return value.serializeBinary();
  });
}

export const CHANGES: Scenarios = {
  upgrade_without_package: {
    kinds: ['chaincode_unavailable', 'misconfiguration'],
    words: /not installed|package/,
    async run(context) {
      await upgrade(context, {}, 'Org1');
      await context.hold();
      await upgrade(context);
      return { node: peersOf('Org1') };
    },
  },
  upgrade_without_init: {
    kinds: ['misconfiguration', 'repeated_error'],
    words: /\binit/,
    async run(context) {
      await upgrade(context, { initRequired: true });
      await context.hold();
      await upgrade(context);
      return { node: null };
    },
  },
  left_in_maintenance_mode: {
    kinds: ['misconfiguration', 'repeated_error'],
    words: /maintenance/,
    async run(context) {
      await setMaintenanceMode(context, true);
      await context.hold();
      await setMaintenanceMode(context, false);
      return { node: null, party: 'OrdererMSP', mayName: ORDERERS };
    },
  },
  chaincode_upgrade: {
    kinds: [],
    words: null,
    async run(context) {
      await upgrade(context);
      return { node: null };
    },
  },
  batch_size_raised: {
    kinds: [],
    words: null,
    async run(context) {
      const count = context.draw.between(20, 100);
      await update(context, 'BatchSize', (bytes) => {
        const value = orderer.BatchSize.deserializeBinary(bytes);
        value.setMaxMessageCount(count);
        return value.serializeBinary();
      });
      return { node: null };
    },
  },
};
