import { constants, copyFileSync, globSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { javaCpuMs } from '../processUse.ts';

export interface Ledger {
  readonly transactions: number;
  /** The working directory of each `ftl` process. */
  readonly folder: string;
}

export type StoreName = 'store' | 'scratch';

/** Where the stores of the ledgers are. */
interface Stores {
  url(ledger: Ledger, store: StoreName): string;
  remove(ledger: Ledger, store: StoreName): Promise<void>;
  /** The store's size; 0 if there is no store. */
  bytes(ledger: Ledger): Promise<number>;
  /** Returns the store that may be changed. */
  copy(ledger: Ledger): StoreName;
  /** Clears the server's caches, which would otherwise hold the responses of an earlier run. */
  clearCaches(ledger: Ledger): Promise<void>;
  serverCpuMs(): Promise<number>;
}

const filesOf = ({ folder }: Ledger, store: StoreName) =>
  globSync(`${store}.db*`, { cwd: folder }).map((name) => join(folder, name));

export const SQLITE_STORES: Stores = {
  url: (_ledger, store) => `sqlite:${store}.db`,
  remove: async (ledger, store) => filesOf(ledger, store).forEach((file) => rmSync(file, { recursive: true })),
  bytes: async (ledger) => filesOf(ledger, 'store').reduce((sum, file) => sum + statSync(file).size, 0),
  copy({ folder }) {
    copyFileSync(join(folder, 'store.db'), join(folder, 'scratch.db'), constants.COPYFILE_FICLONE);
    return 'scratch';
  },
  clearCaches: async () => {},
  serverCpuMs: async () => 0,
};

interface Processes {
  readonly nodes: Readonly<Record<string, { readonly process: { readonly id: number } }>>;
}

/** @param address the URL of a local cluster without authentication. Its path is the start of the index prefixes. */
export function elasticsearchStores(address: string): Stores {
  const { origin, pathname } = new URL(address);
  let processes: Processes | undefined;
  const prefixOf = ({ transactions }: Ledger, store: StoreName) =>
    `${pathname.slice(1) || 'ftl-history'}-${store === 'store' ? '' : 'scratch-'}${transactions}`;
  async function send<T>(method: string, path: string): Promise<T> {
    const response = await fetch(`${origin}/${path}`, { method });
    if (!response.ok && response.status !== 404) {
      throw new Error(`${method} ${response.url} failed: ${await response.text()}`);
    }
    return (await response.json()) as T;
  }
  const indicesOf = async (prefix: string) =>
    send<{ index: string; ss: string }[]>('GET', `_cat/indices/${prefix}-*?format=json&bytes=b&h=index,ss`);
  return {
    url: (ledger, store) => `elasticsearch:${origin}/${prefixOf(ledger, store)}`,
    async remove(ledger, store) {
      const prefix = prefixOf(ledger, store);
      const indices = (await indicesOf(prefix)).map(({ index }) => index);
      for (const path of indices.length === 0
        ? []
        : [indices.join(), `_index_template/${prefix}-*`, `_component_template/${prefix}-*`]) {
        await send('DELETE', path);
      }
    },
    bytes: async (ledger) => (await indicesOf(prefixOf(ledger, 'store'))).reduce((sum, { ss }) => sum + Number(ss), 0),
    copy: () => 'store',
    clearCaches: async (ledger) => send('POST', `${prefixOf(ledger, 'store')}-*/_cache/clear`),
    async serverCpuMs() {
      // The cluster's own figures are up to a second old.
      processes ??= await send<Processes>('GET', '_nodes/process');
      return Object.values(processes.nodes).reduce((sum, { process }) => sum + javaCpuMs(process.id).work, 0);
    },
  };
}
