import { getOrMake } from '#base/getOrMake.ts';
import { messageCache } from '../basics/messageCache.ts';
import { innermostError as unwrapped, wordsIn } from '../causes/unwrap.ts';

const INNERMOST = messageCache<string>();
const KEYS = messageCache<string>();

export const innermostError = (message: string): string => getOrMake(INNERMOST, message, () => unwrapped(message));

/** The innermost error without its IDs, addresses and numbers. It is the same for all calls that failed alike. */
export function errorKey(message: string): string {
  const error = innermostError(message);
  return getOrMake(KEYS, error, () => wordsIn(error).join(' '));
}
