import { appendFileSync, writeFileSync } from 'node:fs';
import { setImmediate, setTimeout as sleep } from 'node:timers/promises';
import { expect, it, onTestFinished } from 'vitest';
import { CollectorRig, ownLines, range } from '#test/kit/collector/collectorRig.ts';
import { type Rotation, ROTATIONS, rotationSteps } from '#test/kit/collector/logRotation.ts';
import { SeededRandom } from '#test/kit/gossip/seededRandom.ts';
import { needs } from '#test/kit/setup/needs.ts';
import { simulationRuns } from '#test/kit/setup/testRuns.ts';

const WRITES = 30;

/** A log that is written and rotated while collectors with a slow store start, stop and are killed, all at random moments. */
class Race {
  readonly rig = new CollectorRig();
  readonly #path = this.rig.path('peer0.log');
  readonly #random: SeededRandom;
  #isWriting = true;

  constructor(seed: number) {
    this.#random = new SeededRandom(seed);
    this.rig.options = { logs: [`${this.#path}*`], readBytes: 4096 };
    writeFileSync(this.#path, '');
  }

  /** Returns the number of lines. */
  async write(rotation: Rotation): Promise<number> {
    let lines = 0;
    for (const _ of range(0, WRITES)) {
      const from = lines;
      lines += 1 + this.#below(12);
      appendFileSync(this.#path, ownLines(from, lines));
      if (this.#below(3) === 0) {
        await this.#rotate(rotation);
      }
      await sleep(this.#below(8));
    }
    this.#isWriting = false;
    return lines;
  }

  async collect(): Promise<void> {
    while (this.#isWriting) {
      await sleep(this.#mostlySmall(100));
      const lagMs = this.#mostlySmall(150);
      const kill = new AbortController();
      this.rig.store.before = () => sleep(lagMs).then(() => kill.signal.throwIfAborted());
      const collector = await this.rig.start({ openFiles: this.#below(3), batchRecords: 1 + this.#below(30) });
      await sleep(this.#mostlySmall(120));
      if (this.#below(2) === 0) {
        kill.abort();
      }
      const stopped = collector.stop({ signal: kill.signal });
      // A killed collector reports that it could not write its last records.
      await (kill.signal.aborted ? stopped.catch(() => undefined) : stopped);
    }
    this.rig.store.before = () => undefined;
  }

  async #rotate(rotation: Rotation): Promise<void> {
    for (const _ of rotationSteps(this.#path, rotation)) {
      for (let turns = this.#mostlySmall(30); turns > 0; turns--) {
        await setImmediate();
      }
    }
  }

  #below(limit: number): number {
    return Math.floor(this.#random.number() * limit);
  }

  #mostlySmall(limit: number): number {
    return this.#below(this.#below(limit));
  }
}

it.each(ROTATIONS)(
  'stores all lines in order if logs rotate by %s while collectors start, stop and are killed',
  { ...needs('TEST_RUNS'), timeout: 3_600_000 },
  async (rotation) => {
    for (const seed of range(0, simulationRuns(25))) {
      const race = new Race(seed);
      const { rig } = race;
      onTestFinished(() => rig.remove());
      const [lines] = await Promise.all([race.write(rotation), race.collect()]);
      await (await rig.start()).untilCaughtUp();
      await rig.stop();
      expect(rig.store.sequence, `seed ${seed}`).toEqual(range(0, lines));
    }
  },
);
