import { expect, test } from 'vitest';
import { displayNames, shortTxId, withShortNames } from './names.ts';

const shortened = (...ids: string[]) => [...displayNames(ids).values()];

test('shortens names to the host and the organisation', () => {
  expect(
    shortened(
      'Org1MSP/peer0.org1.example.com',
      'InsurerMSP/peer0.insurer.test',
      'InsurerMSP/peer1.insurer.test',
      'Org1MSP/User1@org1.example.com',
      'OrdererMSP/orderer1.example.com',
      'Org9MSP/127.0.0.1:7051',
      'client',
    ),
  ).toEqual(['peer0.org1', 'peer0.insurer', 'peer1.insurer', 'User1@org1', 'orderer1', '127.0.0.1:7051', 'client']);
});

test('gives all nodes of a kind a longer name if two of them clash, and leaves other kinds short', () => {
  const peers = ['AMSP/peer0.eu.a.com', 'BMSP/peer0.eu.b.com', 'BMSP/peer1.eu.b.com'];
  expect(shortened(...peers, 'OMSP/orderer1.example.com')).toEqual([
    'peer0.eu.a.com',
    'peer0.eu.b.com',
    'peer1.eu.b.com',
    'orderer1',
  ]);
  expect(shortened('AMSP/peer0', 'BMSP/peer0', 'BMSP/peer1')).toEqual(['AMSP/peer0', 'BMSP/peer0', 'BMSP/peer1']);
});

test('tells a node from the same name without an organisation', () => {
  expect(shortened('AMSP/peer0.a.com', 'AMSP/peer1.a.com', 'peer0.a.com')).toEqual([
    'AMSP/peer0.a.com',
    'peer1.a',
    'peer0.a.com',
  ]);
});

test('transaction IDs are shortened, other text is not', () => {
  expect(shortTxId('be8ab01d0afab9121a7de06e94f71f70767c7842172d1c8920f20747bc844ff7')).toBe('be8ab01d…4ff7');
  expect(shortTxId('block:5:0')).toBe('block:5:0');
});

test.each([
  ['Slow chaincode on peer0.org1.example.com.', 'Slow chaincode on peer0.org1.'],
  ['节点Org1MSP/peer0.org1.example.com已停止', '节点peer0.org1已停止'],
  ['peer0.org1.example.com:7051 refuses', 'peer0.org1.example.com:7051 refuses'],
  ['couchdb.peer0.org1.example.com is down', 'couchdb.peer0.org1.example.com is down'],
  ['node1.example.com is down', 'node1.example.com is down'],
])('shortens only whole and unique node names in "%s"', (sentence, expected) => {
  const names = displayNames(['Org1MSP/peer0.org1.example.com', 'AMSP/node1.example.com', 'BMSP/node1.example.com']);
  expect(withShortNames(sentence, names)).toBe(expected);
});
