import { openOrderer } from '#test/kit/orderer/openOrderer.ts';
import { clusterCompliance } from '../cluster.compliance.ts';
import { consenterCompliance } from '../consenter.compliance.ts';

// The only consenter never pulls blocks, so nobody dials the endpoint.
consenterCompliance('BFT', openOrderer, { bft: {}, endpoints: ['orderer.invalid:7050'] });
clusterCompliance('BFT', { size: 4, channel: { bft: {} } });
