import type { UserStore } from '#store/traceStore.ts';
import type { SeenEvidence } from './seen.ts';

/** Reads the participants of transactions, and the members that the channels' configurations define. */
export async function readActivity(store: UserStore): Promise<Pick<SeenEvidence, 'activity' | 'channels'>> {
  const [activity, channels] = await Promise.all([store.activity(), store.channels()]);
  return { activity, channels: await Promise.all(channels.map(({ channel }) => store.channelHistory(channel))) };
}
