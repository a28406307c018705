import { shortened } from '#base/terminalText.ts';
import { httpSender } from './httpSender.ts';
import { messageOf } from './message.ts';
import { fingerprintOf, severityOf, timesOf } from './receiver.ts';
import { NO_REPEATS } from './sender.ts';

const MAX_DETAILS_BYTES = 16_000;
const MAX_SOURCE_LENGTH = 255;

/** Uses Events API v2. Alerts are not repeated, because that would reopen an incident that somebody resolved in PagerDuty. */
export const PAGERDUTY = httpSender({
  pace: { ...NO_REPEATS, batchSize: 1, minPauseMs: 500 },
  body([alert], sending) {
    const { labels, endsAt } = alert!;
    const keys = { routing_key: sending.secret, dedup_key: fingerprintOf(labels) };
    if (endsAt !== null) {
      return { ...keys, event_action: 'resolve' };
    }
    const { title, lines, link } = messageOf(alert!, sending, MAX_DETAILS_BYTES, 'full');
    return {
      ...keys,
      event_action: 'trigger',
      client: 'FTL',
      ...(link !== '' && { client_url: link }),
      payload: {
        summary: title,
        source: shortened(labels['node'] ?? 'FTL', MAX_SOURCE_LENGTH),
        severity: severityOf(labels),
        timestamp: timesOf(alert!, sending.now).startsAt,
        group: labels['network'],
        class: labels['kind'] ?? labels['alertname'],
        custom_details: { details: lines.join('\n') },
      },
    };
  },
  receipt({ status, errors }, text) {
    if (status === 'success') {
      return 'accepted';
    }
    // A wrong key gives status 400 like an invalid event, but the alert must be retried until the key is corrected.
    if (/routing.key/i.test(text)) {
      return { reason: 'invalid routing key', isAboutMessage: false };
    }
    return Array.isArray(errors) ? { reason: errors.join(', ') } : 'unknown';
  },
});
