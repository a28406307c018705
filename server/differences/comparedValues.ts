import { setImmediate } from 'node:timers/promises';
import { SizedBatches } from '#base/sizedBatches.ts';
import type { Compared } from '#trace/differences/compareGroups.ts';
import { type IncidentSource, shownIncidents } from '#diagnosis/incidents/readIncidents.ts';
import { keyPrefix } from '#trace/keys/keyParts.ts';
import { type KeySet, keySetBytes, MAX_KEY_SETS } from '#trace/keys/keySet.ts';
import { starterOf } from '#trace/organizationOf.ts';
import { nameOfTrace } from '#trace/search/nameOfTrace.ts';
import type { TraceSummary } from '#trace/trace.ts';

/** Returns the transactions with their values in all dimensions, as far as the user may see them. */
export async function withValues(store: IncidentSource, traces: readonly TraceSummary[]): Promise<Compared[]> {
  const [nodes, { affected }] = await Promise.all([store.nodes(), shownIncidents(store)]);
  // Orderers are also matched without their MSP ID, because the node list has only the name of an orderer that no facts describe.
  const orderers = new Set(nodes.filter(({ kind }) => kind === 'orderer').map(({ id }) => id));
  const isOrderer = (id: string) => orderers.has(id) || orderers.has(id.slice(id.indexOf('/') + 1));
  const incidents = new Map([...affected].flatMap(([id, keys]) => keys.map((key) => [nameOfTrace(key), id] as const)));
  const compared: Compared[] = [];
  const pages = new SizedBatches(traces, MAX_KEY_SETS);
  for (const page of pages) {
    await setImmediate();
    const sets = await store.keySets(page.map(({ channel, txId }) => ({ channel, txId })));
    pages.weigh(keySetBytes(sets));
    const setOf = new Map(sets.map((set) => [nameOfTrace(set), set]));
    for (const trace of page) {
      const incident = incidents.get(nameOfTrace(trace));
      const values = {
        ...ofSummary(trace, isOrderer),
        ...ofKeys(setOf.get(nameOfTrace(trace))),
        incident: incident === undefined ? [] : [incident],
      };
      compared.push({ trace, values });
    }
  }
  return compared;
}

function ofSummary(trace: TraceSummary, isOrderer: (id: string) => boolean): Compared['values'] {
  const { channel, creator, chaincode, function: called, endorsers } = trace;
  const organization = starterOf(trace);
  const orderers = trace.participants.filter(isOrderer);
  return {
    ...(channel !== '' && { channel: [channel] }),
    ...(creator !== null && { client: [creator] }),
    ...(organization !== null && { organization: [organization] }),
    ...(chaincode !== null && called !== null && { function: [`${chaincode}.${called}`] }),
    ...(endorsers.length > 0 && { endorser: endorsers }),
    ...(orderers.length > 0 && { orderer: orderers }),
  };
}

function ofKeys(set: KeySet | undefined): Compared['values'] {
  if (set === undefined) {
    return {};
  }
  // Private keys are left out, because their hashes have no meaningful prefix.
  const keys = [...set.reads, ...set.writes].filter(({ collection }) => collection === undefined);
  return {
    keyPrefix: keys.map(({ namespace, key }) => `${namespace}/${keyPrefix(key)}`),
    ...(set.bytes !== null && set.bytes > 0 && { size: [String(2 ** Math.floor(Math.log2(set.bytes)))] }),
  };
}
