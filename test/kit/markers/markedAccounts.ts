import type { Principal } from '#server/http/principal.ts';
import { type Marker, MARKERS } from './markers.ts';

export const UNLIMITED: Principal = { name: 'Ann', role: 'operator', contents: true, rawLogs: true };
export const limited = (organizations: string[] | null, channels: string[] | null): Principal => ({
  ...UNLIMITED,
  visibility: { organizations, channels },
});
export const ORG1 = limited(['Org1MSP'], null);
export const WITHOUT_CONTENTS = { ...UNLIMITED, contents: false };

export const ALL = Object.keys(MARKERS) as Marker[];
export const OF_OTHER_ORGANISATION: Marker[] = [
  'nodeLog',
  'client',
  'function',
  'key',
  'error',
  'query',
  'span',
  'value',
  'openValue',
];
/** Each account with the markers that it must not see. */
export const limitedAccounts = (openChannels: string[]): [string, Principal, Marker[]][] => [
  ['of another organisation', ORG1, OF_OTHER_ORGANISATION],
  ['of the orderers', limited(['OrdererMSP'], null), [...OF_OTHER_ORGANISATION, 'org1Value']],
  // Org2 has valid transactions on the open channels.
  [
    'of other channels',
    limited(null, openChannels),
    ['channel', 'chaincode', 'channelLog', 'error', 'query', 'span', 'value'],
  ],
  ['without the right to see contents', WITHOUT_CONTENTS, ['value', 'org1Value', 'openValue']],
  ['with all limits', { ...limited(['Org1MSP'], openChannels), contents: false }, ALL],
];
