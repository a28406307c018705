import type { Registry } from 'prom-client';

/** An orderer's metrics about the transactions that consensus has ordered since its start. */
export interface ConsensusTraffic {
  readonly bytes: number;
  readonly byId: number;
  readonly inFull: number;
  readonly fetched: number;
}

export async function consensusTraffic({ registry }: { readonly registry: Registry }): Promise<ConsensusTraffic> {
  const read = async (name: string, form?: string): Promise<number> => {
    const values = (await registry.getSingleMetric(`ftl_${name}_total`)?.get())?.values ?? [];
    return values.find(({ labels }) => labels['form'] === form)?.value ?? 0;
  };
  return {
    bytes: await read('consensus_bytes'),
    byId: await read('consensus_transactions', 'id'),
    inFull: await read('consensus_transactions', 'full'),
    fetched: await read('payloads_fetched'),
  };
}
