import { expect, test } from 'vitest';
import type { Acknowledgement } from '../../api/types.ts';
import { acknowledgementOf } from './acknowledgementOf.ts';

const entry = (by: string, until: string | null = null) => ({
  acknowledged: true,
  until,
  note: null,
  at: '2026-11-21T09:00:00.000Z',
  by,
  verified: false,
});
const item = (subject: Acknowledgement['subject'], current: Acknowledgement['current']): Acknowledgement => ({
  subject,
  current,
  history: [],
});
const SUBJECT = { type: 'finding', code: 'mvcc_conflict', channel: 'mychannel', txId: 'a' } as const;
const KIND = { type: 'finding_kind', code: 'mvcc_conflict' } as const;
const UNTIL = Date.parse('2026-11-21T08:00:00.000Z') * 1000 + 5;

test('covers a finding by its own acknowledgement, or by an acknowledgement of its kind that includes its time', () => {
  const ofKind = item(KIND, entry('Kim', '2026-11-21T08:00:00.000005Z'));
  expect(acknowledgementOf([], SUBJECT, 0)).toBeNull();
  expect(acknowledgementOf([ofKind], SUBJECT, UNTIL)?.by).toBe('Kim');
  expect(acknowledgementOf([ofKind], SUBJECT, UNTIL + 1)).toBeNull();
  expect(acknowledgementOf([ofKind], SUBJECT, null)).toBeNull();
  expect(acknowledgementOf([ofKind], { ...SUBJECT, code: 'slow_stage' }, 0)).toBeNull();
  const own = item(SUBJECT, entry('Ann'));
  expect(acknowledgementOf([ofKind, own], SUBJECT, UNTIL + 1)?.by).toBe('Ann');
  expect(acknowledgementOf([own], { ...SUBJECT, txId: 'b' }, 0)).toBeNull();
  expect(acknowledgementOf([item(SUBJECT, null)], SUBJECT, 0)).toBeNull();
});
