/** One character of a URL. The next URL ends it, so a text full of URLs is scanned only once. */
const IN_URL = String.raw`(?:(?!://)[^\s"])`;

/** A port and path that are not a password, as in `://peer0:9443/users/ann@org1`: a usual port, and no second port after the `@`. */
const PORT_AND_PATH = String.raw`(?:80|443|\d{4,5})/(?!${IN_URL}{0,500}@[\w.-]{1,255}:\d)`;

/**
 * For collected text, which should stay readable. Also finds a password whose special characters are not percent-encoded, and that of a
 * user such as `ann@org1`. The first group is what precedes it.
 */
export const URL_PASSWORD = new RegExp(
  String.raw`(://[^\s:/"[]{0,200}:)(?!${PORT_AND_PATH})${IN_URL}{1,500}(?=@)`,
  'g',
);

/** Masks anything that might be a password, even if it looks like a port and a path. For messages that quote the user's input. */
export const withoutUrlPassword = (value: string): string => value.replace(/(:\/\/[^:/[]*:).+(?=@)/s, '$1***');

/**
 * Masks a URL's port and path in an error message if they may be a password, because the parser reads `http://ann:12/x@host` as a port and
 * a path. The two are masked separately, because errors of sockets and servers may quote either one alone.
 */
export function withoutPasswordOf({ port, pathname, search, hash }: URL, message: string): string {
  const [path] = /^.*@/.exec(pathname + search + hash) ?? [];
  if (path === undefined) {
    return message;
  }
  const masked = message.replaceAll(path, '/***@');
  return port === '' ? masked : masked.replaceAll(new RegExp(`:${port}(?!\\d)`, 'g'), ':***');
}
