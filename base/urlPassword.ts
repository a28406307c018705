/** `://peer0:9443/users/ann@org1` has no password. A slash after digits is part of one if they are no usual port, or if a port follows the `@`. */
const PORT_AND_PATH = String.raw`(?:80|443|\d{4,5})/(?![^\s"]{0,500}@[\w.-]{1,255}:\d)`;

/** Also finds a password whose signs are not percent-encoded. The first group is what precedes it. */
export const URL_PASSWORD = new RegExp(String.raw`(://[^\s:/@"[]{0,200}:)(?!${PORT_AND_PATH})[^\s"]{1,500}(?=@)`, 'g');

export const withoutUrlPassword = (text: string): string => text.replace(URL_PASSWORD, '$1***');

/** Unlikely as the name of a user. */
const HOST_NAME = /\.|^localhost$/;

/** Whether the parser took a password such as `12/x` for a port and a path, which messages would show. */
export const hasMisreadPassword = (url: URL | null): boolean =>
  url?.password === '' && !HOST_NAME.test(url.hostname) && url.href.search(URL_PASSWORD) === url.protocol.length - 1;
