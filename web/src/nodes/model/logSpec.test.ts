import { expect, test } from 'vitest';
import { changeWords, costsMuch } from './logSpec.ts';

const now = Date.parse('2026-11-21T00:20:00Z');
const change = (until: string, problem: string | null = null) => ({
  change: { spec: 'gossip=debug:info', restores: 'info', until, by: 'operator', problem },
});

test('says who changed the specification, how long it applies, and which specification is restored', () => {
  expect(changeWords(change('2026-11-21T00:30:04Z'), now)).toMatch(
    /^Changed by operator until \d\d:\d0 \(10 min left\)\. Then info is restored\.$/,
  );
  expect(changeWords(change('2026-11-21T00:20:20Z'), now)).toMatch(/\(less than a minute left\)/);
  expect(changeWords({ change: null }, now)).toBeNull();
  expect(changeWords(change('2026-11-21T00:19:00Z', 'peer0 is unreachable: connection refused'), now)).toBe(
    'Changed by operator. Restoring info failed: peer0 is unreachable: connection refused. FTL will retry.',
  );
});

test('treats a specification with debug level as costly', () => {
  expect(costsMuch('gossip=debug:info')).toBe(true);
  expect(costsMuch('info')).toBe(false);
});
