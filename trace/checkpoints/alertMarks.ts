/** Servers write these checkpoints, for each receiver of alerts. */
export const ALERT_PREFIX = 'alerts:';
/** Which server sends to the receiver. */
export const ALERT_SENDER_PREFIX = `${ALERT_PREFIX}sender:`;
/** What the receiver has got, and what it still has to get. */
export const ALERT_OUTBOX_PREFIX = `${ALERT_PREFIX}outbox:`;
