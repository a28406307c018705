import { expect, it } from 'vitest';
import { targetAt } from '#test/kit/server/nodeTargets.ts';
import { alertOf } from './alerts.ts';
import { concerns, affectedNodes } from './alertSubject.ts';

const NODE = 'peer0.org1.example.com';
const ID = `Org1MSP/${NODE}`;
const known = [
  targetAt(new URL('http://10.0.0.1:9443'), NODE),
  targetAt(new URL('http://10.0.0.2:9443'), 'orderer0', 'orderer'),
  { id: 'Org2MSP/orderer0', node: 'orderer0', msp: 'Org2MSP', kind: 'peer' } as const,
  { id: 'bare', node: 'bare', msp: '', kind: 'peer' } as const,
];
const of = (labels: Record<string, string>) =>
  affectedNodes(alertOf({ alertname: 'A', ...labels }, {}, null, false), known);

it.each([
  ['a node name and MSP', { node: NODE, msp: 'Org1MSP' }, [ID]],
  ['only a node name', { node: NODE }, [ID]],
  ['a node ID', { peer: ID }, [ID]],
  ['the address of an operations service', { instance: '10.0.0.1:9443' }, [ID]],
  ['a known address and a different MSP name', { instance: '10.0.0.1:9443', msp: 'org1' }, [ID]],
  ['a node name with a port', { instance: `${NODE}:9100` }, [ID]],
  ['a name shared by several nodes', { node: 'orderer0' }, ['OrdererMSP/orderer0', 'Org2MSP/orderer0']],
  ['a shared name and an MSP', { node: 'orderer0', msp: 'Org2MSP' }, ['Org2MSP/orderer0']],
  ['a name without an MSP', { node: 'bare', msp: '' }, ['bare']],
  ['an unknown name and an MSP', { node: 'peer7', msp: 'Org1MSP' }, ['Org1MSP/peer7']],
  ['a known name in another organisation', { node: NODE, msp: 'Org7MSP' }, [`Org7MSP/${NODE}`]],
  ['an unknown ID', { node: 'Org9MSP/peer0' }, ['Org9MSP/peer0']],
  ['an unknown name', { node: 'peer7' }, []],
  ['an unknown address', { instance: '10.0.0.9:9443' }, []],
  ['no node', {}, []],
] as const)('resolves the nodes of an alert whose labels contain %s', (_, labels, nodes) => {
  expect(of(labels)).toEqual({ nodes, organisation: null });
});

it('applies an alert with only an MSP label to all nodes of that organisation', () => {
  const subject = of({ msp: 'Org1MSP' });
  expect(subject).toEqual({ nodes: [], organisation: 'Org1MSP' });
  expect([ID, 'Org1MSP/other', 'Org1MSP2/peer0', 'bare'].map((id) => concerns(subject, id))).toEqual([
    true,
    true,
    false,
    false,
  ]);
  expect(of({ msp: '' })).toEqual({ nodes: [], organisation: null });
  expect(concerns(of({ node: NODE }), 'Org1MSP/other')).toBe(false);
  expect(concerns(of({ node: NODE }), ID)).toBe(true);
});
