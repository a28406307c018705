import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { PushWorld } from '#test/kit/monitoring/pushWorld.ts';
import { ALERT_OUTBOX_PREFIX } from '#trace/checkpoints/alertMarks.ts';
import { alertOf } from '../alerts/alerts.ts';

const SAVED = readFileSync(new URL('../../../test/vectors/alerts/outbox-1.json', import.meta.url), 'utf8');
const KEY = `${ALERT_OUTBOX_PREFIX}receiver`;

test('continues an outbox of format 1 without repeating or losing a notification', async () => {
  const world = new PushWorld();
  const setRule = (count: number) => {
    const alert = alertOf({ alertname: 'Rule', rule: 'r' }, {}, 0);
    world.rules = { alerts: [{ ...alert, findings: { count, latest: count * 10 } }], isKnown: () => true };
  };
  // The receiver already has both notifications of the rule, all incidents except `unsent`, and the resolution of `done`.
  world.checkpoints.set(KEY, SAVED);
  world.now += 80_000;
  world.set('done', { to: world.time(74_000), transactions: { lost: 2, rejected: 0, invalid: 0, delayed: 0 } });
  world.set('ending', { to: world.time(4000) });
  world.set('open');
  world.set('unsent');
  setRule(2);
  world.start();
  expect([await world.run(56), await world.run(2)]).toEqual([['firing unsent'], ['resolved ending']]);
  expect(JSON.parse(world.checkpoints.get(KEY)!)).toMatchObject({ format: 2 });

  setRule(3);
  world.end('open');
  expect(await world.run(70)).toEqual(['firing Rule', 'resolved open']);
  expect(world.received.at(-2)?.labels['notification']).toBe('3');
});
