import { expect, test } from 'vitest';
import { ALERTS } from '#test/kit/monitoring/ruleFiles.ts';
import { OWN_ALERT_NAMES } from '../alerts/ownAlerts.ts';
import { SAME_FAULT } from './sameFault.ts';

test('names only alerts that exist', () => {
  const known = new Set([...ALERTS.map(({ alert }) => alert), ...OWN_ALERT_NAMES]);
  const names = SAME_FAULT.flatMap(([causes, repeats]) => [causes, repeats].flat());
  expect(names.filter((name) => name.startsWith('Ftl') && !known.has(name))).toEqual([]);
});

const repeatsOf = (name: string) =>
  SAME_FAULT.flatMap(([causes, repeats]) => (causes.some((cause) => cause === name) ? repeats : []));

test('has no cycle of alerts that inhibit each other, which would hide them all', () => {
  let level = ALERTS.map(({ alert }) => alert);
  for (const _ of SAME_FAULT) {
    level = [...new Set(level.flatMap(repeatsOf))].filter((name) => name.startsWith('Ftl'));
  }
  expect(level).toEqual([]);
});
