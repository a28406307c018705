import { countOf } from '#trace/figures.ts';
import type { OrganizationFigures } from '#trace/statistics.ts';
import type { Figures } from './facts.ts';
import { ALL, startersOf } from './periodFigures.ts';

/** Counts the transactions of genesis blocks. Nobody signs them, so they must not pass for transactions of an unknown creator. */
export async function countGenesis({ store, period, statistics }: Figures): Promise<number> {
  const unsigned = statistics.breakdown?.organization?.find(({ msp }) => msp === null)?.states.valid;
  const query = { ...period, state: 'valid', block: 0, not: { startedBy: startersOf(statistics) } } as const;
  return unsigned === undefined ? 0 : store.countTraces(query, ALL);
}

/** The figures of each organisation, for the dashboard and the report. Unknown creators (null) have a row only for other transactions than those of genesis blocks. */
export async function signerGroups(basis: Figures): Promise<Map<string | null, OrganizationFigures>> {
  const groups = new Map(basis.statistics.breakdown?.organization?.map((group) => [group.msp, group]));
  const [unknown, genesis] = [groups.get(null), await countGenesis(basis)];
  if (unknown !== undefined && genesis > 0) {
    const { valid = 0, ...others } = unknown.states;
    const states = valid > genesis ? { ...others, valid: valid - genesis } : others;
    groups.set(null, { ...unknown, states });
  }
  if (countOf('decided', groups.get(null)?.states ?? {}) === 0) {
    groups.delete(null);
  }
  return groups;
}

export const withoutGenesis = (search: string): string => `${search} NOT block:0`;
