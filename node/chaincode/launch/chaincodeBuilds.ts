import { join } from 'node:path';
import { textOfError } from '#base/errorText.ts';
import { getOrMake } from '#base/getOrMake.ts';
import { ChaincodeError } from '../chaincodeError.ts';
import type { ChaincodeLog } from '../chaincodeLog.ts';
import type { PackageStore } from '../chaincodeSupport.ts';
import { type ChaincodePackage, parsePackage } from '../packages/chaincodePackage.ts';
import { readTar } from '../packages/tarArchive.ts';
import { buildFolderName, buildInto, builtBy, checkReachable, isOwnBuilder, shareBuild } from './buildFolder.ts';
import type { ProcessUser } from './childSession.ts';
import type { ChaincodeContainers } from './container/chaincodeContainers.ts';
import { unknownType } from './container/platforms.ts';
import type { Environment } from './environment.ts';
import { ExternalBuilder, type ExternalBuilderOptions } from './externalBuilder.ts';
import { buildGoProject, goProgram } from './goProject.ts';
import { buildJavaProject, javaProgram } from './javaProject.ts';
import type { Launchable } from './launchable.ts';
import { buildNodeProject, isNodeProjectComplete, nodeProgram, nodeProjectNeeds } from './nodeProject.ts';
import { parseConnection } from './serviceConnection.ts';

const NODE = 'ftl node';
const GOLANG = 'ftl golang';
const JAVA = 'ftl java';

export interface BuildOptions {
  /** Folder for builds; a Go peer uses `externalbuilder/builds` below `peer.fileSystemPath`. */
  readonly folder: string;
  readonly externalBuilders: readonly ExternalBuilderOptions[];
  readonly environment: Environment;
  /** The user that builds and runs chaincode; null for the peer's own user. */
  readonly user: ProcessUser | null;
  /** Values for `{{.name}}` in the `connection.json` of services. */
  readonly serviceNames: Readonly<Record<string, string>>;
}

export interface BuildModules {
  readonly packages: Pick<PackageStore, 'load'>;
  /** Null if chaincode runs as processes. */
  readonly containers: ChaincodeContainers | null;
  readonly log: ChaincodeLog;
}

/** Builds each installed package once. Builds survive a restart of the peer. */
export class ChaincodeBuilds {
  readonly #options: BuildOptions;
  readonly #modules: BuildModules;
  readonly #builders: readonly ExternalBuilder[];
  readonly #building = new Map<string, Promise<Launchable>>();

  constructor(options: BuildOptions, modules: BuildModules) {
    this.#options = options;
    this.#modules = modules;
    this.#builders = options.externalBuilders.map((one) => new ExternalBuilder(one, options.environment));
  }

  /**
   * Builds a package unless it is built already. Concurrent calls for the same package share one build.
   * @throws ChaincodeError `not_installed`, `build_failed`, `bad_package`, `launch_failed`
   */
  launchable(packageId: string, signal: AbortSignal): Promise<Launchable> {
    return getOrMake(this.#building, packageId, () =>
      this.#prepare(packageId, signal).finally(() => this.#building.delete(packageId)),
    );
  }

  async #prepare(packageId: string, signal: AbortSignal): Promise<Launchable> {
    try {
      return await this.#buildOrFind(packageId, signal);
    } catch (cause) {
      if (cause instanceof ChaincodeError) {
        throw cause;
      }
      throw new ChaincodeError('build_failed', textOfError(cause), { cause });
    }
  }

  async #buildOrFind(packageId: string, signal: AbortSignal): Promise<Launchable> {
    const folder = join(this.#options.folder, buildFolderName(packageId));
    const { packages, containers, log } = this.#modules;
    const one = await parsePackage(await packages.load(packageId));
    const made = await builtBy(folder);
    if (made !== null && !isOwnBuilder(made)) {
      const builder = this.#builders.find(({ name }) => name === made);
      if (builder === undefined) {
        throw new ChaincodeError(
          'build_failed',
          `chaincode '${packageId}' was already built with builder '${made}', but that builder is no longer available`,
        );
      }
      return builder.launchable(folder, packageId);
    }
    const type = one.metadata.type.toLowerCase();
    if (made === null) {
      for (const builder of this.#builders) {
        if (await buildInto(folder, builder.name, (scratch) => builder.build(one, scratch, signal))) {
          return builder.launchable(folder, packageId);
        }
      }
    }
    if (containers !== null && type !== 'ccaas') {
      return containers.launchable(one, signal);
    }
    const { environment, user } = this.#options;
    const programs = { environment, user, signal };
    const build = async (builder: string, make: (scratch: string) => Promise<true>, isComplete = true) => {
      if (made !== builder || !isComplete) {
        log.info({ chaincode: packageId, type }, 'building chaincode');
        await buildInto(folder, builder, async (scratch) => {
          // Check the permissions first. Without access to the folder, the build tool would fail to start and seem to be missing.
          await checkReachable(scratch, user);
          return make(scratch);
        });
      }
      await checkReachable(folder, user);
      await shareBuild(folder, user);
    };
    switch (type) {
      case 'ccaas':
        return { kind: 'service', service: parseConnection(await connectionOf(one), this.#options.serviceNames) };
      case 'node':
        await build(
          NODE,
          (scratch) => buildNodeProject(one.code, scratch, programs),
          await isNodeProjectComplete(folder),
        );
        for (const path of await nodeProjectNeeds(folder)) {
          await checkReachable(path, user);
        }
        return nodeProgram(folder, packageId, programs);
      case 'golang':
        await build(GOLANG, (scratch) => buildGoProject(one.code, one.metadata.path, scratch, programs));
        return goProgram(folder, packageId, programs);
      case 'java':
        await build(JAVA, (scratch) => buildJavaProject(one.code, scratch, programs));
        return javaProgram(folder, packageId, programs);
      default:
        throw unknownType(one.metadata.type);
    }
  }
}

async function connectionOf(one: ChaincodePackage): Promise<Uint8Array> {
  for await (const { name, bytes } of readTar(one.code)) {
    if (name === 'connection.json') {
      return bytes;
    }
  }
  throw new ChaincodeError('bad_package', 'connection.json not found in source folder');
}
