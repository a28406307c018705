import type { FtlFields } from './record.ts';

/** Marks a collector's periodic query for a peer's channels. The trace ID spells `ftl-channel-poll`. */
export const CHANNEL_POLL_TRACEPARENT = '00-66746c2d6368616e6e656c2d706f6c6c-0000000000000001-00';

/** Such records are kept for their node's hash chain, but are not transactions. The mark cannot hide any other call. */
export const isChannelPoll = (ftl: FtlFields): boolean =>
  ftl.traceparent === CHANNEL_POLL_TRACEPARENT &&
  ftl.channel === undefined &&
  ftl.chaincode === 'cscc' &&
  ftl.function === 'GetChannels';
