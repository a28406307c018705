import { existsSync } from 'node:fs';
import type { Layout } from '../layout.ts';
import type { NetworkFolder } from '../networkFolder.ts';
import { processFiles } from '../nodeProcesses.ts';
import { isPaused } from '../processIdentity.ts';
import { runningProcess } from '../processes.ts';
import { type CutPair, cutPairs } from './cutNodes.ts';
import { type MisbehavingOrderer, misbehavingOrderers } from './misbehaviour.ts';

/** The faults that are currently injected into a network. */
export interface ChaosStatus {
  readonly running: boolean;
  /** Processes that were killed, or that crashed. */
  readonly killed: readonly string[];
  readonly paused: readonly string[];
  readonly cut: readonly CutPair[];
  readonly misbehaving: readonly MisbehavingOrderer[];
}

export async function chaosStatus(folder: NetworkFolder, layout: Layout): Promise<ChaosStatus> {
  const killed: string[] = [];
  const paused: string[] = [];
  let running = false;
  for (const { name, pid: pidFile } of processFiles(folder, layout)) {
    const pid = await runningProcess(pidFile);
    running ||= pid !== null;
    if (pid !== null && (await isPaused(pid))) {
      paused.push(name);
    }
    // A leftover PID file means a kill or a crash, because FTL removes the file when it stops a process.
    if (pid === null && existsSync(pidFile)) {
      killed.push(name);
    }
  }
  return running
    ? { running, killed, paused, cut: cutPairs(folder, layout), misbehaving: await misbehavingOrderers(folder, layout) }
    : { running, killed: [], paused: [], cut: [], misbehaving: [] };
}
