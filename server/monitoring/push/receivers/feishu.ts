import { createHmac } from 'node:crypto';
import { codedReceipt, type ErrorCodes, httpSender } from './httpSender.ts';
import { digestOf } from './message.ts';
import { NO_REPEATS } from './sender.ts';

/** A request may have 20 KB, and JSON at most doubles the text. */
const MAX_TEXT_BYTES = 9000;
const CODES: ErrorCodes = { pausesMs: { 11232: 30_000 } };

/** A custom bot of a group in Feishu or Lark, which takes 100 messages a minute. */
export const FEISHU = httpSender({
  pace: { ...NO_REPEATS, batchSize: 4, minPauseMs: 1000 },
  body(alerts, sending) {
    const { secret, now } = sending;
    const timestamp = String(Math.floor(now / 1000));
    return {
      // The timestamp and the secret form the HMAC key, and the signed data is empty.
      ...(secret !== undefined && {
        timestamp,
        sign: createHmac('sha256', `${timestamp}\n${secret}`).digest('base64'),
      }),
      msg_type: 'text',
      content: { text: digestOf(alerts, sending, MAX_TEXT_BYTES) },
    };
  },
  receipt: ({ code, StatusCode, msg }) => codedReceipt(code ?? StatusCode, msg, CODES),
});
