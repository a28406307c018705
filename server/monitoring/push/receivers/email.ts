import { isIP } from 'node:net';
import { hostname } from 'node:os';
import { domainToASCII } from 'node:url';
import { hostnameOf } from '#base/address.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { MonitoringError } from '../../monitoringError.ts';
import { connectionFailure, tlsOptions } from '../../nodes/ask.ts';
import { openTunnel } from '../../nodes/proxy.ts';
import { messageOf, plainText } from './message.ts';
import { DELIVERED, fingerprintOf, type PushedAlert, type Undelivered } from './receiver.ts';
import { caSettingOf, nameOf, NO_REPEATS, remedyOf, type Sender, type Sending, withoutSecrets } from './sender.ts';

const TEXTS = defineTexts('email', {
  refused: ['{who} refused the mail: {reason}{remedy}', '{who} 拒绝了邮件：{reason}{remedy}'],
  partly: [
    '{who} accepted the mail, except for {rejected}{remedy}',
    '{who} 接受了邮件，但拒绝了收件人 {rejected}{remedy}',
  ],
  noStartTls: [
    '{who} does not offer STARTTLS; enable it there, or set startTls: false',
    '{who} 不支持 STARTTLS；请在服务器上启用，或设置 startTls: false',
  ],
  noTls: [
    '{who} does not begin with TLS; use smtp:// instead of smtps://',
    '{who} 不以 TLS 开始连接；请使用 smtp:// 而不是 smtps://',
  ],
});

/** The timeout is long, because mail servers delay their greeting on purpose, and scan a mail before they accept it. */
const TIMEOUT_MS = 30_000;
const MAX_TEXT_BYTES = 16_000;

interface SmtpError extends Error {
  readonly code?: string;
  /** The error code of the socket. */
  readonly originalCode?: string;
  readonly command?: string;
  readonly response?: string;
  readonly responseCode?: number;
}

/** One mail in plain text for each alert. */
export const EMAIL: Sender = {
  pace: { ...NO_REPEATS, batchSize: 1, minPauseMs: 1000 },
  async send([alert], sending) {
    const late = AbortSignal.timeout(TIMEOUT_MS);
    try {
      const rejected = await submit(alert!, sending, AbortSignal.any([late, sending.signal]));
      if (rejected.length === 0) {
        return DELIVERED;
      }
      // The mail counts as delivered, because a retry would send it again to the accepted recipients.
      const text = TEXTS.partly({
        who: nameOf(sending),
        rejected: rejected.join(', '),
        remedy: remedyOf(sending, false),
      });
      return { isDelivered: true, problem: new MonitoringError('refused', text) };
    } catch (error) {
      return failureOf(error as SmtpError, sending, late.aborted);
    }
  },
};

/** Returns the recipients that the server rejected, unless it rejected all. */
async function submit(alert: PushedAlert, sending: Sending, signal: AbortSignal): Promise<readonly string[]> {
  const { createTransport } = await import('nodemailer');
  const { user, secret, proxy, startTls = true, tls = {} } = sending;
  const url = new URL(sending.url);
  const secure = url.protocol === 'smtps:';
  const port = Number(url.port || (secure ? 465 : 587));
  const connection = proxy === undefined ? undefined : await openTunnel(proxy, `${url.hostname}:${port}`, signal);
  try {
    const transport = createTransport({
      host: hostnameOf(url),
      name: sending.hello ?? helloOf(sending, hostname()),
      port,
      secure,
      requireTLS: startTls,
      ignoreTLS: !startTls,
      tls: tlsOptions(tls),
      connection,
      ...(user !== undefined && { auth: { user, pass: secret } }),
    });
    return (await transport.sendMail({ ...mailOf(alert, sending), signal })).rejected;
  } finally {
    connection?.destroy();
  }
}

/** Picks a public name for the SMTP greeting, because large relays require one, and a container's host name is not public. */
export function helloOf({ pageUrl, from = '' }: Pick<Sending, 'pageUrl' | 'from'>, host: string): string | undefined {
  return [host, URL.parse(pageUrl)?.hostname ?? '', from.slice(from.indexOf('@') + 1)]
    .map((name) => domainToASCII(name))
    .find((name) => name.includes('.') && isIP(name) === 0 && !/\.(?:local|localdomain|localhost)$/.test(name));
}

function mailOf(alert: PushedAlert, sending: Sending) {
  const { from = '', to = [] } = sending;
  const message = messageOf(alert, sending, MAX_TEXT_BYTES, 'full');
  const text = plainText(message);
  const domain = from.slice(from.indexOf('@'));
  return {
    from: { name: 'FTL', address: from },
    to: [...to],
    subject: message.title,
    text,
    // Mail programs recognise a repeated mail by its message ID, and group the mails of one alert by their reference.
    messageId: `<${fingerprintOf({ text, to: to.join() })}${domain}>`,
    references: `<${fingerprintOf(alert.labels)}${domain}>`,
    headers: { 'Auto-Submitted': 'auto-generated' },
  };
}

function failureOf(error: SmtpError, sending: Sending, isLate: boolean): Undelivered {
  const isAboutMessage = error.code === 'EMESSAGE' && (error.responseCode ?? 0) >= 500;
  return {
    isDelivered: false,
    problem: problemOf(error, sending, isLate),
    isRetryable: !isAboutMessage,
    retryAfterMs: null,
  };
}

function problemOf(error: SmtpError, sending: Sending, isLate: boolean): MonitoringError {
  const { code, originalCode = code, message, command, response, responseCode = 500 } = error;
  const who = nameOf(sending);
  if (error instanceof MonitoringError) {
    return error;
  }
  if (command === 'STARTTLS' && responseCode >= 500) {
    return new MonitoringError('refused', TEXTS.noStartTls({ who }));
  }
  if (message.includes('wrong version number')) {
    return new MonitoringError('unreachable', TEXTS.noTls({ who }));
  }
  if (response === undefined) {
    const attempt = { who, url: new URL(sending.url), caFlag: caSettingOf(sending), timeoutMs: TIMEOUT_MS, isLate };
    return connectionFailure({ code: originalCode, message }, attempt);
  }
  const remedy = responseCode < 500 ? '' : remedyOf(sending, false);
  // The response to a login is not quoted, because it may repeat the password in Base64.
  const reason = code === 'EAUTH' ? `${responseCode} authentication failed` : withoutSecrets(response, sending);
  return new MonitoringError(code === 'EAUTH' ? 'unauthorized' : 'refused', TEXTS.refused({ who, reason, remedy }));
}
