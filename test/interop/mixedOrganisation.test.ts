import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Trace, TraceSummary } from '#trace/trace.ts';
import { runFtl } from '../kit/processes/ftlProcess.ts';
import { ApplicationLoad } from './applicationLoad.ts';
import { chainInfo, deploy, joinOrderer, joinPeers, query, reaches } from './channel.ts';
import { connectGateway } from './connectGateway.ts';
import { type Environment, GoTools } from './goTools.ts';
import { CHANNEL, type Maker } from './interopLayout.ts';
import { InteropNetwork } from './interopNetwork.ts';
import { QUICK_GOSSIP } from './quickGossip.ts';
import { serveChaincode } from './serviceChaincode.ts';
import { until } from './until.ts';

const CONTRACT = fileURLToPath(new URL('../chaincode/contract', import.meta.url));
const NAME = 'every';
const PEERS = [0, 1, 2, 3].map((number) => `peer${number}.org1.example.com`);
const [OURS1, GO1, OURS2, GO2] = PEERS as [string, string, string, string];
const MAKERS: Readonly<Record<string, Maker>> = { [OURS1]: 'ours', [GO1]: 'go', [OURS2]: 'ours', [GO2]: 'go' };

/** The logging settings that `ftl doctor --logging-spec` recommends for tracing calls between nodes. */
const GO_LOGS: Environment = {
  FABRIC_LOGGING_FORMAT: 'json',
  FABRIC_LOGGING_SPEC:
    'info:endorser=debug:gateway=debug:peer.blocksprovider=debug:gossip.comm=debug:gossip.gossip=debug:gossip.state=debug',
};

/** A gateway may have asked a peer that was stopping, before it asked another. The other findings depend on how busy the machine is. */
const EXPECTED: ReadonlySet<string> = new Set(['endorsement_failed', 'late_commit', 'slow_stage']);

describe.each(await GoTools.all())("an organisation of FTL's and Go's peers ($release)", (tools) => {
  let network: InteropNetwork;
  const stack = new AsyncDisposableStack();

  beforeAll(async () => {
    network = stack.use(
      await InteropNetwork.start(tools, {
        material: 'ours',
        organizations: { Org1: 4 },
        nodes: MAKERS,
        peers: (host) => ({
          ...QUICK_GOSSIP,
          CORE_PEER_GOSSIP_USELEADERELECTION: 'true',
          CORE_PEER_GOSSIP_ORGLEADER: 'false',
          CORE_PEER_GOSSIP_PVTDATA_PULLRETRYTHRESHOLD: '10s',
          ...(MAKERS[host] === 'go' ? GO_LOGS : {}),
        }),
      }),
    );
    await joinOrderer(network);
    await joinPeers(network, ...PEERS);
    const served = await serveChaincode(network, stack, { name: NAME, folder: CONTRACT });
    for (const host of PEERS.slice(1)) {
      await network.peerOf(host).run('lifecycle', 'chaincode', 'install', served.packageFile);
    }
    // Two peers of the organisation have to endorse.
    const policy = ['--signature-policy', "AND('Org1MSP.peer', 'Org1MSP.peer')"];
    await deploy(network, { ...served, hosts: [OURS1], definition: ['--sequence', '1', ...policy] });
  });
  afterAll(() => stack.disposeAsync());

  it('commits the same transactions through both gateways while peers stop and start, and one trace shows all peers', async () => {
    const loads: ApplicationLoad[] = [];
    {
      await using running = new AsyncDisposableStack();
      for (const host of [OURS1, GO1]) {
        const contract = connectGateway(network, host, stack).getNetwork(CHANNEL).getContract(NAME);
        await until(`${host} finds two endorsers`, async () => {
          await contract.submitTransaction('put', `ready-${host}`, 'yes');
          return true;
        });
        loads.push(running.use(new ApplicationLoad(host, contract)));
      }
      const further = (): Promise<unknown> => Promise.all(loads.map((load) => load.commits(20)));
      await further();
      for (const away of [OURS2, GO2]) {
        await network.stopNode(away);
        await further();
        await network.startNode(away);
        await further();
      }
    }
    expect(loads.map(({ name, errors }) => [name, errors])).toEqual(loads.map(({ name }) => [name, []]));

    const heights = await Promise.all(PEERS.map(async (host) => (await chainInfo(network.peerOf(host))).height));
    await Promise.all(PEERS.map((host) => reaches(network.peerOf(host), Math.max(...heights))));
    const found = await Promise.all(
      PEERS.map(async (host) => ({
        chain: await chainInfo(network.peerOf(host)),
        state: await query(network, host, NAME, ['range', '', '']),
      })),
    );
    expect(found).toEqual(PEERS.map(() => found[0]));
    expect(found[0]?.state).toContain(`${GO1}-19`);

    const traces = await importedTraces(network);
    const ids = new Set(loads.flatMap(({ committed }) => committed));
    const submitted = traces.list.filter(({ txId }) => ids.has(txId));
    expect(submitted.length).toBe(ids.size);
    for (const { txId, state, committed, missing, unobserved, findings } of submitted) {
      const others = findings.filter(({ code }) => !EXPECTED.has(code));
      const expected = { txId, state: 'valid', committed: 4, missing: 0, unobserved: 0, others: [] };
      expect({ txId, state, committed, missing, unobserved, others }).toEqual(expected);
    }

    const both = submitted.find(({ endorsers }) => new Set(endorsers.map((id) => MAKERS[hostOf(id)])).size === 2);
    const trace = await traces.one(both?.txId as string);
    const delivered = trace.edges.filter(({ point, redundant }) => ['deliver', 'gossip'].includes(point) && !redundant);
    expect({
      participants: hostsOf(trace.participants.filter(({ kind }) => kind === 'peer').map(({ id }) => id)),
      delivered: hostsOf(delivered.map(({ to }) => to)),
      committed: hostsOf(trace.commits.map(({ peer }) => peer)),
    }).toEqual({ participants: PEERS, delivered: PEERS, committed: PEERS });
  });
});

const hostOf = (id: string): string => id.slice(id.indexOf('/') + 1);
const hostsOf = (ids: readonly string[]): readonly string[] => ids.map(hostOf).toSorted();

interface ImportedTraces {
  readonly list: readonly TraceSummary[];
  one(txId: string): Promise<Trace>;
}

/** Imports the Go peers' logs and FTL's peers' records together, and returns the traces. */
async function importedTraces(network: InteropNetwork): Promise<ImportedTraces> {
  const files = PEERS.map((host) => {
    const { log, records } = network.folder.node(host);
    return MAKERS[host] === 'go' ? log : records;
  });
  const ftl = async (...args: readonly string[]): Promise<string> => {
    const { status, stdout, stderr } = await runFtl([
      ...args,
      '--json',
      '--store',
      `sqlite:${network.file('mixed.db')}`,
    ]);
    expect(status, stderr).toBe(0);
    return stdout.trim();
  };
  await ftl('import', ...files);
  return {
    list: (await ftl('traces')).split('\n').map((line) => JSON.parse(line) as TraceSummary),
    one: async (txId) => JSON.parse(await ftl('trace', txId)) as Trace,
  };
}
