import type { Logger } from 'pino';
import { BACKGROUND_CLOCK, sleep } from '#base/clock.ts';
import { repeatEvery } from '#base/repeatEvery.ts';
import { untilTick } from '#base/ticks.ts';
import { workClock } from '#base/workClock.ts';
import { type Warning, warningOf } from '#server/http/warnings.ts';
import type { Succession } from '#server/monitoring/push/alertPush.ts';
import { HEARTBEAT_PREFIX } from '#trace/checkpoints/heartbeats.ts';
import { readUnreadMarks } from '#trace/checkpoints/unreadMarks.ts';
import type { WholeReader } from '#trace/reader.ts';
import { english } from '#trace/texts/render.ts';
import { genesisBlocks } from './chains.ts';
import { findRecreation, recreationSigns } from './findRecreation.ts';
import { parseSeparation, RECREATION_TEXTS, SEPARATION_MARK, type Separation } from './separation.ts';

const LOOK_MS = 2000;
/** The check interval if FTL can only warn and cannot separate the networks, so there is no hurry. */
const WARN_LOOK_MS = 15_000;
/** A store with two chains takes longer to check, and may stay mixed. The pause grows to this multiple of a check's duration. */
const MAX_PAUSE_PER_LOOK = 100;
/** The time from the first sign of a new network until all its sources are expected to be read. */
const DECISION_MS = 60_000;
/** Alerts are held back at most this often, so that a peer that keeps rejoining a channel cannot silence them. */
const REARM_MS = 2 * DECISION_MS;
/** The interval of periodic checks for a new network. It can be long, because a new incident triggers a check at once. */
const SIGNS_LOOK_MS = 15_000;
const NOTICE_MS = 3_600_000;

/** Notices that the network was created again. It asks the store, so it works with every source, and with a collector in any thread. */
export class RecreationWatch implements Succession {
  readonly #due = Promise.withResolvers<void>();
  readonly #ending = new AbortController();
  readonly #store: WholeReader;
  readonly #logger: Logger;
  readonly #canSeparate: boolean;
  #separation: Separation | null = null;
  #isMixed = false;
  #isReplaced = false;
  #signs = 0;
  #heldSince = -Infinity;
  #genesisBlocks = 0;
  /** The number of checks since the last new genesis block. */
  #looks = 0;

  constructor(store: WholeReader, logger: Logger, canSeparate: boolean) {
    this.#store = store;
    this.#logger = logger;
    this.#canSeparate = canSeparate;
    void this.#run();
    void repeatEvery(
      SIGNS_LOOK_MS,
      this.#ending.signal,
      () => this.lookForSigns(),
      (err) => logger.debug({ err }, 'failed to check whether the network was created again'),
    );
  }

  /** Resolves when the networks should be separated. */
  get due(): Promise<void> {
    return this.#due.promise;
  }

  get isReplaced(): boolean {
    return this.#isReplaced;
  }

  get isUndecided(): boolean {
    return Date.now() - this.#heldSince < DECISION_MS;
  }

  async lookForSigns(): Promise<void> {
    const signs = this.#canSeparate ? await recreationSigns(this.#store) : 0;
    if (signs > this.#signs && Date.now() - this.#heldSince >= REARM_MS) {
      this.#heldSince = Date.now();
    }
    this.#signs = signs;
  }

  warnings(): Warning[] {
    if (this.#isMixed && !this.#canSeparate) {
      return [warningOf('genesis-block', RECREATION_TEXTS.mixed())];
    }
    const { at = -Infinity, file = '' } = this.#separation ?? {};
    return Date.now() - at < NOTICE_MS ? [warningOf('new-network', RECREATION_TEXTS.separated({ file }))] : [];
  }

  stop(): void {
    this.#ending.abort();
  }

  async #run(): Promise<void> {
    const { signal } = this.#ending;
    while (!signal.aborted) {
      const began = workClock();
      // The health check reports store failures, so they need no report here.
      const hasCompared = await this.#look().catch((err: unknown) => {
        this.#logger.debug({ err }, 'failed to compare genesis blocks');
        return false;
      });
      const rest =
        !hasCompared || (this.#isMixed && this.#canSeparate)
          ? 0
          : (workClock() - began) * Math.min(this.#looks++, MAX_PAUSE_PER_LOOK);
      await sleep(untilTick(Math.max(this.#canSeparate ? LOOK_MS : WARN_LOOK_MS, rest)), signal, BACKGROUND_CLOCK);
    }
  }

  /** Returns whether there were chains to compare. */
  async #look(): Promise<boolean> {
    const store = this.#store;
    const wasMixed = this.#isMixed;
    this.#separation = parseSeparation((await store.checkpoints(SEPARATION_MARK)).get(SEPARATION_MARK));
    const channels = genesisBlocks(await store.network()).map(({ channel }) => channel);
    this.#looks = channels.length === this.#genesisBlocks ? this.#looks : 0;
    this.#genesisBlocks = channels.length;
    if (new Set(channels).size === channels.length) {
      this.#isMixed = false;
      return false;
    }
    // Wait for unread log lines, because they may show that the earlier chain continues, or may belong in the earlier network's store.
    if (this.#canSeparate && readUnreadMarks(await store.checkpoints(HEARTBEAT_PREFIX), Date.now()).length > 0) {
      return false;
    }
    this.#isMixed = (await findRecreation(store)) !== null;
    // Waiting for a second check gives slower sources time to catch up.
    if (this.#isMixed && wasMixed && this.#canSeparate) {
      this.#isReplaced = true;
      this.#due.resolve();
    } else if (this.#isMixed && !wasMixed && !this.#canSeparate) {
      this.#logger.warn(english(RECREATION_TEXTS.mixed()));
    }
    return true;
  }
}
