import { expect, it } from 'vitest';
import type { TraceRecord } from '#trace/record/record.ts';
import { chainedFields } from './streamRecord.ts';

it('treats a record as a signature only if its point is seal', () => {
  const seal = { seq: 0, chain: 'a'.repeat(64), signature: 'AA==' };
  const sealOf = (point: TraceRecord['ftl']['point']) =>
    chainedFields({
      '@timestamp': '2026-01-01T00:00:00Z',
      'service.node.name': 'peer0',
      ftl: { version: 1, point, stream: 's', seq: 1, chain: 'b'.repeat(64), seal },
    })?.seal;
  expect([sealOf('seal'), sealOf('endorse.response')]).toEqual([seal, null]);
});
