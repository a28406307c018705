import { existsSync } from 'node:fs';
import { readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { getSystemErrorMessage } from 'node:util';
import * as z from 'zod';
import { replaceFile, syncFolder } from '#base/durableFile.ts';
import { textOfError } from '#base/errorText.ts';
import { tryParseJson } from '#base/json.ts';
import type { LogSink } from '#base/logSink.ts';
import { nullIfMissing } from '#base/nullIfMissing.ts';
import { CHANNEL_ID } from '#fabric/blockFiles/channelId.ts';
import type { LedgerFolders } from '../ledgerFolders.ts';
import { BlockCut, cutBlockFiles } from './blockCut.ts';
import { MaintenanceError } from './maintenanceError.ts';

const channelId = z.string().regex(CHANNEL_ID);

/**
 * What a command changes. It is stored before the first change and removed after the last, and each step can be repeated. So the next
 * command or the next start of the peer completes a command that was killed.
 */
const Plan = z.object({
  format: z.literal(1),
  /** The command line, including its flags. */
  command: z.string(),
  steps: z.array(
    z.discriminatedUnion('action', [
      z.object({ action: z.literal('rebuild'), channelId, cut: BlockCut.optional() }),
      z.object({ action: z.literal('remove'), channelId }),
    ]),
  ),
});
type Plan = z.infer<typeof Plan>;
export type Step = Plan['steps'][number];

export interface PlanModules {
  readonly folders: LedgerFolders;
  readonly log: LogSink;
  /** Deletes a channel's databases in CouchDB, if it has any. */
  readonly dropRemoteState: (channelId: string) => Promise<void>;
}

const pathOf = ({ ledgers }: LedgerFolders): string => join(ledgers, 'ftlMaintenance.json');

/** Whether a command was interrupted, so that {@link completePlan} will change the ledgers. */
export const hasPendingPlan = (folders: LedgerFolders): boolean => existsSync(pathOf(folders));

/** The caller holds the lock. @throws MaintenanceError `incomplete` */
export async function runPlan(command: string, steps: readonly Step[], modules: PlanModules): Promise<void> {
  const plan: Plan = { format: 1, command, steps: [...steps] };
  await replaceFile(pathOf(modules.folders), JSON.stringify(plan));
  await carryOut(plan, modules);
}

/**
 * The caller holds the lock.
 * @returns the command that was interrupted; null if there was none
 * @throws MaintenanceError `incomplete`
 */
export async function completePlan(modules: PlanModules): Promise<string | null> {
  const path = pathOf(modules.folders);
  const text = await readFile(path, 'utf8').catch(nullIfMissing);
  if (text === null) {
    return null;
  }
  const plan = Plan.safeParse(tryParseJson(text)).data;
  if (plan === undefined) {
    throw new MaintenanceError('incomplete', `${path} is damaged, or a later release wrote it`);
  }
  modules.log.warn({}, `completing the interrupted command: peer node ${plan.command}`);
  await carryOut(plan, modules);
  return plan.command;
}

async function carryOut({ command, steps }: Plan, { folders, dropRemoteState }: PlanModules): Promise<void> {
  try {
    for (const step of steps) {
      if (step.action === 'remove') {
        await dropRemoteState(step.channelId);
        await folders.remove(step.channelId);
        continue;
      }
      await folders.removeDatabases(step.channelId);
      if (step.cut !== undefined) {
        await cutBlockFiles(folders.blockFiles(step.channelId), step.cut);
      }
    }
  } catch (cause) {
    throw new MaintenanceError(
      'incomplete',
      `peer node ${command} is incomplete: ${reasonOf(cause)}. Remove the cause, then repeat the command or start the peer`,
      { cause },
    );
  }
  await rm(pathOf(folders));
  await syncFolder(folders.ledgers);
}

function reasonOf(error: unknown): string {
  const { path, errno = 0 } = error as NodeJS.ErrnoException;
  return path === undefined || errno >= 0 ? textOfError(error) : `${path}: ${getSystemErrorMessage(errno)}`;
}
