import { getOrMake } from '#base/getOrMake.ts';
import { type ContainerContext, LEDGER_KEY_PREFIX } from '../containerContext.ts';
import { Failure } from '../failure.ts';
import type { FollowedPeer } from '../followedContainer.ts';
import { ChannelFiles } from './channelFiles.ts';
import { copiedLedger, type LedgerAccess, localLedger } from './ledgerAccess.ts';
import type { LedgerIntake } from './ledgerIntake.ts';

const LEDGER_FILE = /^([^/\\]+)[/\\]blockfile_(\d+)$/;
/** Rate limits for copying bytes that were read before. A peer that only repeats another peer's blocks can wait longer. */
const BYTES_PER_MS = { useful: 8000, redundant: 500 };
const MAX_FAILURES = 3;

/** Reads a peer's ledger files, directly if they are on this machine, and otherwise through the container platform. */
export class PeerFiles {
  readonly failure: Failure;
  readonly #peer: FollowedPeer;
  readonly #intake: LedgerIntake;
  readonly #context: ContainerContext;
  readonly #channels = new Map<string, ChannelFiles>();
  #access: LedgerAccess | null | undefined;
  /** The states of the folder at the last two checks. A channel's file appears after its folder, so each change is listed twice. */
  #listed: readonly (string | null)[] = [];
  #activity = '';
  #pausedUntil = 0;

  constructor(peer: FollowedPeer, intake: LedgerIntake, context: ContainerContext) {
    this.#peer = peer;
    this.#intake = intake;
    this.#context = context;
    this.failure = new Failure(context);
  }

  get isUnreadable(): boolean {
    return this.#access === null || this.failure.count >= MAX_FAILURES;
  }

  /** Whether any channel has ever existed. This tells a new peer from a peer whose files vanish as its container is removed. */
  get hasHadChannel(): boolean {
    return this.#channels.values().some(({ hasExisted }) => hasExisted);
  }

  get channels(): string[] {
    return [...this.#channels].flatMap(([name, { exists }]) => (exists ? [name] : [])).toSorted();
  }

  /**
   * Never rejects.
   * @param isThorough whether to read even if the log shows no new block
   */
  async look(isThorough: boolean, signal: AbortSignal): Promise<void> {
    const { host, ledger } = this.#peer;
    const { platform } = this.#context;
    const activity = `${host.blockRecords} ${host.container.run?.exit?.at} ${host.reconnections}`;
    const hasNews = activity !== this.#activity || (this.failure.count > 0 && !this.isUnreadable);
    // Read a stopped peer's ledger only on news. It does not change, and a request for it can make the container's removal fail.
    const isDue = host.isRunning ? isThorough || (hasNews && !this.isUnreadable) : hasNews;
    if (!isDue || performance.now() < this.#pausedUntil) {
      return;
    }
    this.#activity = activity;
    try {
      if (this.#access === undefined || this.failure.count > 0) {
        // While reads fail, alternate between local access and access through the platform.
        const local =
          this.#access?.isCopied === false ? null : await platform.localPath?.(host.container, ledger.folder);
        const copied = platform.stat === undefined ? null : copiedLedger(platform, host.container, ledger.folder);
        this.#access = typeof local === 'string' ? localLedger(local) : copied;
      }
      if (this.#access !== null) {
        await this.#findChannels(this.#access);
        await this.#read(this.#access, signal);
        this.failure.clear();
      }
    } catch (error) {
      this.failure.note(error);
    }
  }

  async #findChannels(access: LedgerAccess): Promise<void> {
    const state = await access.stateOf('');
    if (state !== null && state !== this.#listed[0]) {
      // Sort in descending order, so that the first file of a channel comes last.
      for (const path of (await access.list()).toSorted().toReversed()) {
        const [, channel, file] = LEDGER_FILE.exec(path) ?? [];
        if (channel !== undefined) {
          this.#channel(channel).firstFile = Number(file);
        }
      }
    }
    this.#listed = [this.#listed[1] ?? null, state];
    this.#peer.host.channels.forEach((channel) => this.#channel(channel));
  }

  async #read(access: LedgerAccess, signal: AbortSignal): Promise<void> {
    const { decoded } = this.#intake;
    const errors: unknown[] = [];
    let passed = 0;
    for (const channel of this.#channels.values()) {
      signal.throwIfAborted();
      try {
        passed += await channel.read(access, signal);
      } catch (error) {
        // Collect the error and continue, so that a damaged channel does not hide the other channels.
        errors.push(error);
      }
    }
    const rate = this.#intake.decoded > decoded ? BYTES_PER_MS.useful : BYTES_PER_MS.redundant;
    this.#pausedUntil = access.isCopied ? performance.now() + passed / rate : 0;
    if (errors.length > 0) {
      throw errors[0];
    }
  }

  #channel(name: string): ChannelFiles {
    const { host, node } = this.#peer;
    const key = LEDGER_KEY_PREFIX + [this.#context.platform.name, host.container.workload, node.name, name].join(' ');
    return getOrMake(
      this.#channels,
      name,
      () =>
        new ChannelFiles(
          { key, channel: name, copy: `${node.name} (${host.container.workload})`.replace(` (${node.name})`, '') },
          this.#intake,
        ),
    );
  }
}
