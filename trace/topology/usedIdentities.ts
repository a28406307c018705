import { countUntil } from '#base/countUntil.ts';
import { getOrMake } from '#base/getOrMake.ts';
import { sharedLength } from '#base/sharedLength.ts';
import type { Identity, PartialIdentity } from '../record/identity.ts';
import type { NodeDirectory } from './nodeDirectory.ts';

/** Records the identities that folds have resolved. The folds' checkpoints stay valid if a later network resolves them in the same way. */
export class UsedIdentities {
  readonly #nodes: NodeDirectory;
  #answers = new Map<string, readonly [PartialIdentity, Identity]>();

  constructor(nodes: NodeDirectory) {
    this.#nodes = nodes;
  }

  /** Leaves out certificates and addresses, which change while the node stays the same. */
  readonly resolve = (partial: PartialIdentity): Identity =>
    getOrMake(this.#answers, JSON.stringify(partial), () => {
      const { id, kind, msp } = this.#nodes.resolve(partial);
      return [partial, { id, kind, msp }] as const;
    })[1];

  readonly startsOf = (id: string): readonly string[] => this.#nodes.known(id)?.starts ?? [];

  /** Adopts the earlier results if they are still valid up to a time. Returns whether they are. */
  adopt(earlier: UsedIdentities, until: string): boolean {
    const hasSameStarts = ({ id }: Identity) => {
      const both = [earlier.startsOf(id), this.startsOf(id)] as const;
      return sharedLength(...both) >= Math.max(...both.map((starts) => countUntil(starts, (at) => at < until)));
    };
    const holds =
      [...earlier.#nodes.nodes, ...this.#nodes.nodes].every(hasSameStarts) &&
      earlier.#answers.values().every(([partial, known]) => {
        const { id, kind, msp } = this.#nodes.resolve(partial);
        return id === known.id && kind === known.kind && msp === known.msp;
      });
    if (holds) {
      this.#answers = new Map(earlier.#answers);
    }
    return holds;
  }
}
