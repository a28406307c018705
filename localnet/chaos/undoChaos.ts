import type { Layout } from '../layout.ts';
import type { NetworkFolder } from '../networkFolder.ts';
import { processFiles } from '../nodeProcesses.ts';
import { isPaused } from '../processIdentity.ts';
import { runningProcess, signalProcess, stopProcess } from '../processes.ts';
import { GRACE_MS } from '../startNodes.ts';
import { healCuts } from './cutNodes.ts';
import { misbehavingOrderers } from './misbehaviour.ts';

/** Resumes the paused processes of a network, restores its connections and stops its misbehaving orderers. It starts nothing. */
export async function undoChaos(folder: NetworkFolder, layout: Layout): Promise<void> {
  for (const { pid: pidFile } of processFiles(folder, layout)) {
    const pid = await runningProcess(pidFile);
    if (pid !== null && (await isPaused(pid))) {
      await signalProcess(pidFile, 'SIGCONT');
    }
  }
  await healCuts(folder, layout);
  const misbehaving = await misbehavingOrderers(folder, layout);
  await Promise.all(misbehaving.map(({ name }) => stopProcess(folder.node(name).pid, GRACE_MS)));
}
