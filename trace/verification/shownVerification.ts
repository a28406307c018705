import { type ChannelVerification, readVerification } from '../checkpoints/verificationMarks.ts';
import { type AnyReader, isLimited } from '../reader.ts';
import type { BlockFault } from '../record/blockFault.ts';
import type { Visibility } from '../visibility.ts';

export const verificationOf = (reader: AnyReader): Promise<ChannelVerification[]> =>
  isLimited(reader) ? reader.verification() : readVerification(reader);

/** For a limited account. Sources are paths and addresses, and a reason may name keys and clients. */
export const withoutOrigin = ({ kind, uncheckedFrom, tx }: BlockFault): BlockFault => ({
  kind,
  ...(uncheckedFrom !== undefined && { uncheckedFrom }),
  ...(tx && { tx }),
});

/** An account that is limited to organisations learns of a transaction's fault only through the findings of those that it sees. */
export function verificationSeenBy(
  { channels, organizations }: Visibility,
  all: readonly ChannelVerification[],
): ChannelVerification[] {
  const isShown = ({ kind }: BlockFault) => organizations === null || (kind !== 'code' && kind !== 'copies');
  const visible = all.filter(({ channel }) => channels?.includes(channel) !== false);
  return Array.from(visible, ({ faults, doubts, copies, runs, ...one }) => ({
    ...one,
    runs: Array.from(runs, (run) => ({ ...run, doubts: organizations === null ? run.doubts : [] })),
    faults: Array.from(
      faults.filter(({ fault }) => isShown(fault)),
      (span) => ({ ...span, copy: '', fault: withoutOrigin(span.fault) }),
    ),
    doubts: Array.from(doubts, (span) => ({ ...span, subject: '' })),
    copies: Array.from(copies, (copy) => ({ ...copy, name: '' })),
  }));
}
