import { withoutPasswordOf } from '#base/urlPassword.ts';
import { MonitoringError } from '../../monitoringError.ts';
import type { ClientTls } from '../../nodes/ask.ts';
import { ALERTMANAGER, WEBHOOK } from './alertmanager.ts';
import { post } from './httpSender.ts';
import { fingerprintOf, type Receiver } from './receiver.ts';

const FORMATS = { alertmanager: ALERTMANAGER, webhook: WEBHOOK };

export interface ReceiversOptions {
  readonly urls: readonly string[];
  readonly format: 'alertmanager' | 'webhook';
  /** Value of the header `Authorization`. */
  readonly authorization?: string;
  readonly tls?: ClientTls;
  /** Address of the network's page, without a slash at the end; empty if unknown. */
  readonly pageUrl: string;
}

export function openReceivers(options: ReceiversOptions, now: () => number = Date.now): Receiver[] {
  const { urls, format } = options;
  return [...new Set(urls)].map((url) => ({
    ...FORMATS[format].pace,
    key: fingerprintOf({ format, url }),
    address: withoutPasswordOf(new URL(url), new URL(url).origin),
    format,
    accepts: () => true,
    send: (alerts, signal) =>
      post(FORMATS[format], alerts, { ...options, url, now: now(), signal }).catch((error: unknown) => ({
        isDelivered: false,
        problem: error instanceof MonitoringError ? error : new MonitoringError('bad_answer', String(error)),
        isRetryable: true,
        retryAfterMs: null,
      })),
  }));
}
