import { useStatus } from '../shared/api/incidents.ts';
import { blockTexts } from './texts.ts';

/** Returns a function that says why FTL has not read a block of the channel; null if it has not skipped the block. */
export function useUnread(channel: string): (number: number) => string | null {
  const text = blockTexts.useText();
  const unread = useStatus().data?.completeness?.unread ?? [];
  return (number) => {
    const range = unread.find((one) => one.channel === channel && one.firstBlock <= number && number <= one.lastBlock);
    return range === undefined
      ? null
      : text(range.leftOut === undefined ? 'unread' : 'leftOut', { from: range.firstBlock, to: range.lastBlock });
  };
}
