import { expect, test } from 'vitest';
import { VirtualClock } from '#test/kit/gossip/virtualClock.ts';
import { NetworkError } from '../networkError.ts';
import { type Fault, FaultSwitch, REPAIR_AFTER_MS } from './faultSwitch.ts';

function setUp(changes: Partial<Fault<string>> = {}) {
  const [clock, said, broken] = [new VirtualClock(), [] as string[], new Set<string>()];
  const faults = new FaultSwitch<string>((line) => said.push(line), clock);
  const faultOf = (kind: string): Fault<string> => ({
    kind,
    target: `the ${kind}`,
    cause: async () => void broken.add(kind),
    lasts: async () => broken.has(kind),
    repair: async () => void broken.delete(kind),
    ...changes,
  });
  faults.offer([faultOf('peer'), faultOf('chaincode')]);
  return { clock, said, broken, faults };
}

test('causes only one of two faults that are requested at once', async () => {
  const { faults, broken } = setUp();
  expect(await Promise.all([faults.cause('peer'), faults.cause('chaincode')])).toEqual([true, false]);
  expect([...broken]).toEqual(['peer']);
});

test('repairs a fault by itself at the announced time', async () => {
  const { faults, broken, clock } = setUp();
  await faults.cause('peer');
  expect(Date.parse((await faults.current())!.repairAt)).toBe(clock.now() + REPAIR_AFTER_MS);
  await clock.run(REPAIR_AFTER_MS - 1);
  expect(broken.size).toBe(1);
  await clock.run(1);
  expect([broken.size, await faults.current()]).toEqual([0, null]);
});

test('forgets a fault that something else has ended, so that its timer cannot end the next fault', async () => {
  const { faults, broken, clock } = setUp();
  await faults.cause('peer');
  broken.clear();
  await clock.run(1000);
  expect(await faults.cause('chaincode')).toBe(true);
  await clock.run(REPAIR_AFTER_MS - 1);
  expect(await faults.current()).toMatchObject({ kind: 'chaincode', state: 'broken' });
});

test('reports a failed repair, and tries it again', async () => {
  const { faults, said, clock } = setUp({ repair: () => Promise.reject(new Error('port taken')) });
  await faults.cause('peer');
  faults.repair();
  await clock.run(REPAIR_AFTER_MS);
  expect(await faults.current()).toMatchObject({ state: 'repair_failed' });
  expect(said.slice(1)).toEqual(['failed to repair the peer: port taken', 'failed to repair the peer: port taken']);
});

test('refuses a fault whose node is not running', async () => {
  const { faults } = setUp({ cause: () => Promise.reject(new NetworkError('not_ready', 'not running')) });
  expect([await faults.cause('peer'), await faults.current()]).toEqual([false, null]);
});

const untilAborted = (signal: AbortSignal) =>
  new Promise<void>((_, reject) => signal.addEventListener('abort', () => reject(new Error('aborted'))));

test('aborts a running repair when it closes, and causes no fault afterwards', async () => {
  const { faults, clock, said } = setUp({ repair: untilAborted });
  await faults.cause('peer');
  faults.repair();
  await clock.run(0);
  await faults.close();
  expect([await faults.cause('chaincode'), clock.pending, said.length]).toEqual([false, 0, 1]);
});
