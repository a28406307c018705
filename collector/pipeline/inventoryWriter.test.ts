import { expect, it } from 'vitest';
import type { Inventory } from '#trace/checkpoints/inventory.ts';
import { readInventories } from '#trace/checkpoints/savedInventories.ts';
import { sentenceOf, verbatim } from '#trace/texts/phrases.ts';
import { InventoryWriter } from './inventoryWriter.ts';

const DOCKER: Inventory = { source: 'docker', name: 'engine', nodes: [], problems: [] };

function started() {
  const state = { now: 0, writes: 0, inventories: [DOCKER] };
  const checkpoints = new Map([['inventory:damaged', '{"savedAt":0}']]);
  const writer = new InventoryWriter({
    id: 'one',
    clock: () => state.now,
    inventories: () => state.inventories,
    write(mark) {
      state.writes++;
      checkpoints.set(...mark.checkpoint()!);
    },
  });
  writer.tick();
  return { state, writer, read: () => readInventories(checkpoints, state.now) };
}

it('saves an inventory when it changes, with its texts already rendered in both languages', () => {
  const { state, writer, read } = started();
  writer.tick();
  expect(state.writes).toBe(1);
  state.inventories = [{ ...DOCKER, problems: [sentenceOf([verbatim('denied')])] }];
  writer.tick();
  expect(read()).toMatchObject([{ problems: [verbatim({ en: 'denied.', zh: 'denied。' })] }]);
});

it('lets an inventory expire unless its collector renews it', () => {
  const { state, writer, read } = started();
  state.now = 30_000;
  expect(read()).toEqual([]);
  writer.tick();
  expect(read()).toMatchObject([DOCKER]);
});

it('clears an inventory that its source no longer has, and all inventories when the collector stops', () => {
  const { state, writer, read } = started();
  state.inventories = [{ ...DOCKER, name: 'other' }];
  writer.tick();
  expect(read()).toMatchObject([{ name: 'other' }]);
  writer.stop();
  expect(read()).toEqual([]);
});
