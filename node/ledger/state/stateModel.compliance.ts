import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { collect, KEYS, value } from '#test/kit/state/stateEntries.ts';
import { compareKeys } from '#fabric/state/keyOrder.ts';
import type { VersionedEntry } from '#fabric/state/stateReader.ts';
import type { StateDatabase } from './stateDatabase.ts';
import { StateUpdates } from '#fabric/state/stateUpdates.ts';

interface ModelOptions {
  /** Resolves when readers see a write that was made while a snapshot is open. */
  readonly visible: (write: Promise<void>) => Promise<void>;
  readonly storedKeys: readonly string[];
  readonly runs: number;
}

/** The part of `stateDatabaseCompliance` that compares a database with a model on generated batches. */
export function stateModelCompliance(
  open: () => Promise<StateDatabase>,
  { visible, storedKeys, runs }: ModelOptions,
): void {
  it('agrees with a plain sorted table after any sequence of batches', async () => {
    const name = fc.constantFrom('', 'ns', 'ns$', 'nt', 'ns$$pc');
    const key = fc.constantFrom(...KEYS, '');
    const change = fc.record({
      name,
      key: fc.constantFrom(...storedKeys),
      to: fc.option(fc.constantFrom('1', '2', '3')),
      metadata: fc.boolean(),
    });
    await fc.assert(
      fc.asyncProperty(
        fc.array(fc.array(change, { maxLength: 8 }), { maxLength: 8 }),
        fc.nat(8),
        fc.record({ name, start: key, end: key, size: fc.nat(5) }),
        async (batches, snapshotAt, { name: asked, start, end, size }) => {
          await using db = await open();
          const model = new Map<string, VersionedEntry>();
          let snapshot = db.snapshot();
          let modelThen = new Map(model);
          for (const [index, batch] of batches.entries()) {
            const updates = new StateUpdates();
            const version = { block: index, tx: batch.length };
            for (const { name: namespace, key: one, to, metadata } of batch) {
              const held = to === null ? null : value(to);
              const described = to === null || !metadata ? null : value('m');
              updates.putPublic(namespace, one, { value: held, metadata: described, version });
              const id = JSON.stringify([namespace, one]);
              if (held === null) {
                model.delete(id);
              } else {
                model.set(id, { namespace, key: one, value: held, metadata: described, version });
              }
            }
            await visible(db.apply(updates, version));
            if (index === snapshotAt) {
              await snapshot.close();
              snapshot = db.snapshot();
              modelThen = new Map(model);
            }
          }
          for (const [reader, expected] of [
            [db, model],
            [snapshot, modelThen],
          ] as const) {
            const within = [...expected.values()]
              .filter(
                (entry) =>
                  entry.namespace === asked &&
                  compareKeys(entry.key, start) >= 0 &&
                  (end === '' || compareKeys(entry.key, end) < 0),
              )
              .toSorted((first, second) => compareKeys(first.key, second.key));
            expect(await collect(reader.range(asked, start, end))).toEqual(within);
            expect(await reader.page(asked, start, end, size)).toEqual({
              entries: size === 0 ? within : within.slice(0, size),
              bookmark: size === 0 ? '' : (within[size]?.key ?? ''),
            });
            const keys = storedKeys.map((one) => ({ namespace: asked, key: one }));
            const found = keys.map((one) => expected.get(JSON.stringify([asked, one.key])) ?? null);
            expect(await reader.getVersions(keys)).toEqual(found.map((one) => one?.version ?? null));
            expect((await reader.getMany(keys)).map((one) => one?.metadata ?? null)).toEqual(
              found.map((one) => one?.metadata ?? null),
            );
          }
          await snapshot.close();
        },
      ),
      { numRuns: runs },
    );
  });
}
