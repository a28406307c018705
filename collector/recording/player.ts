import { appendFileSync, mkdirSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { appendTo } from '#base/getOrMake.ts';
import { expiryNotice, readRecording, type Recording, shiftLine } from './recording.ts';

export interface PlayerOptions {
  /** Folder of the recording, with `logs/` and `blocks/`. */
  readonly recording: string;
  /** Target folder for `logs/` and `blocks/`. */
  readonly into: string;
  /** The part of the recording that is written immediately, in milliseconds. The rest follows at the original pace. */
  readonly headStart: number;
}

export interface Player {
  /** Sources for a collector. */
  readonly logs: string;
  readonly blocks: string;
  /** What the user must know about the recording's certificates, once they are near their expiry. */
  readonly notice: string | null;
  /** Resolves when the last line is written or the player is stopped. */
  readonly finished: Promise<void>;
  stop(): void;
}

const TICK_MS = 100;
const COMMITTED = /Committed block \[(\d+)\] with/;

/**
 * Replays a recorded network in real time. Log lines are appended with shifted timestamps, and each block appears when its first peer has
 * committed it. Timestamps in blocks are not changed, because they are signed.
 */
export function playRecording(options: PlayerOptions): Player {
  const recording = readRecording(options.recording);
  const logs = join(options.into, 'logs');
  const blocks = join(options.into, 'blocks');
  mkdirSync(logs, { recursive: true });
  mkdirSync(blocks, { recursive: true });

  const first = recording.lines.find((line) => line.at > 0)?.at ?? 0;
  const began = Date.now();
  const shift = began - options.headStart - first;
  const written = new Set<number>();
  let next = 0;

  const playUntil = (time: number): void => {
    const pending = new Map<string, string[]>();
    for (; next < recording.lines.length; next += 1) {
      const line = recording.lines[next];
      if (line === undefined || line.at > time) {
        break;
      }
      appendTo(pending, line.file, shiftLine(line.text, shift));
      const number = COMMITTED.exec(line.text)?.[1];
      if (number !== undefined) {
        writeBlock(Number(number), recording, blocks, written);
      }
    }
    for (const [file, texts] of pending) {
      appendFileSync(join(logs, file), `${texts.join('\n')}\n`);
    }
  };

  const { promise: finished, resolve } = Promise.withResolvers<void>();
  writeBlock(0, recording, blocks, written);
  playUntil(first + options.headStart);
  const timer = setInterval(() => {
    playUntil(first + options.headStart + Date.now() - began);
    if (next >= recording.lines.length) {
      stop();
    }
  }, TICK_MS);
  const stop = (): void => {
    clearInterval(timer);
    resolve();
  };
  return { logs: join(logs, '*.log'), blocks, notice: expiryNotice(recording, began), finished, stop };
}

function writeBlock(number: number, recording: Recording, folder: string, written: Set<number>): void {
  const bytes = recording.blocks.get(number);
  if (bytes === undefined || written.has(number)) {
    return;
  }
  written.add(number);
  // Rename the file after writing, so that the collector never reads an incomplete block.
  const path = join(folder, `block_${number}.pb`);
  writeFileSync(`${path}.part`, bytes);
  renameSync(`${path}.part`, path);
}
