import { expect, it } from 'vitest';
import { topicsOf } from './auditTopics.ts';

const many = Array.from({ length: 12 }, (_, n) => `c${n}`);

it.each([
  ['nodes/{msp}/{name}/logspec', { msp: 'Org1MSP', name: 'peer0' }, { node: ['Org1MSP/peer0'] }],
  ['assets/accounts', { name: 'Zoe' }, {}],
  ['mappings', { chaincode: 'coin', name: 'Zoe', rules: [{ channel: 'Zoe' }] }, { chaincode: ['coin'] }],
  ['keys/value', { collection: 'prices', key: 'Zoe', block: 0 }, { collection: ['prices'], block: ['0'] }],
  ['accounts', { name: 'ann', password: 'secret' }, {}],
  [
    'follow-ups',
    { subject: { type: 'rule_finding', id: '7be41c09a2f5-0123456789abcdef' } },
    { rule: ['7be41c09a2f5'] },
  ],
  ['follow-ups', { subject: { type: 'entry', id: 'rings-0123' }, note: 'Zoe' }, {}],
  [
    'acknowledgements',
    { subject: { type: 'finding', code: 'mvcc_conflict', channel: '', txId: 'be8a' } },
    { finding: ['mvcc_conflict'], transaction: ['be8a'] },
  ],
  ['traces', { channel: many }, { channel: [...many.slice(0, 10), '…'] }],
])('finds the topics of a call of %s, and nothing that may be contents (%#)', (path, fields, topics) => {
  expect(topicsOf([{ path: `/api/v1/${path}`, fields }])).toEqual(topics);
});
