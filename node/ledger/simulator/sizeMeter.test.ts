import { describe, expect, it } from 'vitest';
import { MemoryStateDatabase } from '../state/memoryStateDatabase.ts';
import { publicUpdates } from '../state/stateDatabase.compliance.ts';
import { encodeMetadata } from '#fabric/state/stateMetadata.ts';
import { TxSimulator } from './txSimulator.ts';

type Simulation = (simulator: TxSimulator) => Promise<unknown>;

const policy = new Map([['P', new Uint8Array(7)]]);
const state = new MemoryStateDatabase();
const keys = Array.from({ length: 120 }, (_, index) => [`k${String(index).padStart(3, '0')}`, 'v']);
const updates = publicUpdates(1, { ns: Object.fromEntries(keys) });
const version = { block: 1, tx: 0 };
const metadata = encodeMetadata([{ name: 'P', value: new Uint8Array(7) }]);
updates.putPublic('ns', 'guarded', { value: Uint8Array.of(1), metadata, version });
await state.apply(updates, version);

async function simulate(maxBytes: number, simulation: Simulation): Promise<void> {
  await using simulator = new TxSimulator({ txId: 'tx', maxBytes }, { state: state.snapshot(), collections: null });
  await simulation(simulator);
  simulator.results();
}

const scan =
  (start: string, end: string): Simulation =>
  async (simulator) => {
    const iterator = await simulator.getStateRange('ns', start, end);
    while ((await iterator.next()) !== null) {}
  };

const twice =
  (simulation: Simulation): Simulation =>
  (simulator) =>
    simulation(simulator).then(() => simulation(simulator));

/** What each simulation holds at most, by Fabric's rules. */
const SIZES: readonly (readonly [string, number, Simulation])[] = [
  ['a read', 384 + 3, twice((one) => one.getState('ns', '键'))],
  ['a write', 512 + 1 + 10, twice((one) => one.setState('ns', 'a', new Uint8Array(10)))],
  ['a write of a key with a policy', 512 + 7 + 136, twice((one) => one.deleteState('ns', 'guarded'))],
  ['a new policy', 512 + 1 + 136, twice((one) => one.setStateMetadata('ns', 'a', policy))],
  ['a private read', 384 + 1 + 32, twice((one) => one.getPrivateDataHash('ns', 'c', 'a'))],
  ['a private write', 512 + 2 + 10 + 64, twice((one) => one.setPrivateData('ns', 'c', 'a', new Uint8Array(10)))],
  ['a purge', 512 + 2 + 32, twice((one) => one.purgePrivateData('ns', 'c', 'a'))],
  ['a private policy', 512 + 2 + 32 + 136, twice((one) => one.setPrivateDataMetadata('ns', 'c', 'a', policy))],
  ['a short range', 512 + 8 + 3 * 132, scan('k000', 'k003')],
  ['a long range, of which hashes replace each 51 reads', 512 + 2 + 51 * 132, scan('k', 'l')],
];

const ignoring: Simulation = async (simulator) => {
  await simulator.setState('ns', 'a', new Uint8Array(1000)).catch(() => {});
  await simulator.deleteState('ns', 'a').catch(() => {});
};

describe('the limit of a read-write set', () => {
  it.each(SIZES)('counts %s as %d bytes', async (_, bytes, simulation) => {
    await simulate(bytes, simulation);
    await expect(simulate(bytes - 1, simulation)).rejects.toThrow(
      `transaction read-write set size ${bytes} exceeds the maximum allowed size ${bytes - 1}`,
    );
  });

  it('gives no result to a chaincode that ignores the error', async () => {
    await expect(simulate(1000, ignoring)).rejects.toThrow('size 1513 exceeds');
  });
});
