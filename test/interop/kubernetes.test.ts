import { afterAll, expect, it } from 'vitest';
import { Cluster } from '../kit/kubernetes/cluster.ts';
import { BLOCK_READER, startOnCluster } from '../kit/kubernetes/ftlOnCluster.ts';
import { livePods } from '../kit/kubernetes/livePods.ts';
import { deploy, invoke, joinOrderer, joinPeers } from './channel.ts';
import { GoTools } from './goTools.ts';
import { InteropNetwork } from './interopNetwork.ts';
import { assetsAndNobody } from './serviceChaincode.ts';

const PEERS = ['peer0.org1.example.com', 'peer0.org2.example.com'];
/** Uses Fabric's default log format. In other tests the nodes log without timestamps. */
const stockLog = () => ({ FABRIC_LOGGING_FORMAT: '' });
const cases = (await GoTools.all()).map((tools) => [tools.release, tools] as const);

const stack = new AsyncDisposableStack();
afterAll(() => stack.disposeAsync());

it.each(cases)(
  "traces Go's nodes behind pods, on a channel that they join later (%s)",
  { timeout: 400_000 },
  async (_, tools) => {
    const cluster = stack.use(new Cluster());
    await cluster.start();
    const nodes = Object.fromEntries([...PEERS, 'orderer.example.com'].map((host) => [host, 'go' as const]));
    const network = stack.use(
      await InteropNetwork.start(tools, {
        material: 'go',
        peers: stockLog,
        ordererSettings: stockLog,
        nodes,
        organizations: { Org1: 1, Org2: 1 },
      }),
    );
    const namespace = await cluster.namespace();
    stack.use(await livePods(namespace, network));
    const ftl = await startOnCluster(
      namespace,
      cluster.kubeconfig(await namespace.account(BLOCK_READER)),
      '--use-secrets',
      '--use-node-keys',
    );
    await joinOrderer(network);
    await joinPeers(network, ...PEERS);
    const [assets] = await assetsAndNobody(network, stack);
    await deploy(network, { ...assets, hosts: PEERS });
    await invoke(network, PEERS, 'assets', ['CreateAsset', 'bus', 'ann', '10']);

    const created = async () => {
      const summary = (await ftl.traces()).find((one) => one.function === 'CreateAsset');
      return summary && ftl.store.trace(summary);
    };
    await expect.poll(created, { interval: 250 }).toMatchObject({
      state: 'valid',
      endorsers: expect.arrayContaining([`Org1MSP/${PEERS[0]}`, `Org2MSP/${PEERS[1]}`]),
      commits: [{}, {}],
      stages: { endorse: { durationUs: expect.any(Number) } },
    });
  },
);
