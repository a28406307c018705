import { getOrMake } from '#base/getOrMake.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { BlockValidator } from '#fabric/validation/blockValidator.ts';
import type { TraceRecord } from '#trace/record/record.ts';
import { isFabricX } from '../blocks/fabricX.ts';
import { ChannelVerifier } from './channelVerifier.ts';
import { hashExpiredNames } from './runState.ts';
import type {
  Damage,
  Delivered,
  FetchBlock,
  OpenVerifier,
  Verifier,
  VerifierReport,
  VerifierSetUp,
} from './verifierApi.ts';
import { deleteVerifierFile, isDamage, VerifierFile } from './verifierFile.ts';

const NAMES_A_STEP = 10_000;

function withView(delivered: Delivered): Delivered<BlockView> {
  const { block } = delivered;
  return { ...delivered, block: block instanceof BlockView ? block : BlockView.fromParts(block) };
}

/** Runs the verifier in the calling thread. */
export const openFileVerifier: OpenVerifier = async (setUp, fetch) => {
  const verifier = new FileVerifier(setUp, fetch);
  try {
    await verifier.adopt();
    return verifier;
  } catch (error) {
    await verifier.close();
    throw error;
  }
};

class FileVerifier implements Verifier {
  readonly #setUp: VerifierSetUp;
  readonly #fetch: FetchBlock;
  readonly #db: VerifierFile;
  readonly #validator = new BlockValidator({ isRecorded: true });
  readonly #channels = new Map<string, ChannelVerifier>();
  readonly #changed = new Set<string>();
  #reported = { id: '', lastFault: 0 };

  constructor(setUp: VerifierSetUp, fetch: FetchBlock) {
    this.#setUp = setUp;
    this.#fetch = fetch;
    try {
      this.#db = new VerifierFile(setUp.path);
    } catch (error) {
      if (!isDamage(error) || setUp.path === null) {
        throw error;
      }
      deleteVerifierFile(setUp.path);
      this.#db = new VerifierFile(setUp.path);
    }
  }

  adopt(): Promise<void> {
    return this.#guard(() => this.#db.adopt([...this.#setUp.stored.keys()]));
  }

  take(items: readonly (Delivered | Damage)[]): Promise<VerifierReport> {
    return this.#change(async () => {
      for (const item of items) {
        if ('after' in item) {
          this.#channel(item.channel).noteDamage(item);
          continue;
        }
        const { channel, block, taking, ...origin } = withView(item);
        // In a chain of Fabric, a forged block must not evade the checks by looking like one of Fabric-X.
        if (this.#channels.get(channel)?.progress.isFabric !== true && isFabricX(block)) {
          continue;
        }
        // A changed block may name another channel.
        const linked = block.dataHashMatches
          ? undefined
          : this.#channels.entries().find(([, one]) => one.runBefore(block));
        await this.#channel(linked?.[0] ?? channel).take(block, origin, taking);
      }
    });
  }

  async expire(before: number): Promise<VerifierReport> {
    const db = this.#db;
    const step = async (isOutdated: boolean) => {
      if (isOutdated) {
        this.#reload();
      }
      return hashExpiredNames(db, before, NAMES_A_STEP);
    };
    while ((await this.#guard(() => db.change(step))) === NAMES_A_STEP) {
      // Other processes get the file between two steps.
    }
    const report = await this.#change(async () => {
      db.run('UPDATE fault SET record = NULL WHERE time < ? AND record IS NOT NULL', before);
      for (const [name, { progress }] of this.#channels) {
        for (const span of progress.faults.filter(({ from }) => from < before)) {
          const { reason: _reason, tx: _tx, ...rest } = span.fault;
          span.fault = rest;
          this.#changed.add(name);
        }
      }
    });
    db.emptyLog();
    return report;
  }

  async close(): Promise<void> {
    this.#db.close();
  }

  #channel(name: string): ChannelVerifier {
    this.#changed.add(name);
    const fetch = async (channel: string, number: number) => {
      const found = await this.#fetch(channel, number);
      return found && withView(found);
    };
    return getOrMake(
      this.#channels,
      name,
      () => new ChannelVerifier(name, { db: this.#db, validator: this.#validator, fetch }),
    );
  }

  #reload(): void {
    this.#channels.clear();
    this.#changed.clear();
    this.#db.all('SELECT name FROM channel').forEach(([name]) => this.#channel(name as string));
  }

  async #change(work: () => Promise<void>): Promise<VerifierReport> {
    const report = await this.#guard(() =>
      this.#db.change(async (isOutdated) => {
        if (isOutdated) {
          this.#reload();
        }
        await work();
        return this.#report();
      }),
    );
    this.#reported = { id: report.id, lastFault: report.lastFault };
    this.#changed.clear();
    return report;
  }

  #report(): VerifierReport {
    const db = this.#db;
    const { id } = db;
    const after = this.#reported.id === id ? this.#reported.lastFault : (this.#setUp.stored.get(id) ?? 0);
    const rows = db.all('SELECT key, id, record FROM fault WHERE key > ? ORDER BY key', after) as [
      number,
      string,
      string | null,
    ][];
    return {
      id,
      channels: Array.from(this.#changed, (name) => {
        const channel = this.#channels.get(name)!;
        channel.save();
        const { genesis, runs, copies, faults, doubts } = channel.progress;
        const shown = runs.map(({ key: _key, isEnded: _isEnded, ...run }) => run);
        return {
          name,
          results: structuredClone({ genesis, runs: shown, copies, faults, doubts }),
          wanted: channel.wanted(),
        };
      }),
      faults: rows.flatMap(([, own, record]) =>
        record === null ? [] : { id: own, record: JSON.parse(record) as TraceRecord },
      ),
      lastFault: rows.at(-1)?.[0] ?? after,
    };
  }

  /** A damaged file is deleted, so that the next verifier begins again. */
  async #guard<T>(work: () => Promise<T>): Promise<T> {
    try {
      return await work();
    } catch (error) {
      if (isDamage(error) && this.#setUp.path !== null) {
        this.#db.close();
        deleteVerifierFile(this.#setUp.path);
      }
      throw error;
    }
  }
}
