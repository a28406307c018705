/** Servers write these checkpoints, for each receiver of alerts. */
export const ALERT_PREFIX = 'alerts:';
/** The checkpoint that says which server sends to the receiver. */
export const ALERT_SENDER_PREFIX = `${ALERT_PREFIX}sender:`;
/** The checkpoint with the alerts that a receiver has got, and the alerts that are still to be sent. */
export const ALERT_OUTBOX_PREFIX = `${ALERT_PREFIX}outbox:`;
/** The checkpoint with the hashes of the rows that a rule on a question has seen. */
export const SEEN_ROWS_PREFIX = `${ALERT_PREFIX}rule:`;
