import { jsonOperation } from '../http/operation.ts';
import type { MonitoringContext } from '../monitoring/monitoring.ts';
import { readSources } from './readSources.ts';
import { SourceList } from './schemas.ts';

const EXAMPLE: SourceList = {
  sources: [{ source: 'docker', name: 'unix:///var/run/docker.sock', problems: [] }],
  nodes: [
    {
      id: 'Org1MSP/peer0.org1.example.com',
      name: 'peer0.org1.example.com',
      msp: 'Org1MSP',
      kind: 'peer',
      isExternal: false,
      log: { state: 'read', step: null, lastRecordAt: '2026-03-03T14:02:11.000000Z' },
      blocks: { state: 'read', step: null, channels: ['mychannel'] },
      metrics: { state: 'lacking', step: { message: 'Add its operations port with --operations.' } },
      container: { name: 'peer0.org1.example.com', image: 'hyperledger/fabric-peer:3.1', isRunning: true },
    },
  ],
};

export const listSources = jsonOperation({
  id: 'listSources',
  shows: 'records',
  path: '/api/v1/sources',
  tag: 'network',
  summary: 'The data that FTL reads from each node (log, blocks, metrics), and how to add missing data',
  answer: { name: 'SourceList', schema: SourceList, description: 'The sources and the nodes', example: EXAMPLE },
  async handle(_input, { store, monitoring }: MonitoringContext) {
    return {
      body: await readSources({
        store,
        inventories: monitoring.inventories(),
        targets: monitoring.targets(),
        metrics: async (nodes) => (await monitoring.source.heights(nodes)).nodes,
      }),
    };
  },
});
