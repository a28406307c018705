import { hash, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import { connect } from 'node:net';
import { join } from 'node:path';
import { textOfError } from '#base/errorText.ts';
import type { ContainerSettings } from '#node/settings/containerSettings.ts';
import { builtBy, exists, isOwnBuilder } from '../buildFolder.ts';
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

/**
 * Decides whether chaincode runs in containers, and only then loads Docker's client. An engine that is down does not keep the peer from
 * starting.
 * @returns null if chaincode runs as processes
 */
export async function openContainers(
  settings: ContainerSettings,
  { buildsFolder, mspId, environment, removeMs = 15_000 }: OpenContainersOptions,
  modules: ContainersModules,
): Promise<ChaincodeContainers | null> {
  const { endpoint, sampleSocket, namePrefix } = settings;
  const { log } = modules;
  await mkdir(buildsFolder, { recursive: true });
  const reason = sampleSocket === null ? null : await reasonForProcesses(sampleSocket, buildsFolder);
  if (reason !== null) {
    log.warn(
      { endpoint, reason },
      'chaincode runs as processes, although vm.endpoint is set. Set ftl.chaincode.runAs to container or process',
    );
    return null;
  }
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
 * A peer keeps its first choice between containers and processes. Otherwise a late engine would make it run chaincode without isolation.
 */
async function reasonForProcesses(socketPath: string, buildsFolder: string): Promise<string | null> {
  if (await exists(join(buildsFolder, MARKER))) {
    return null;
  }
  const builders = await Promise.all((await readdir(buildsFolder)).map((name) => builtBy(join(buildsFolder, name))));
  if (builders.some((name) => name !== null && isOwnBuilder(name))) {
    return 'this peer has run chaincode as processes before';
  }
  const socket = connect(socketPath);
  try {
    await once(socket, 'connect');
    return null;
  } catch (error) {
    return textOfError(error);
  } finally {
    socket.destroy();
  }
}
