import { expect, it } from 'vitest';
import { hex } from '#base/bytes.ts';
import { readSigner } from '#fabric/msp/mspFolder.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { hashedKeyBytes } from '#fabric/state/namespaces.ts';
import type { VersionedEntry } from '#fabric/state/stateReader.ts';
import { decodeMetadata, VALIDATION_PARAMETER } from '#fabric/state/stateMetadata.ts';
import { importedVectors } from '../kit/collector/importedRecording.ts';
import { CHANNEL } from '../kit/policies/channelPolicies.ts';
import { idOfKey } from '../kit/policies/keyOperations.ts';
import type { KeyState } from '../kit/policies/ledgerModel.ts';
import { codeAt, comparePolicies, type PolicyRun, spareSets, traceAt } from '../kit/policies/policyComparison.ts';
import { type Cast, PolicyScenario } from '../kit/policies/policyScenario.ts';
import { ruleBytes } from '../kit/policies/randomPolicies.ts';
import { writeBlocks, writeRun } from '../kit/policies/recordedRun.ts';
import { simulationSeeds } from '../kit/simulation/seeds.ts';
import { temporaryFolder } from '../kit/temporaryFolder.ts';
import { GoTools } from './goTools.ts';
import { InteropNetwork } from './interopNetwork.ts';
import { organizationOf } from './organizationOf.ts';
import { type ValidatingPeer, VALIDATOR, validatingPeer } from './validatingPeer.ts';

const SEED = simulationSeeds(1)[0]!;
/** This is how `test/vectors/policies/` is made, with fewer transactions to keep it small. */
const RECORD_TO = process.env['TEST_RECORD_TO'];
const TRANSACTIONS = RECORD_TO === undefined ? 800 : 580;
const SNAPSHOT_EVERY = 10;
const PEERS = { Org1: 2, Org2: 2, Org3: 1 };
const HOSTS = Object.entries(PEERS).flatMap(([name, count]) =>
  Array.from({ length: count }, (_, n) => `peer${n}.${name.toLowerCase()}.example.com`),
);

function castOf(network: InteropNetwork): Cast {
  const names = Object.keys(PEERS);
  const user = (name: string, account: string) => {
    const layout = network.organization(name);
    const signer = readSigner(network.folder.organization(layout).user(account).msp, layout.mspId);
    return { id: `${layout.mspId}/${account}@${layout.domain}`, signer };
  };
  const peers = names.flatMap((name) => {
    const layout = network.organization(name);
    return layout.peers.map(({ host }) => ({
      id: `${layout.mspId}/${host}`,
      signer: readSigner(network.folder.organization(layout).node(host).msp, layout.mspId),
    }));
  });
  return {
    organizations: names.map((name) => organizationOf(network, name)),
    orderers: organizationOf(network, 'Orderer'),
    ordererAddress: `127.0.0.1:${network.orderer.port}`,
    peers,
    users: [user('Org1', 'Admin'), user('Org3', 'User1')],
  };
}

function storedLine({ namespace: full, key, version, metadata }: VersionedEntry): string {
  const [namespace = '', collection] = full.split('$$h');
  const id = idOfKey({ namespace, collection, key: collection === undefined ? key : hex(hashedKeyBytes(key)) });
  const policy = decodeMetadata(metadata).get(VALIDATION_PARAMETER) ?? Buffer.of();
  return `${id} ${version.block}:${version.tx} ${hex(policy)}`;
}

const modelLine = ({ name, version, policy }: KeyState): string =>
  `${idOfKey(name)} ${version.block}:${version.index} ${policy ? hex(ruleBytes(policy.rule)) : ''}`;

/** Returns the keys with a policy, after checking that the model equals the peer's state. */
async function confirmedPolicies(peer: ValidatingPeer, { model }: PolicyScenario): Promise<KeyState[]> {
  const keys = [...model.keys.values()];
  // The namespace without a name holds the channel's configuration.
  const stored = (await peer.state()).filter(({ namespace }) => namespace !== '');
  expect(stored.map(storedLine).toSorted()).toEqual(keys.map(modelLine).toSorted());
  return keys.filter(({ policy }) => policy !== null);
}

async function generate(network: InteropNetwork, scenario: PolicyScenario): Promise<PolicyRun> {
  const blocks = [BlockView.fromBytes(await scenario.nextBlock())];
  const states: PolicyRun['states'][number][] = [];
  await using peer = await validatingPeer(network, CHANNEL, blocks[0]!.bytes);
  while (scenario.transactions.length < TRANSACTIONS) {
    const block = await peer.commit(await scenario.nextBlock());
    blocks.push(block);
    scenario.committed(block);
    if (block.number % SNAPSHOT_EVERY === 0 || scenario.transactions.length >= TRANSACTIONS) {
      states.push({ block: block.number, keys: await confirmedPolicies(peer, scenario) });
    }
  }
  return { blocks, states, transactions: scenario.transactions, keys: [...scenario.keys.values()] };
}

/**
 * Has the peer validate the whole chain again for each round, in which every transaction lacks another of its sets of spare endorsers. While
 * all codes stay the same, each of these twins meets the same policies as its original.
 */
async function validateTwins(
  network: InteropNetwork,
  scenario: PolicyScenario,
  run: PolicyRun,
  sets: ReadonlyMap<string, string[][]>,
) {
  for (let round = 0; sets.values().some(({ length }) => length > round); round++) {
    const without = (block: number, index: number) => sets.get(`${block}:${index}`)?.[round] ?? [];
    const [genesis, ...chain] = scenario.chainWithout(without);
    await using peer = await validatingPeer(network, CHANNEL, genesis!);
    const blocks = [run.blocks[0]!, ...(await Promise.all(chain.map((block) => peer.commit(block))))];
    for (const one of run.transactions) {
      const missing = without(one.block, one.index);
      if (codeAt({ blocks }, one) !== codeAt(run, one)) {
        break;
      }
      one.twins.push(...(missing.length > 0 ? [missing] : []));
    }
  }
}

it.each((await GoTools.all()).map((tools) => [tools.release, tools] as const))(
  `concludes as a Go peer does under random policies, and calls no needed endorsement spare (%s, TEST_SEED=${SEED})`,
  async (_release, tools) => {
    await using network = await InteropNetwork.start(tools, {
      material: 'ours',
      nodes: { [VALIDATOR]: 'go' },
      unused: ['orderer.example.com', ...HOSTS],
      organizations: PEERS,
      // Nobody has the private values, and validation needs only their hashes.
      peers: () => ({ CORE_PEER_GOSSIP_PVTDATA_PULLRETRYTHRESHOLD: '0s' }),
    });
    const scenario = new PolicyScenario(SEED, castOf(network));
    const run = await generate(network, scenario);
    using folder = temporaryFolder();
    const store = await importedVectors([writeBlocks(folder.path, run.blocks)]);
    await using _ = { [Symbol.asyncDispose]: () => store.close() };
    const sets = new Map<string, string[][]>();
    for (const one of run.transactions) {
      sets.set(`${one.block}:${one.index}`, spareSets(await traceAt(store, run, one)));
    }
    await validateTwins(network, scenario, run, sets);
    if (RECORD_TO !== undefined) {
      writeRun(RECORD_TO, run);
    }

    const { faults, agreements, spares } = await comparePolicies(store, run);
    expect(faults).toEqual([]);
    expect(agreements).toBeGreaterThan(0.98 * TRANSACTIONS);
    expect(spares).toBeGreaterThan(TRANSACTIONS / 2);
  },
);
