import { withoutPasswordOf } from '#base/urlPassword.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { MonitoringError } from '../../monitoringError.ts';
import { ask, type ClientTls } from '../../nodes/ask.ts';
import { DELIVERED, type Delivery, type Pace, type PushedAlert } from './receiver.ts';

const TEXTS = defineTexts('pushDestination', {
  check: ['; check {setting}', '；请检查 {setting}'],
  status: ['{who} returned status {status}{remedy}', '{who} 返回了状态码 {status}{remedy}'],
});

const TIMEOUT_MS = 10_000;
const MAX_ANSWER_BYTES = 1024 * 1024;
const MAX_RETRY_AFTER_MS = 3_600_000;

interface Sending {
  readonly url: string;
  readonly authorization?: string;
  readonly tls?: ClientTls;
  readonly pageUrl: string;
  readonly now: number;
  readonly signal: AbortSignal;
}

export interface HttpFormat {
  readonly pace: Pace;
  completeUrl?(url: URL): void;
  body(alerts: readonly PushedAlert[], sending: Sending): unknown;
}

/** @throws MonitoringError if there is no response */
export async function post(format: HttpFormat, alerts: readonly PushedAlert[], sending: Sending): Promise<Delivery> {
  const { authorization, tls = {}, signal, now } = sending;
  const url = new URL(sending.url);
  format.completeUrl?.(url);
  const who = withoutPasswordOf(url, url.host);
  const { status, retryAfter } = await ask(url, who, {
    method: 'POST',
    headers: {
      'Content-Type': 'application/json',
      ...(authorization !== undefined && { Authorization: authorization }),
    },
    body: JSON.stringify(format.body(alerts, sending)),
    tls,
    caFlag: '--alert-push-ca',
    timeoutMs: TIMEOUT_MS,
    maxBytes: MAX_ANSWER_BYTES,
    signal,
  });
  if (status >= 200 && status < 300) {
    return DELIVERED;
  }
  const isDenied = status === 401 || status === 403;
  const setting = isDenied ? 'FTL_ALERT_PUSH_AUTHORIZATION' : '--alert-push, --alert-push-format';
  const remedy = status >= 500 || status === 429 ? '' : TEXTS.check({ setting });
  return {
    isDelivered: false,
    problem: new MonitoringError(isDenied ? 'unauthorized' : 'bad_answer', TEXTS.status({ who, status, remedy })),
    isRetryable: ![400, 413, 422].includes(status),
    retryAfterMs: delayOf(retryAfter ?? '', now),
  };
}

/** `Retry-After` has seconds or a date. The limit keeps a wrong value from stopping alerts for days. */
function delayOf(header: string, now: number): number | null {
  const delay = /^\d+(?:\.\d+)?$/.test(header) ? Number(header) * 1000 : Date.parse(header) - now;
  return delay > 0 ? Math.min(delay, MAX_RETRY_AFTER_MS) : null;
}
