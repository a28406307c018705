import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import { tryOr } from '#base/tryOr.ts';
import type { Layout } from '../layout.ts';
import type { NetworkFolder } from '../networkFolder.ts';
import { allOrderers } from '../orderers.ts';
import { runningProcess } from '../processes.ts';

export const MISBEHAVIOURS = ['censor', 'equivocate', 'forge', 'withhold'] as const;
export type Misbehaviour = (typeof MISBEHAVIOURS)[number];

/** The argument of a misbehaving orderer's process. */
export const misbehaviourPlan = z.object({
  misbehaviour: z.enum(MISBEHAVIOURS),
  /** The organisations whose transactions it censors, or from whose peers it withholds blocks. */
  mspIds: z.array(z.string()),
  /** The file to which the process writes its `MisbehaviourState`. */
  stateFile: z.string(),
});
export type MisbehaviourPlan = z.infer<typeof misbehaviourPlan>;

const misbehaviourState = z.object({
  pid: z.int(),
  misbehaviour: z.enum(MISBEHAVIOURS),
  /** Whether a peer has asked for blocks that it will not get. */
  hasVictim: z.boolean(),
});
export type MisbehaviourState = z.infer<typeof misbehaviourState>;

export function stateFileOf(folder: NetworkFolder, host: string): string {
  return join(folder.node(host).folder, 'misbehaviour.json');
}

/** Null unless the orderer's running process has written the file. No node reads the file, so any other start runs an honest orderer. */
export async function misbehaviourOf(folder: NetworkFolder, host: string): Promise<MisbehaviourState | null> {
  const state = tryOr(() => misbehaviourState.parse(JSON.parse(readFileSync(stateFileOf(folder, host), 'utf8'))), null);
  return state !== null && state.pid === (await runningProcess(folder.node(host).pid)) ? state : null;
}

export interface MisbehavingOrderer {
  readonly name: string;
  readonly misbehaviour: Misbehaviour;
}

export async function misbehavingOrderers(folder: NetworkFolder, layout: Layout): Promise<MisbehavingOrderer[]> {
  const found = await Promise.all(
    allOrderers(layout).map(async ({ orderer: { host } }) => {
      const state = await misbehaviourOf(folder, host);
      return state === null ? [] : [{ name: host, misbehaviour: state.misbehaviour }];
    }),
  );
  return found.flat();
}
