import type { UserStore } from '#store/traceStore.ts';

/** The names of the channels that blocks or logs show. An application's span can name any channel, even by a typing error. */
export async function confirmedChannels(store: UserStore): Promise<string[]> {
  const names: string[] = [];
  for (const { channel, height, peers } of await store.channels()) {
    const hasOnlyTraces = height === 0 && peers.length === 0 && (await store.countTraces({ channel }, 1)) > 0;
    const isOnlyReported =
      hasOnlyTraces &&
      (await store.channelHistory(channel)) === null &&
      (await store.countTraces({ channel, not: { state: ['reported'] } }, 1)) === 0;
    if (channel !== '' && !isOnlyReported) {
      names.push(channel);
    }
  }
  return names;
}
