import { hash, randomUUID } from 'node:crypto';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { textOfError } from '#base/errorText.ts';
import type { ContainerSettings } from '#node/settings/containerSettings.ts';
import { badValue } from '#node/settings/fabricConfigError.ts';
import { exists } from '../buildFolder.ts';
import type { Environment } from '../environment.ts';
import type { ChaincodeContainers, ContainersModules } from './chaincodeContainers.ts';

export interface OpenContainersOptions {
  readonly buildsFolder: string;
  readonly mspId: string;
  readonly environment: Environment;
  /** Time limit for the removal of a container. */
  readonly removeMs?: number;
}

/** Exists in the folder of builds once the peer has chosen containers. Holds the peer's `instanceId`. */
const MARKER = 'uses-containers';

/** Loads Docker's client. An engine that is down does not keep the peer from starting, but no chaincode starts without it. */
export async function openContainers(
  settings: ContainerSettings,
  { buildsFolder, mspId, environment, removeMs = 15_000 }: OpenContainersOptions,
  modules: ContainersModules,
): Promise<ChaincodeContainers> {
  const { endpoint, namePrefix } = settings;
  const { log } = modules;
  await mkdir(buildsFolder, { recursive: true });
  const { ChaincodeContainers } = await import('./chaincodeContainers.ts');
  const owner = hash(
    'sha256',
    JSON.stringify([namePrefix, mspId, buildsFolder, await instanceId(buildsFolder)]),
    'hex',
  );
  const containers = new ChaincodeContainers({ ...settings, owner, environment, removeMs }, modules);
  log.info({ endpoint }, 'chaincode runs in containers');
  containers.removeLeftovers().catch((error: unknown) => {
    log.warn({ error: textOfError(error) }, 'container engine is unavailable');
  });
  return containers;
}

/** Identifies this peer. Peers of two networks can have identical settings, and in containers even identical paths. */
async function instanceId(buildsFolder: string): Promise<string> {
  const file = join(buildsFolder, MARKER);
  let id = (await exists(file)) ? await readFile(file, 'utf8') : '';
  if (id === '') {
    id = randomUUID();
    await writeFile(file, id, { flush: true });
  }
  return id;
}

/**
 * Call this if the settings name neither an engine nor processes. A lost variable must not make a peer run chaincode without isolation.
 * @throws FabricConfigError if the peer has used containers
 */
export async function refuseLostEndpoint(buildsFolder: string): Promise<void> {
  if (await exists(join(buildsFolder, MARKER))) {
    throw badValue(
      'vm.endpoint is not set, but this peer has used a container engine before. Set vm.endpoint again, or set ftl.chaincode.runAs to process, which runs chaincode without isolation',
    );
  }
}
