/** `://peer0:9443/users/ann@org1` has no password. A slash after digits is part of one if they are no usual port, or if a port follows the `@`. */
const PORT_AND_PATH = String.raw`(?:80|443|\d{4,5})/(?![^\s"]{0,500}@[\w.-]{1,255}:\d)`;

/** For collected text, which should stay readable. Also finds a password whose signs are not percent-encoded. The first group is what precedes it. */
export const URL_PASSWORD = new RegExp(String.raw`(://[^\s:/@"[]{0,200}:)(?!${PORT_AND_PATH})[^\s"]{1,500}(?=@)`, 'g');

/** For a message that quotes a value as it was given. Masks all that might be a password, also if it reads as a port and a path. */
export const withoutUrlPassword = (value: string): string => value.replace(/(:\/\/[^:/[]*:).+(?=@)/s, '$1***');

/**
 * For a message about requests to a URL without credentials. The parser reads `http://ann:12/x@host` as a port and a path, which may be
 * meant as a password. Errors of sockets and servers repeat each of them alone.
 */
export function withoutPasswordOf({ port, pathname, search, hash }: URL, message: string): string {
  const [path] = /^.*@/.exec(pathname + search + hash) ?? [];
  if (path === undefined) {
    return message;
  }
  const masked = message.replaceAll(path, '/***@');
  return port === '' ? masked : masked.replaceAll(new RegExp(`:${port}(?!\\d)`, 'g'), ':***');
}
