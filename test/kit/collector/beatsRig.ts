import { readFileSync } from 'node:fs';
import { filebeatEvents, LumberjackClient, type LumberjackTarget } from '#test/kit/collector/lumberjackClient.ts';
import type { BeatsOptions } from '#collector/beats/beatsOptions.ts';
import type { BeatsStatus } from '#collector/beats/beatsSource.ts';
import type { CollectorOptions } from '#collector/openSources.ts';
import { CollectorRig, ownLines } from './collectorRig.ts';

export const PLAIN = { host: '127.0.0.1', port: 0, tls: null } as const;
export const LOG = '/var/log/fabric/peer.log';

export interface LetterLine {
  readonly code: string;
  readonly reason: string;
  readonly file: string;
  readonly line: string;
}

/** A collector that receives Beats events. Its senders are disconnected when the rig is removed. */
export class BeatsRig extends CollectorRig {
  readonly #clients: LumberjackClient[] = [];

  async listen(options: Partial<BeatsOptions> = {}, more: Partial<CollectorOptions> = {}): Promise<void> {
    await this.start({
      logs: [],
      beats: { ...PLAIN, ...options },
      deadLetters: { path: this.path('dead.ndjson') },
      ...more,
    });
  }

  get status(): BeatsStatus {
    const { beats } = this.collector.status();
    if (beats === null) {
      throw new Error('no events of Beats are taken');
    }
    return beats;
  }

  async connect(more: Partial<LumberjackTarget> = {}): Promise<LumberjackClient> {
    const client = await LumberjackClient.connect({ port: this.status.port, ...more });
    this.#clients.push(client);
    return client;
  }

  /** Starts the collector, and connects its first sender. */
  async connected(options: Partial<BeatsOptions> = {}): Promise<LumberjackClient> {
    await this.listen(options);
    return this.connect();
  }

  /** Resolves when this many events have arrived and wait to be acknowledged. */
  async untilWaiting(count: number): Promise<void> {
    await this.until(() => this.status.waiting === count);
  }

  letters(): LetterLine[] {
    const lines = readFileSync(this.path('dead.ndjson'), 'utf8').trimEnd().split('\n');
    return lines.map((line) => JSON.parse(line) as LetterLine);
  }

  override async remove(): Promise<void> {
    for (const client of this.#clients.splice(0)) {
      client.cut();
    }
    await super.remove();
  }
}

/** The events of lines [from, to) of a log of our own records. */
export function events(from: number, to: number, path = LOG): object[] {
  return filebeatEvents(Buffer.from(ownLines(0, to)), path).slice(from);
}

/** Runs the event loop for some turns, so that a test can check that nothing happens. */
export async function turns(count: number): Promise<void> {
  for (let turn = 0; turn < count; turn++) {
    await new Promise((wake) => {
      setTimeout(wake, 2);
    });
  }
}
