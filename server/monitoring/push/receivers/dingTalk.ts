import { createHmac } from 'node:crypto';
import { codedReceipt, type ErrorCodes, httpSender } from './httpSender.ts';
import { digestOf } from './message.ts';
import { NO_REPEATS } from './sender.ts';

/** A request may have 20,000 bytes, and JSON at most doubles the text. */
const MAX_TEXT_BYTES = 9000;
const THROTTLED_MS = 600_000;
const CODES: ErrorCodes = {
  // DingTalk's codes for an unsafe link and for objectionable content.
  aboutMessage: [430101, 430102, 430103, 430104],
  pausesMs: { 130101: THROTTLED_MS, 410100: THROTTLED_MS },
};

/** A custom robot in a DingTalk group. More than 20 messages in a minute block the robot for ten minutes. */
export const DINGTALK = httpSender({
  pace: { ...NO_REPEATS, batchSize: 4, minPauseMs: 3100 },
  completeUrl({ searchParams }, { secret, now }) {
    if (secret !== undefined) {
      searchParams.set('timestamp', String(now));
      searchParams.set('sign', createHmac('sha256', secret).update(`${now}\n${secret}`).digest('base64'));
    }
  },
  body: (alerts, sending) => ({ msgtype: 'text', text: { content: digestOf(alerts, sending, MAX_TEXT_BYTES) } }),
  receipt: ({ errcode, errmsg }) => codedReceipt(errcode, errmsg, CODES),
});
