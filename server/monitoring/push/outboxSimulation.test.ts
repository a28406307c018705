import { expect, test } from 'vitest';
import { StoreError } from '#store/errors.ts';
import { OUTAGE, PushWorld, statusOf } from '#test/kit/monitoring/pushWorld.ts';
import { Dice } from '#test/kit/simulation/dice.ts';
import { simulationSeeds } from '#test/kit/simulation/seeds.ts';
import { DELIVERED, fingerprintOf, type PushedAlert } from './receivers/receiver.ts';

const STEPS = 150;
const FULL = new StoreError('disk_full', 'full');

test.each(simulationSeeds(6))(
  'sends each incident once as firing and then as resolved, despite outages, kills and a full disk (seed %i)',
  async (seed) => {
    const dice = new Dice(seed);
    const world = new PushWorld({ batchSize: dice.pick([1, 5]), minPauseMs: dice.pick([0, 3000]) });
    // Two servers cannot agree on a sender while the disk is full.
    const servers = seed % 3 === 0 ? 2 : 1;
    const unnoted = new Set<PushedAlert>();
    const openIds = () => [...world.incidents.values()].filter(({ to }) => to === null).map(({ id }) => id);
    let [isDown, pausedUntil, earlyRequests] = [false, 0, 0];
    world.start();
    await world.run(10);
    world.respond = () => {
      earlyRequests += Number(world.now < pausedUntil);
      const retryAfterMs = isDown ? dice.pick([null, 45_000]) : null;
      pausedUntil = world.now + (retryAfterMs ?? 0);
      return isDown ? { ...OUTAGE, retryAfterMs } : DELIVERED;
    };
    world.dies = (alerts) => {
      const dies = dice.chance(alerts.length > 0 ? 0.1 : 0.01);
      alerts.forEach((alert) => dies && unnoted.add(alert));
      return dies;
    };

    for (let step = 0; step < STEPS; step++) {
      openIds().forEach((id) => dice.chance(0.15) && world.end(id));
      if (step === 0 || dice.chance(0.12)) {
        world.set(`incident-${step}`);
      }
      isDown = dice.chance(isDown ? 0.9 : 0.04);
      world.writeError = servers === 1 && dice.chance(world.writeError === null ? 0.03 : 0.9) ? FULL : null;
      for (const server of world.servers) {
        if (dice.chance(0.03)) {
          world.kill(server);
        } else if (dice.chance(0.02)) {
          await world.stop(server);
        }
      }
      if (world.servers.size < servers && dice.chance(0.4)) {
        world.start();
      }
      await world.run(12);
    }
    isDown = false;
    world.writeError = null;
    world.dies = () => false;
    openIds().forEach((id) => world.end(id));
    if (world.servers.size === 0) {
      world.start();
    }
    await world.run(360);

    // A message may be repeated only if its sender died before saving the delivery. Changed labels would show up as a second history.
    const histories = Array.from(
      Map.groupBy(world.received, ({ labels }) => fingerprintOf(labels)).values(),
      (all) => ({
        id: all[0]!.labels['incident'],
        told: all
          .filter((alert) => !unnoted.has(alert))
          .map(statusOf)
          .join(' '),
      }),
    );
    expect(histories.flatMap(({ id, told }) => (id === undefined ? [] : `${id} ${told}`)).toSorted()).toEqual(
      [...world.incidents.keys()].map((id) => `${id} firing resolved`).toSorted(),
    );
    expect(histories.find(({ id }) => id === undefined)?.told ?? '').toMatch(/^(?:firing resolved ?)*$/);
    expect(earlyRequests).toBe(0);
  },
);
