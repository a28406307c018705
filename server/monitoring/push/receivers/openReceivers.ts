import { ALERT_SEVERITIES, type ReceiverFormat, type ReceiverSettings } from '#base/settings/receivers.ts';
import { withoutPasswordOf } from '#base/urlPassword.ts';
import { MonitoringError } from '../../monitoringError.ts';
import type { ClientTls } from '../../nodes/ask.ts';
import { ALERTMANAGER, WEBHOOK } from './alertmanager.ts';
import { DINGTALK } from './dingTalk.ts';
import { EMAIL } from './email.ts';
import { FEISHU } from './feishu.ts';
import { PAGERDUTY } from './pagerDuty.ts';
import { fingerprintOf, type Receiver, severityOf } from './receiver.ts';
import { type Sender, withoutSecrets } from './sender.ts';
import { SLACK } from './slack.ts';
import { WECOM } from './weCom.ts';

const SENDERS: Readonly<Record<ReceiverFormat, Sender>> = {
  alertmanager: ALERTMANAGER,
  webhook: WEBHOOK,
  slack: SLACK,
  pagerduty: PAGERDUTY,
  dingtalk: DINGTALK,
  wecom: WECOM,
  feishu: FEISHU,
  email: EMAIL,
};

export interface ReceiversOptions {
  /** The addresses of `alertPush`, which share `format`, `authorization` and `tls`. */
  readonly urls: readonly string[];
  readonly format: 'alertmanager' | 'webhook';
  /** Value of the header `Authorization`. */
  readonly authorization?: string;
  readonly tls?: ClientTls;
  /** Further receivers, each with its own settings. */
  readonly receivers?: readonly ReceiverSettings[];
  /** Address of the network's page, without a slash at the end; empty if unknown. */
  readonly pageUrl: string;
}

export function openReceivers(options: ReceiversOptions, now: () => number = Date.now): Receiver[] {
  const { urls, format, authorization: secret, tls, receivers = [], pageUrl } = options;
  const unnamed = [...new Set(urls)].map((url) => ({ format, url, secret, tls }));
  return [...unnamed, ...receivers].map((settings) => openReceiver(settings, pageUrl, now));
}

export function openReceiver(settings: ReceiverSettings, pageUrl: string, now: () => number): Receiver {
  const { name, format, minSeverity = 'info', channels } = settings;
  const url = new URL(settings.url);
  const origin = withoutPasswordOf(url, `${url.protocol}//${url.host}`);
  return {
    ...SENDERS[format].pace,
    // The key of a named receiver does not depend on its address, so its outbox survives a change of the address.
    key: fingerprintOf(name === undefined ? { format, url: settings.url } : { format, name }),
    destination: destinationOf(settings),
    address: name === undefined || name === format ? origin : `${origin} (${name})`,
    format,
    channels,
    accepts: (labels) =>
      ALERT_SEVERITIES.indexOf(severityOf(labels)) >= ALERT_SEVERITIES.indexOf(minSeverity) &&
      // An Alertmanager gets the alerts on metrics from its Prometheus.
      !(format === 'alertmanager' && 'builtin' in labels) &&
      // An alert without a channel, such as the alert of a dead peer, may concern any channel.
      (channels === undefined || labels['channel'] === undefined || channels.includes(labels['channel'])),
    async send(alerts, signal) {
      const sending = { ...settings, pageUrl, now: now(), signal };
      try {
        return await SENDERS[format].send(alerts, sending);
      } catch (error) {
        const problem =
          error instanceof MonitoringError
            ? error
            : new MonitoringError('bad_answer', withoutSecrets(String(error), sending));
        return { isDelivered: false, problem, isRetryable: true, retryAfterMs: null };
      }
    },
  };
}

/** All users of PagerDuty share its address, and all recipients share a mail server. Other secrets do not select a destination. */
const destinationOf = ({ format, url, secret = '', to }: ReceiverSettings): string =>
  fingerprintOf({ format, url, ...(format === 'pagerduty' && { secret }), ...(to && { to: to.toSorted().join() }) });
