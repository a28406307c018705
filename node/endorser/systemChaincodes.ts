import type { SystemChaincode } from '#node/chaincode/chaincodeSupport.ts';

/** Names of a Go peer's system chaincodes, enabled or not. Users' chaincodes cannot have these names. */
export const BUILT_IN: ReadonlySet<string> = new Set(['_lifecycle', 'cscc', 'lscc', 'qscc']);

/** Version of system chaincodes in endorsements, the same on every peer (Fabric, `scc.SysCCVersion`). */
export const SYSTEM_VERSION = 'syscc';

/** System chaincodes by name. */
export class SystemChaincodes {
  readonly #byName: ReadonlyMap<string, SystemChaincode>;

  /** @param chaincodes enabled ones (`chaincode.system`); never `lscc`, which ended with the 1.x lifecycle */
  constructor(chaincodes: Iterable<SystemChaincode>) {
    this.#byName = new Map(Array.from(chaincodes, (one) => [one.name, one]));
  }

  /** Whether a name is reserved. System chaincodes need no definition, and check access themselves. */
  isSystem(name: string): boolean {
    return BUILT_IN.has(name) || this.#byName.has(name);
  }

  /** Null if the chaincode does not run on this peer. */
  find(name: string): SystemChaincode | null {
    return this.#byName.get(name) ?? null;
  }
}
