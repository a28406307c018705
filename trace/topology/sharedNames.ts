import type { PartialIdentity } from '../record/identity.ts';
import { mspOf, nameOf } from './nodeGroups.ts';

/** A common name. Without an MSP ID, it applies to all organisations. */
export interface CommonName {
  readonly kind: PartialIdentity['kind'];
  readonly msp: string | undefined;
  readonly name: string;
}

type Named = Pick<PartialIdentity, 'id' | 'kind' | 'msp' | 'name'>;

export const agree = <T>(a: T | undefined, b: T | undefined): boolean => a === undefined || b === undefined || a === b;

/** The common names that several nodes share. Fabric CA gives one name to all nodes that are enrolled under one ID. */
export class SharedNames {
  readonly #byName: ReadonlyMap<string, readonly CommonName[]>;

  constructor(names: readonly CommonName[]) {
    this.#byName = Map.groupBy(names, ({ name }) => name);
  }

  get names(): string[] {
    return [...this.#byName.keys()];
  }

  /** The shared name by which a participant is described, if any. */
  of({ id, kind, msp = mspOf(id), name }: Named): CommonName | undefined {
    return this.#byName.get(nameOf(id) ?? name ?? '')?.find((one) => agree(one.kind, kind) && agree(one.msp, msp));
  }
}

/** A name like `peer`, with neither a number nor a domain, may name a role instead of a node. */
export const isGeneric = (name: string): boolean => !/[\d.]/.test(name);
