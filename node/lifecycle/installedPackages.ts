import { hash } from 'node:crypto';
import { textOfError } from '#base/errorText.ts';
import { ChaincodeError } from '#node/chaincode/chaincodeError.ts';
import type { InstalledPackage, PackageBuilder, PackageStore } from '#node/chaincode/chaincodeSupport.ts';
import { LifecycleError } from '#fabric/definitions/lifecycleError.ts';
import { fieldBytes } from './stateSerializer.ts';

export interface InstalledPackagesModules {
  readonly store: PackageStore;
  /** Null if packages are built when they first run. */
  readonly builder: PackageBuilder | null;
}

/**
 * The packages of this peer, found by ID or by the hash of the ID in an organisation's approval. With the hash, a peer knows the package
 * that another peer of its organisation approved without having the private data.
 */
export class InstalledPackages {
  readonly #store: PackageStore;
  readonly #builder: PackageBuilder | null;
  readonly #byId = new Map<string, InstalledPackage>();
  readonly #byApprovalHash = new Map<string, InstalledPackage>();
  /** Keyed by the hash of the package's bytes. A second installation of the same package waits for the first. */
  readonly #installing = new Map<string, Promise<InstalledPackage>>();
  readonly #listeners = new Set<(installed: InstalledPackage) => void>();

  private constructor({ store, builder }: InstalledPackagesModules) {
    this.#store = store;
    this.#builder = builder;
  }

  static async open(modules: InstalledPackagesModules): Promise<InstalledPackages> {
    const packages = new InstalledPackages(modules);
    for (const one of await modules.store.list()) {
      packages.#add(one);
    }
    return packages;
  }

  /** Sorted by ID. */
  list(): readonly InstalledPackage[] {
    return [...this.#byId.values()].toSorted((a, b) => (a.packageId < b.packageId ? -1 : 1));
  }

  find(packageId: string): InstalledPackage | null {
    return this.#byId.get(packageId) ?? null;
  }

  /** @param valueHash SHA-256 of the approval's `PackageID` field in its stored form */
  findByApproval(valueHash: Uint8Array): InstalledPackage | null {
    return this.#byApprovalHash.get(Buffer.from(valueHash).toString('hex')) ?? null;
  }

  /** Called for each installed package. @returns the function that unsubscribes */
  onInstall(listener: (installed: InstalledPackage) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /**
   * Stores and builds a package. If the build fails, the package is not installed.
   * @throws LifecycleError `install`
   */
  async install(packageBytes: Uint8Array): Promise<InstalledPackage> {
    const key = hash('sha256', packageBytes, 'hex');
    const under = this.#installing.get(key);
    if (under !== undefined) {
      // After the wait, the package is installed, or it has been removed and this call installs it.
      await under.catch(() => {});
      return this.install(packageBytes);
    }
    const installing = this.#install(packageBytes);
    this.#installing.set(key, installing);
    try {
      return await installing;
    } finally {
      this.#installing.delete(key);
    }
  }

  async #install(packageBytes: Uint8Array): Promise<InstalledPackage> {
    const saved = await this.#save(packageBytes);
    const { packageId } = saved;
    if (this.#byId.has(packageId)) {
      throw new LifecycleError('install', `chaincode already successfully installed (package ID '${packageId}')`);
    }
    try {
      await this.#builder?.build(packageId);
    } catch (cause) {
      await this.#store.remove(packageId);
      throw new LifecycleError('install', `could not build chaincode: ${textOfError(cause)}`, { cause });
    }
    this.#add(saved);
    for (const listener of this.#listeners) {
      listener(saved);
    }
    return saved;
  }

  /** @throws LifecycleError `not_installed` */
  async load(packageId: string): Promise<Uint8Array> {
    try {
      return await this.#store.load(packageId);
    } catch (cause) {
      throw new LifecycleError('not_installed', `could not load cc install package: ${textOfError(cause)}`, { cause });
    }
  }

  async #save(packageBytes: Uint8Array): Promise<InstalledPackage> {
    try {
      return await this.#store.save(packageBytes);
    } catch (cause) {
      const bad = cause instanceof ChaincodeError && cause.code === 'bad_package';
      const what = bad ? 'could not parse as a chaincode install package' : 'could not save cc install package';
      throw new LifecycleError('install', `${what}: ${textOfError(cause)}`, { cause });
    }
  }

  #add(installed: InstalledPackage): void {
    this.#byId.set(installed.packageId, installed);
    const field = fieldBytes({ string: installed.packageId });
    this.#byApprovalHash.set(hash('sha256', field, 'hex'), installed);
  }
}
