import { beforeEach, describe } from 'vitest';
import { clusterCompliance } from '#node/orderer/consensus/cluster.compliance.ts';
import { consenterCompliance } from '#node/orderer/consensus/consenter.compliance.ts';
import type { OpenPartition } from '#node/orderer/consensus/kafka/partition.ts';
import { openOrderer } from '../orderer/openOrderer.ts';
import { cuttable } from './kafkaChannel.ts';

/** Runs both compliance suites. @param newTopic called for each test, which needs its own topic */
export function kafkaCompliance(
  name: string,
  kafkaBrokers: readonly string[],
  newTopic: () => OpenPartition,
  orderById = false,
): void {
  describe(`on ${name}`, () => {
    let openPartition: OpenPartition;
    beforeEach(() => {
      openPartition = newTopic();
    });
    // Use a long `retryMs`, so that the orderer waits for its topic, because these tests do not resend a refused message.
    consenterCompliance(
      'one orderer',
      (folder, network) => openOrderer(folder, network, { retryMs: 4000 }, { openPartition }),
      { kafkaBrokers, orderById },
    );
    clusterCompliance('three orderers', {
      size: 3,
      channel: { kafkaBrokers, orderById },
      options: { retryMs: 100 },
      modules: (node) => ({ openPartition: cuttable(node, openPartition) }),
    });
  });
}
