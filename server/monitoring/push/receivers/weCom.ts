import { codedReceipt, type ErrorCodes, httpSender } from './httpSender.ts';
import { digestOf } from './message.ts';
import { NO_REPEATS } from './sender.ts';

const MAX_TEXT_BYTES = 2048;
const CODES: ErrorCodes = { pausesMs: { 45009: 60_000 } };

/** A group robot, which takes 20 messages a minute. */
export const WECOM = httpSender({
  pace: { ...NO_REPEATS, batchSize: 1, minPauseMs: 3100 },
  body: (alerts, sending) => ({ msgtype: 'text', text: { content: digestOf(alerts, sending, MAX_TEXT_BYTES) } }),
  receipt: ({ errcode, errmsg }) => codedReceipt(errcode, errmsg, CODES),
});
