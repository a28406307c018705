import type { peer } from '@hyperledger/fabric-protos';
import type { EndorserGroup } from '#node/discovery/endorsementPlan.ts';
import type { GatewayEndorser } from './endorsers.ts';

/** The number of endorsements that is required from each group. */
export type Layout = ReadonlyMap<EndorserGroup, number>;

interface Group {
  /** Endorsers that were not called yet, the best first. */
  readonly untried: GatewayEndorser[];
  readonly endorsements: peer.Endorsement[];
}

/** Collects the endorsements of one proposal, from other endorsers or for another layout if some fail. */
export class EndorsementCollector {
  readonly #layouts: readonly Layout[];
  readonly #groups: ReadonlyMap<EndorserGroup, Group>;

  /** @param layouts alternatives, the preferred one first */
  constructor(layouts: readonly Layout[], groups: ReadonlyMap<EndorserGroup, readonly GatewayEndorser[]>) {
    this.#layouts = layouts;
    this.#groups = new Map(
      Array.from(groups, ([name, endorsers]) => [name, { untried: [...endorsers], endorsements: [] }]),
    );
  }

  /** Counts an endorsement that was made before the plan. */
  add(endorser: GatewayEndorser, endorsement: peer.Endorsement): void {
    for (const { untried, endorsements } of this.#groups.values()) {
      const at = untried.findIndex(({ pkiId }) => pkiId === endorser.pkiId);
      if (at >= 0) {
        untried.splice(at, 1);
        endorsements.push(endorsement);
      }
    }
  }

  /**
   * @param endorse resolves to null if the endorser failed
   * @returns null if no layout can be satisfied
   */
  async collect(
    endorse: (endorser: GatewayEndorser) => Promise<peer.Endorsement | null>,
  ): Promise<readonly peer.Endorsement[] | null> {
    for (const layout of this.#layouts) {
      const required = Array.from(layout, ([name, count]) => ({ group: this.#group(name), count }));
      const missing = required.map(({ group, count }) => ({ group, count: count - group.endorsements.length }));
      if (missing.some(({ group, count }) => count > group.untried.length)) {
        continue;
      }
      await Promise.all(
        missing.flatMap(({ group, count }) =>
          Array.from({ length: Math.max(0, count) }, () => endorseByAny(group, endorse)),
        ),
      );
      if (required.every(({ group, count }) => group.endorsements.length >= count)) {
        return required.flatMap(({ group, count }) => group.endorsements.slice(0, count));
      }
    }
    return null;
  }

  #group(name: EndorserGroup): Group {
    return this.#groups.get(name) ?? { untried: [], endorsements: [] };
  }
}

/** Calls the endorsers of a group one after the other, until one succeeds. */
async function endorseByAny(
  { untried, endorsements }: Group,
  endorse: (endorser: GatewayEndorser) => Promise<peer.Endorsement | null>,
): Promise<void> {
  for (let endorser = untried.shift(); endorser !== undefined; endorser = untried.shift()) {
    const endorsement = await endorse(endorser);
    if (endorsement !== null) {
      endorsements.push(endorsement);
      return;
    }
  }
}
