import { mkdir, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { ChaincodeError } from '../chaincodeError.ts';
import type { InstalledPackage, PackageStore } from '../chaincodeSupport.ts';
import { checkCode, packageIdOf, parsePackage } from './chaincodePackage.ts';
import { INSTALL_LIMITS, type TarLimits } from './tarArchive.ts';

const FILE_NAME = /^(?<label>.+)\.(?<hash>[0-9a-f]{64})\.tar\.gz$/;
const PACKAGE_ID = /^(?<label>[a-zA-Z0-9][a-zA-Z0-9_.+-]*):(?<hash>[0-9a-f]{64})$/;

export interface PackageStoreOptions {
  /** A Go peer uses `lifecycle/chaincodes` below `peer.fileSystemPath`. Created if it does not exist. */
  readonly folder: string;
  readonly limits?: TarLimits;
}

/**
 * Packages in a folder, one file each, named `<label>.<hash>.tar.gz`. A Go peer can use the same folder
 * (core/chaincode/persistence/persistence.go).
 */
export class DiskPackageStore implements PackageStore {
  readonly #folder: string;
  readonly #limits: TarLimits;
  #saved = 0;

  private constructor(folder: string, limits: TarLimits) {
    this.#folder = folder;
    this.#limits = limits;
  }

  static async open(options: PackageStoreOptions): Promise<DiskPackageStore> {
    await mkdir(options.folder, { recursive: true, mode: 0o750 });
    for (const name of await readdir(options.folder)) {
      // Delete the temporary file of a process that died while it saved a package.
      if (name.startsWith('.ccpackage.')) {
        await rm(join(options.folder, name), { force: true });
      }
    }
    return new DiskPackageStore(options.folder, options.limits ?? INSTALL_LIMITS);
  }

  async save(packageBytes: Uint8Array): Promise<InstalledPackage> {
    const parsed = await parsePackage(packageBytes, this.#limits);
    await checkCode(parsed, this.#limits);
    const { packageId, metadata } = parsed;
    const file = this.#fileOf(packageId);
    const temporary = join(this.#folder, `.ccpackage.${process.pid}.${this.#saved++}`);
    try {
      await writeFile(temporary, packageBytes, { flag: 'wx', mode: 0o640, flush: true });
      // Saving a package again replaces the file with the same bytes, which repairs a damaged one.
      await rename(temporary, file);
    } finally {
      await rm(temporary, { force: true });
    }
    return { packageId, label: metadata.label };
  }

  async load(packageId: string): Promise<Uint8Array> {
    const notFound = (cause?: unknown): ChaincodeError =>
      new ChaincodeError('not_installed', `chaincode install package '${packageId}' not found`, { cause });
    const label = PACKAGE_ID.exec(packageId)?.groups?.['label'];
    if (label === undefined) {
      throw notFound();
    }
    let bytes: Uint8Array;
    try {
      bytes = await readFile(this.#fileOf(packageId));
    } catch (cause) {
      if ((cause as NodeJS.ErrnoException).code === 'ENOENT') {
        throw notFound(cause);
      }
      throw cause;
    }
    if (packageIdOf(label, bytes) !== packageId) {
      throw new ChaincodeError('bad_package', `chaincode install package '${packageId}' was modified on disk`);
    }
    return bytes;
  }

  /** Deletes a package that could not be built. */
  async remove(packageId: string): Promise<void> {
    if (PACKAGE_ID.test(packageId)) {
      await rm(this.#fileOf(packageId), { force: true });
    }
  }

  /** Sorted by ID. */
  async list(): Promise<readonly InstalledPackage[]> {
    const found: InstalledPackage[] = [];
    for (const name of await readdir(this.#folder)) {
      const { label, hash } = FILE_NAME.exec(name)?.groups ?? {};
      if (label !== undefined) {
        found.push({ packageId: `${label}:${hash}`, label });
      }
    }
    return found.toSorted((first, second) => (first.packageId < second.packageId ? -1 : 1));
  }

  #fileOf(packageId: string): string {
    return join(this.#folder, `${packageId.replace(':', '.')}.tar.gz`);
  }
}
