import { X509Certificate } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { getOrMake } from '#base/getOrMake.ts';
import type { KeyPairSettings } from '#node/settings/tlsSettings.ts';
import { isSamePair, renewalProblem } from '#fabric/grpc/renewalProblem.ts';
import type { KeyPair, Renewable } from '#fabric/grpc/tlsMaterial.ts';
import type { LogSink } from '#base/logSink.ts';
import { BACKGROUND_CLOCK, type Clock, sleep } from '#base/clock.ts';
import { textOfError } from '#base/errorText.ts';

/** The files are read, not watched, because watchers miss replaced symbolic links and changes on network file systems. */
const POLL_MS = 1000;

/** Why the node must keep its certificate although the next one is valid; null if it need not. */
export type RenewalHold = (current: KeyPair, next: KeyPair) => string | null;

/** Loads renewed TLS certificates while a node runs. */
export class TlsRenewal {
  /** The followed files by their paths. Listeners that share the files switch certificates together. */
  readonly #files = new Map<string, FollowedFiles>();
  readonly #clock: Clock;
  #log: Pick<LogSink, 'info' | 'warn'> | null = null;

  constructor(clock: Clock = BACKGROUND_CLOCK) {
    this.#clock = clock;
  }

  /** Returns a copy of the settings whose `certificate` and `key` are always those in force. Pass it on by reference. */
  follow<T extends KeyPairSettings | null>(settings: T, hold?: RenewalHold): T {
    if (settings === null) {
      return settings;
    }
    const name = JSON.stringify(settings.files);
    const files = getOrMake(this.#files, name, () => new FollowedFiles(settings));
    const onRenewal: Renewable['onRenewal'] = (listener) => void files.listeners.push(listener);
    const live = { ...settings, onRenewal };
    files.copies.push(live);
    files.holds.push(...(hold === undefined ? [] : [hold]));
    return live;
  }

  /** Call it when all listeners run. @returns a function that stops it */
  start(log: Pick<LogSink, 'info' | 'warn'>): () => Promise<void> {
    this.#log = log;
    const stop = new AbortController();
    const run = async (): Promise<void> => {
      while (this.#files.size > 0 && !stop.signal.aborted) {
        await sleep(POLL_MS, stop.signal, this.#clock);
        await this.poll(stop.signal);
      }
    };
    const running = run();
    return () => {
      stop.abort();
      return running;
    };
  }

  /** Reads all files once. */
  async poll(signal?: AbortSignal): Promise<void> {
    await Promise.all(Array.from(this.#files.values(), (files) => files.read()));
    if (signal?.aborted !== true) {
      this.reconsider();
    }
  }

  /** Applies a certificate that was held back, if the reason for holding it is gone. */
  reconsider(): void {
    const log = this.#log;
    if (log !== null) {
      this.#files.forEach((files) => files.renew(this.#clock.now(), log));
    }
  }
}

/** What the files contain, or why they cannot be read. */
type Content = KeyPair | string;

class FollowedFiles {
  readonly copies: KeyPair[] = [];
  readonly listeners: ((pair: KeyPair) => void)[] = [];
  readonly holds: RenewalHold[] = [];
  readonly #paths: KeyPairSettings['files'];
  #current: KeyPair;
  #last: Content;
  /** Whether the last two readings were equal. A chain that is being written may be valid before it is complete. */
  #isSettled = true;
  #logged: string | null = null;

  constructor({ certificate, key, files }: KeyPairSettings) {
    this.#paths = files;
    this.#current = { certificate, key };
    this.#last = this.#current;
  }

  async read(): Promise<void> {
    const content = await readPair(this.#paths).catch(textOfError);
    const last = this.#last;
    this.#isSettled =
      typeof content === 'string' || typeof last === 'string' ? content === last : isSamePair(content, last);
    this.#last = content;
  }

  renew(now: number, log: Pick<LogSink, 'info' | 'warn'>): void {
    const next = this.#last;
    if (!this.#isSettled) {
      return;
    }
    if (typeof next !== 'string' && isSamePair(next, this.#current)) {
      this.#logged = null;
      return;
    }
    const file = this.#paths.certificate;
    const reason = typeof next === 'string' ? next : (renewalProblem(next, 'TLS', now) ?? this.#held(next));
    if (reason === null) {
      const pair = next as KeyPair;
      this.#current = pair;
      this.copies.forEach((copy) => Object.assign(copy, pair));
      const { serialNumber: serial, validToDate } = new X509Certificate(pair.certificate);
      log.info({ file, serial, expires: validToDate.toISOString() }, 'using the renewed TLS certificate');
      this.listeners.forEach((listener) => listener(pair));
    } else if (reason !== this.#logged) {
      log.warn({ file, reason }, 'keeping the previous TLS certificate');
    }
    this.#logged = reason;
  }

  #held(next: KeyPair): string | null {
    return this.holds.map((hold) => hold(this.#current, next)).find((reason) => reason !== null) ?? null;
  }
}

async function readPair(paths: KeyPairSettings['files']): Promise<KeyPair> {
  return { certificate: await readFile(paths.certificate), key: await readFile(paths.key) };
}
