import { isObject, tryParseJson } from '#base/json.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { MonitoringError } from '../../monitoringError.ts';
import { type Answer, ask } from '../../nodes/ask.ts';
import { DELIVERED, type Delivery, type Pace, type PushedAlert } from './receiver.ts';
import { caSettingOf, nameOf, remedyOf, type Sender, type Sending, withoutSecrets } from './sender.ts';

const TEXTS = defineTexts('httpSender', {
  status: ['{who} returned status {status}{remedy}', '{who} 返回了状态码 {status}{remedy}'],
  refused: ['{who} refused the message: {reason}{remedy}', '{who} 拒绝了消息：{reason}{remedy}'],
  unconfirmed: ['{who} did not confirm the message{remedy}', '{who} 没有确认收到消息{remedy}'],
  unfamiliar: [
    '{who} sent a response that FTL does not recognise as a confirmation. The message may have arrived, so FTL does not repeat it{remedy}',
    '{who} 的响应中没有 FTL 能识别的确认。消息可能已经送达，因此 FTL 不会重发{remedy}',
  ],
});

const TIMEOUT_MS = 10_000;
const MAX_ANSWER_BYTES = 1024 * 1024;
const MAX_RETRY_AFTER_MS = 3_600_000;
const BAD_MESSAGE: ReadonlySet<number> = new Set([400, 413, 422]);

export interface Refusal {
  /** The receiver's error code and message. */
  readonly reason: string;
  /** Whether the receiver refuses only this message. By default, the HTTP status decides. */
  readonly isAboutMessage?: boolean;
  /** How long the receiver asks FTL to wait before the next request. */
  readonly pauseMs?: number | undefined;
}

/** The meaning of a response body. A login portal or a wrong address also returns status 200, and gives `unknown`. */
export type Receipt = 'accepted' | 'unknown' | Refusal;

export interface HttpFormat {
  readonly pace: Pace;
  completeUrl?(url: URL, sending: Sending): void;
  headers?(sending: Sending): Readonly<Record<string, string>>;
  body(alerts: readonly PushedAlert[], sending: Sending): unknown;
  /** @param json empty unless the body is a JSON object */
  readonly receipt: (json: Readonly<Record<string, unknown>>, text: string) => Receipt;
}

export interface ErrorCodes {
  readonly aboutMessage?: readonly number[];
  /** By code. */
  readonly pausesMs?: Readonly<Record<number, number>>;
}

/** For services that return status 200 with a code, which is 0 for success. */
export function codedReceipt(
  given: unknown,
  words: unknown,
  { aboutMessage = [], pausesMs = {} }: ErrorCodes = {},
): Receipt {
  const code = typeof given === 'string' && /^-?\d+$/.test(given) ? Number(given) : given;
  if (typeof code !== 'number') {
    return 'unknown';
  }
  const reason = `${code} ${typeof words === 'string' ? words : ''}`;
  return code === 0 ? 'accepted' : { reason, isAboutMessage: aboutMessage.includes(code), pauseMs: pausesMs[code] };
}

/** Only Feishu's error codes count as errors in `code`, because other servers report success as 1, 200 or 20000. */
const FEISHU_ERROR = /^(?:9499|11232|190\d\d)$/;

/** Recognises the bodies that chat services and compatible bridges return with status 200, whatever format is configured. */
const commonReceipt: HttpFormat['receipt'] = ({ errcode, errmsg, code, msg, ok, success, error }, text) => {
  if (ok === false || success === false) {
    return { reason: typeof error === 'string' ? error : JSON.stringify({ ok, success }) };
  }
  if (typeof code === 'number' && FEISHU_ERROR.test(String(code))) {
    return codedReceipt(code, msg);
  }
  if (typeof errcode === 'number' && errcode !== 200) {
    return codedReceipt(errcode, errmsg);
  }
  return ok === true || success === true || /^ok$/i.test(text) ? 'accepted' : 'unknown';
};

/** Recognises the response of a login portal or a wrong address, neither of which delivers the message. */
export const isWebPage = (text: string): boolean => text.startsWith('<');

function receiptOf(format: HttpFormat, { status, text }: Answer): Receipt {
  const parsed = tryParseJson(text);
  const json = isObject(parsed) ? parsed : {};
  const receipts = [format.receipt, commonReceipt].map((read) => read(json, text.trim()));
  const isAccepted = status === 204 || receipts.includes('accepted');
  const unconfirmed = typeof json['error'] === 'string' && json['error'] !== '' ? { reason: json['error'] } : 'unknown';
  return receipts.find((one) => typeof one !== 'string') ?? (isAccepted ? 'accepted' : unconfirmed);
}

export const httpSender = (format: HttpFormat): Sender => ({
  pace: format.pace,
  async send(alerts, sending) {
    const { tls = {}, proxy, signal } = sending;
    const url = new URL(sending.url);
    format.completeUrl?.(url, sending);
    const answer = await ask(url, nameOf(sending), {
      method: 'POST',
      headers: { 'Content-Type': 'application/json', ...format.headers?.(sending) },
      body: JSON.stringify(format.body(alerts, sending)),
      tls,
      proxy,
      caFlag: caSettingOf(sending),
      timeoutMs: TIMEOUT_MS,
      maxBytes: MAX_ANSWER_BYTES,
      signal,
    });
    return deliveryOf(answer, receiptOf(format, answer), sending);
  },
});

function deliveryOf({ status, text: body, retryAfter = '' }: Answer, receipt: Receipt, sending: Sending): Delivery {
  const isSuccess = status >= 200 && status < 300;
  if (isSuccess && receipt === 'accepted') {
    return DELIVERED;
  }
  const refusal: Partial<Refusal> = typeof receipt === 'string' ? {} : receipt;
  const { reason, pauseMs = null, isAboutMessage = BAD_MESSAGE.has(status) } = refusal;
  const isDenied = status === 401 || status === 403;
  const isBusy = status >= 500 || status === 429 || pauseMs !== null;
  const values = { who: nameOf(sending), remedy: isBusy ? '' : remedyOf(sending, isDenied) };
  if (isSuccess && receipt === 'unknown' && !isWebPage(body.trim())) {
    // Count it as delivered, because each retry would get the same response, and people would receive the message endlessly.
    return {
      isDelivered: true,
      isUnconfirmed: true,
      problem: new MonitoringError('bad_answer', TEXTS.unfamiliar(values)),
    };
  }
  const unexplained = isSuccess ? TEXTS.unconfirmed(values) : TEXTS.status({ ...values, status });
  const text =
    reason === undefined ? unexplained : TEXTS.refused({ ...values, reason: withoutSecrets(reason, sending) });
  return {
    isDelivered: false,
    problem: new MonitoringError(isDenied ? 'unauthorized' : 'bad_answer', text),
    isRetryable: isBusy || !isAboutMessage,
    retryAfterMs: delayOf(retryAfter, sending.now) ?? pauseMs,
  };
}

/** `Retry-After` has seconds or a date. The limit keeps a wrong value from stopping alerts for days. */
function delayOf(header: string, now: number): number | null {
  const delay = /^\d+(?:\.\d+)?$/.test(header) ? Number(header) * 1000 : Date.parse(header) - now;
  return delay > 0 ? Math.min(delay, MAX_RETRY_AFTER_MS) : null;
}
