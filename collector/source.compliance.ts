import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { CollectorRig, range } from '#test/kit/collector/collectorRig.ts';

/** Feeds input to a source. Its items (lines, blocks or spans) have the numbers 0 to 5, and are offered in this order. */
export interface SourceFeed {
  /** Offers the items [from, to) to the running collector. If the source acknowledges items, it resolves after that. */
  offer(from: number, to: number): Promise<unknown> | void;
  /** The numbers of the stored items (default: `ftl.seq` of the records). */
  stored?(): number[];
}

/**
 * The tests that every `Source` must pass in a running collector.
 * @param connect sets `rig.options` or `rig.modules` so that the collector has this source
 */
export function sourceCompliance(name: string, connect: (rig: CollectorRig) => SourceFeed | Promise<SourceFeed>): void {
  describe(`${name} as a source`, () => {
    let rig: CollectorRig;
    let feed: SourceFeed;
    const stored = () => feed.stored?.() ?? rig.store.sequence;
    const start = () => rig.start({ logs: [], retryMs: 1, ...rig.options });
    const untilStored = async (count: number) => {
      await rig.until(() => stored().length >= count);
      await rig.collector.untilCaughtUp();
      return stored();
    };
    beforeEach(async () => {
      rig = new CollectorRig();
      feed = await connect(rig);
      await start();
    });
    afterEach(() => rig.remove());

    it('discovers input that appears after the start, and stores it in order', async () => {
      await feed.offer(0, 6);
      expect(await untilStored(6)).toEqual(range(0, 6));
    });

    it('resumes after a restart without losing or repeating an item', async () => {
      await feed.offer(0, 3);
      await untilStored(3);
      await rig.stop();
      // Clear the store, which would otherwise hide a repeated record by ignoring its known ID.
      rig.store.records.clear();
      await start();
      await feed.offer(3, 6);
      expect(await untilStored(3)).toEqual(range(3, 6));
    });

    it('is not caught up while the store fails, and loses nothing', async () => {
      let failures = 0;
      rig.store.before = (records) => {
        if (records.length > 0) {
          throw new Error(`failure ${++failures}`);
        }
      };
      const offered = feed.offer(0, 6);
      await rig.until(() => failures >= 2);
      const { caughtUp } = rig.collector.status();
      rig.store.before = () => {};
      await offered;
      expect(caughtUp).toBe(false);
      expect(await untilStored(6)).toEqual(range(0, 6));
    });

    it('reports no lag and no error when it has caught up', async () => {
      await feed.offer(0, 6);
      await untilStored(6);
      expect(rig.collector.status()).toMatchObject({ queued: 0, deadLetters: 0 });
      expect(await rig.metric('ftl_collector_lag_bytes')).toBe(0);
      expect(await rig.metric('ftl_collector_source_errors_total')).toBe(0);
    });

    it('stops while it waits for input, and leaves no metric behind', async () => {
      await rig.stop();
      expect(rig.registry.getMetricsAsArray()).toEqual([]);
    });
  });
}
