import { expect, test } from 'vitest';
import { DELIVERED } from '#server/monitoring/push/receivers/receiver.ts';
import { OUTAGE, PushWorld } from '../kit/monitoring/pushWorld.ts';
import { newPlace } from './freshStore.ts';

test('sends each alert once across a restart, and when another server takes over', async () => {
  const place = newPlace();
  const world = new PushWorld();
  const first = world.start(await place.open());
  world.set('told');
  expect(await world.run(4)).toEqual(['firing told']);
  world.respond = () => OUTAGE;
  world.set('waiting');
  await world.run(2);
  world.end('waiting');
  await world.stop(first);

  world.respond = () => DELIVERED;
  const restarted = world.start(await place.open());
  await world.run(2);
  world.start(await place.open());
  world.set('new');
  expect(await world.run(24)).toEqual(['firing waiting', 'firing new']);

  world.kill(restarted);
  expect(await world.run(44)).toEqual(['resolved waiting']);
});
