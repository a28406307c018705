import type { ReceiverSettings } from '#base/settings/receivers.ts';
import { shortened } from '#base/terminalText.ts';
import { withoutPasswordOf } from '#base/urlPassword.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import { withProxy } from '../../nodes/proxy.ts';
import type { Delivery, Pace, PushedAlert } from './receiver.ts';

const TEXTS = defineTexts('sender', {
  check: ['; check {setting}', '；请检查 {setting}'],
  checkEntry: ['; check the entry “{name}” of receivers', '；请检查 receivers 中的条目“{name}”'],
});

/** One attempt to reach a receiver. */
export interface Sending extends ReceiverSettings {
  readonly pageUrl: string;
  readonly now: number;
  readonly signal: AbortSignal;
}

/** A kind of receiver. */
export interface Sender {
  readonly pace: Pace;
  /** @throws MonitoringError if there is no response */
  send(alerts: readonly PushedAlert[], sending: Sending): Promise<Delivery>;
}

/** Chat and mail receivers get no repetitions. */
export const NO_REPEATS = { mustRepeat: false, repeatMs: null } as const;

/** The server's name in error messages. */
export const nameOf = ({ url, proxy }: Sending) => withProxy(withoutPasswordOf(new URL(url), new URL(url).host), proxy);

/** Names the setting to correct. */
export function remedyOf({ name, flag }: Sending, isDenied: boolean): Text {
  const setting = isDenied ? 'FTL_ALERT_PUSH_AUTHORIZATION' : '--alert-push, --alert-push-format';
  return name === undefined ? TEXTS.check({ setting: flag ?? setting }) : TEXTS.checkEntry({ name });
}

export const caSettingOf = ({ name }: Sending): string => (name === undefined ? '--alert-push-ca' : 'receivers[].ca');

/** Shorter parts of a URL are not treated as secrets, because they are words such as `webhook`. */
const TOKEN = /[\w-]{8,}/g;

/** Makes a receiver's error message safe for pages and logs. The message may quote secrets from the request. */
export function withoutSecrets(words: string, { url, secret }: Sending): string {
  const { pathname, search } = new URL(url);
  const secrets = [...(secret ? [secret] : []), ...(`${pathname}${search} ${secret ?? ''}`.match(TOKEN) ?? [])];
  const masked = secrets.reduce((text, one) => text.replaceAll(one, '***'), words);
  return shortened(masked.replaceAll(/[\s\p{C}]+/gu, ' ').trim(), 200);
}
