import { resolve } from 'node:path';
import type { z } from 'zod';
import { readText } from '#base/readText.ts';
import type { ReceiverSettings } from '#base/settings/receivers.ts';
import { ConfigError } from './loadOptions.ts';
import { ReceiverEntry } from './options/receiverEntry.ts';
import { folderOf, type ListOption, placeOf, readEntries } from './readEntries.ts';
import { readPem } from './readPem.ts';
import { type Environment, environmentProxy, proxyUrl } from './readProxy.ts';

const PAGERDUTY_URL = 'https://events.pagerduty.com/v2/enqueue';

type Entry = z.output<typeof ReceiverEntry> & Partial<Record<'secret' | 'secretFile', string | undefined>>;

interface Place {
  /** The entry, for messages. */
  readonly where: string;
  /** Base of relative paths. */
  readonly folder: string;
}

/** @throws ConfigError; the message contains neither a secret nor a URL, which often is one */
export function readReceivers(value: ListOption['value'], environment: Environment): ReceiverSettings[] {
  const option = { key: 'receivers', value } as const;
  const entries = value === '' ? [] : readEntries(option, ReceiverEntry, 'a list of `{format, url}`');
  const names = entries.map(({ format, name = format }) => name);
  return entries.map((entry, at) => {
    const where = `${placeOf(option)}: entry ${at + 1}`;
    const name = names[at]!;
    if (names.indexOf(name) < at) {
      throw new ConfigError(`${where}: an earlier receiver is also called \`${name}\`. Set a unique \`name\`.`);
    }
    return readReceiver({ ...entry, name }, { where, folder: folderOf(option) }, environment);
  });
}

function readReceiver(entry: Entry & { name: string }, place: Place, environment: Environment): ReceiverSettings {
  const { format, ca, proxy } = entry;
  const settings = {
    ...entry,
    url: valueOrFile(entry, 'url', place) ?? (format === 'pagerduty' ? PAGERDUTY_URL : ''),
    secret: valueOrFile(entry, 'secret', place),
    tls: ca === undefined ? {} : { ca: readPem('receivers', resolve(place.folder, ca)) },
  };
  const mistake = mistakeOf(settings);
  if (mistake !== null) {
    throw new ConfigError(`${place.where}: ${mistake}.`);
  }
  if (proxy !== undefined) {
    return { ...settings, proxy: proxy === 'none' ? undefined : proxyUrl(proxy, `${place.where}: proxy`) };
  }
  // A web proxy rarely allows the SMTP ports.
  return format === 'email' ? settings : { ...settings, proxy: environmentProxy(new URL(settings.url), environment) };
}

function valueOrFile(entry: Entry, key: 'url' | 'secret', { where, folder }: Place): string | undefined {
  const file = entry[`${key}File`];
  if (file !== undefined && entry[key] !== undefined) {
    throw new ConfigError(`${where}: set either ${key} or ${key}File, not both.`);
  }
  let value: string | undefined;
  try {
    value = (file === undefined ? entry[key] : readText(resolve(folder, file)))?.trim();
  } catch (cause) {
    // The message omits the path, because the user may have given the secret itself instead of a path.
    const { code } = cause as NodeJS.ErrnoException;
    throw new ConfigError(`${where}: cannot read ${key}File (${code}). The base folder is ${resolve(folder)}.`, {
      cause,
    });
  }
  if (value !== undefined && !/^.+$/.test(value)) {
    throw new ConfigError(`${where}: the ${key} ${value === '' ? 'is empty' : 'must be one line'}.`);
  }
  if (/\$\{\w+\}/.test(entry[key] ?? '')) {
    throw new ConfigError(
      `${where}: FTL does not expand variables in ${key}. Put the value in a file, and set ${key}File.`,
    );
  }
  return value;
}

function mistakeOf({ format, url, secret, user, startTls }: ReceiverSettings): string | null {
  const scheme = format === 'email' ? 'smtp' : 'http';
  const parsed = URL.parse(url);
  if (parsed === null || parsed.host === '' || ![`${scheme}:`, `${scheme}s:`].includes(parsed.protocol)) {
    return `set url or urlFile to an address that starts with ${scheme}:// or ${scheme}s://`;
  }
  if (/\s/.test(url)) {
    return 'the url must not contain spaces or a comment';
  }
  if (parsed.username + parsed.password !== '') {
    return 'the url must not contain a user or password. Set secret or secretFile';
  }
  if (format === 'email') {
    if (parsed.protocol === 'smtp:' && parsed.port === '465') {
      return 'port 465 uses implicit TLS. Use smtps:// instead of smtp://';
    }
    if ((user === undefined) !== (secret === undefined)) {
      return 'set user together with its password in secret or secretFile';
    }
    return user !== undefined && startTls === false && parsed.protocol === 'smtp:'
      ? 'FTL sends a password only with TLS. Remove `startTls: false`'
      : null;
  }
  if (format === 'pagerduty' && secret === undefined) {
    return 'set secret or secretFile to the integration key';
  }
  return /^[\x20-\x7e]*$/.test(secret ?? '') ? null : 'the secret must consist of ASCII characters';
}
