import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { playRecording } from '#collector/recording/player.ts';
import { readRecording } from '#collector/recording/recording.ts';
import { RecordChain } from '#trace/record/recordChain.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { ECS_VERSION, traceIdOf, type TraceRecord } from '#trace/record/record.ts';
import { treeCpuMs } from '../processUse.ts';

/** A real or simulated network that `ftl start` can follow. */
export interface Source {
  /** The flags with which `ftl start` follows it. */
  readonly flags: readonly string[];
  /** Sends about this many transactions. Resolves with a lower bound of their number when the last is committed. */
  run(transactions: number): Promise<number>;
  /** Milliseconds of CPU that the nodes have used so far. */
  readonly nodesCpuMs?: () => number;
}

export interface LiveNetwork {
  readonly logs: readonly string[];
  readonly deliver: string;
  /** A shell command that sends `$TRANSACTIONS` transactions and ends when they are committed. */
  readonly load: string;
  readonly pids: readonly number[];
}

export function liveNetwork({ logs, deliver, load, pids }: LiveNetwork): Source {
  return {
    flags: ['--logs', ...logs, '--deliver', deliver],
    async run(transactions) {
      const env = { ...process.env, TRANSACTIONS: String(transactions) };
      const [status] = await once(spawn(load, { shell: true, env, stdio: ['ignore', 2, 2] }), 'exit');
      if (status !== 0) {
        throw new Error(`the command of --load ended with status ${status}`);
      }
      return transactions;
    },
    ...(pids.length > 0 && { nodesCpuMs: () => pids.reduce((sum, pid) => sum + treeCpuMs(pid), 0) }),
  };
}

/** Replays the whole recording at its original pace, regardless of the requested number of transactions. */
export function replayedNetwork(recording: string, into: string): Source {
  const [logs, blocks] = [join(into, 'logs'), join(into, 'blocks')];
  for (const folder of [logs, blocks]) {
    mkdirSync(folder, { recursive: true });
  }
  return {
    flags: ['--logs', join(logs, '*.log'), '--blocks', blocks],
    async run() {
      await playRecording({ recording, into, headStart: 0 }).finished;
      // The first block has no trace.
      return [...readRecording(recording).blocks.values()].reduce(
        (sum, bytes) => sum + BlockView.fromBytes(bytes).data.length,
        -1,
      );
    },
  };
}

export interface GeneratedNetwork {
  readonly recordsOf: (block: number) => Iterable<TraceRecord>;
  readonly blockSize: number;
  /** Transactions per second. It may change between runs. */
  rate: number;
}

const TICK_MS = 50;

/** Writes records as FTL's own nodes do: a file for each node, numbered and chained, with the present time. */
export function generatedNetwork(network: GeneratedNetwork, into: string): Source {
  const { recordsOf, blockSize } = network;
  mkdirSync(into, { recursive: true });
  const chains = new Map<string, RecordChain>();
  let written = 0;

  const linesOf = (block: number, lines: Map<string, string>): void => {
    const records = [...recordsOf(block)];
    const shift = Date.now() - Math.max(...records.map((record) => Date.parse(record['@timestamp'])));
    for (const { '@timestamp': time, ftl, ...others } of records) {
      const node = others['service.node.name']!;
      const line = JSON.stringify({
        'log.level': 'info',
        '@timestamp': `${new Date(Date.parse(time) + shift).toISOString().slice(0, -1)}000Z`,
        'log.logger': 'ftl.trace',
        'ecs.version': ECS_VERSION,
        ...others,
        ...(ftl.tx_id !== undefined && { 'trace.id': traceIdOf(ftl.channel ?? '', ftl.tx_id) }),
        ftl,
      });
      const chain = chains.get(node) ?? new RecordChain(node, '0123456789abcdef');
      chains.set(node, chain);
      lines.set(node, (lines.get(node) ?? '') + chain.add(`${line}\n`));
    }
  };

  return {
    flags: ['--logs', join(into, '*.log')],
    async run(transactions) {
      const [first, blocks, began] = [written, Math.ceil(transactions / blockSize), performance.now()];
      while (written < first + blocks) {
        await delay(TICK_MS);
        const due =
          first + Math.min(blocks, Math.floor(((performance.now() - began) * network.rate) / 1000 / blockSize));
        const lines = new Map<string, string>();
        while (written < due) {
          linesOf(++written, lines);
        }
        for (const [node, text] of lines) {
          appendFileSync(join(into, `${node}.log`), text);
        }
      }
      return blocks * blockSize;
    },
  };
}
