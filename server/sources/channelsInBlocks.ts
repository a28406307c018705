import type { AnyReader } from '#trace/reader.ts';
import type { NodeSummary } from '#trace/topology/summaries.ts';

/**
 * The channels whose blocks name a node as a consenter or as a participant of a transaction. This is all that FTL knows about a node's
 * channels if it reads only blocks, because a deliver list names addresses and not nodes.
 */
export async function channelsInBlocks(
  store: AnyReader,
  node: NodeSummary,
  collected: ReadonlySet<string>,
): Promise<string[]> {
  const isNamed = async (channel: string): Promise<boolean> => {
    if (node.kind !== 'orderer') {
      return (await store.traces({ channel, participant: node.id, limit: 1 })).items.length > 0;
    }
    const consenters = (await store.channelHistory(channel))?.configs.at(-1)?.value.consenters ?? [];
    return consenters.some(({ address }) => node.addresses.some((own) => own.address === address));
  };
  const named = await Promise.all(
    Array.from(collected, async (channel) => ((await isNamed(channel)) ? [channel] : [])),
  );
  return named.flat();
}
