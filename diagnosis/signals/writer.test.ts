import { expect, test } from 'vitest';
import { stub } from '#test/kit/trace/exampleHarm.ts';
import { writerOf } from './writer.ts';

test.for<[object, { id?: string; msp?: string }, object | null]>([
  [{}, {}, { kind: 'peer', name: 'n' }],
  [{ 'service.type': 'fabric-orderer' }, { id: 'i', msp: 'M' }, { kind: 'orderer', name: 'n', id: 'i', msp: 'M' }],
  [{ 'service.node.name': undefined }, {}, null],
  [{ ftl: { source: 'block' } }, {}, null],
  [{ ftl: { source: 'otlp' } }, {}, null],
])('names the writer of a record with %j', ([fields, self, writer]) => {
  expect(writerOf(stub({ 'service.node.name': 'n', ftl: {}, ...fields }), self)).toStrictEqual(writer);
});
