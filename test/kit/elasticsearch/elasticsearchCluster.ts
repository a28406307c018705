import { freePorts, HOST } from '#localnet/ports.ts';
import { ElasticsearchNode } from './elasticsearch.ts';

const NAMES = ['first', 'second', 'third'];

/** Starts three nodes that all hold data and can become the master. Returns them by name. */
export async function startCluster(stack: AsyncDisposableStack): Promise<Map<string, ElasticsearchNode>> {
  const ports = await freePorts(NAMES.length);
  const starting = NAMES.map(async (name, index) => {
    const settings = {
      'node.name': name,
      'transport.port': ports[index]!,
      'discovery.type': 'multi-node',
      'discovery.seed_hosts': ports.map((port) => `${HOST}:${port}`).join(),
      'cluster.initial_master_nodes': NAMES.join(),
    };
    return [name, stack.adopt(await ElasticsearchNode.start({ settings }), (node) => node.stop())] as const;
  });
  // If one node fails to start, the stack must still get the others.
  await Promise.allSettled(starting);
  return new Map(await Promise.all(starting));
}
