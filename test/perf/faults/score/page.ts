import { messageOf, plainText } from '#server/monitoring/push/receivers/message.ts';
import type { PushedAlert } from '#server/monitoring/push/receivers/receiver.ts';

/** The limit of a section of a Slack message. */
const MAX_CHAT_BYTES = 3000;

/** A notification as it was sent. */
export interface Page extends Pick<PushedAlert, 'labels' | 'annotations'> {
  /** Null if the alert is not about an incident. */
  readonly incident: string | null;
  readonly severity: string;
  readonly summary: string;
  /** The cause and the remedy. */
  readonly description: string;
  readonly cost: string;
}

export interface SentPage extends Page {
  readonly at: number;
}

export function pageOf({ labels, annotations }: Pick<PushedAlert, 'labels' | 'annotations'>): Page {
  const { incident = null, severity = '' } = labels;
  const { summary = '', description = '', cost = '' } = annotations;
  return { incident, severity, summary, description, cost, labels, annotations };
}

/** The text that Slack gets for a notification, without a link. */
export function chatMessageOf({ labels, annotations, at }: SentPage): string {
  const sending = { format: 'slack', url: '', pageUrl: '', now: at, signal: AbortSignal.abort() } as const;
  return plainText(messageOf({ labels, annotations, startsAt: at, endsAt: null, link: '' }, sending, MAX_CHAT_BYTES));
}
