import { taggedName } from '../clientIds/clientId.ts';

/** A SHA-256 in hex stays whole, also with the index of a coin's output. */
const MAX_NAME = 72;
const HEAD = 16;
const TAIL = 6;
/** A client could choose the short form of another's name, so a text of this form gets its own checksum. */
const SHORT_FORM = /….*#[\da-f]{6}$/s;

/**
 * Bounds a name that a client chose, such as `Cooperative of t…Kerala#3fa9c1`. The checksum of the whole text tells two long names apart.
 * @param longest at least 30, which is the length of the short form
 */
export function shortName(name: string, longest = MAX_NAME): string {
  if (name.length <= longest && !SHORT_FORM.test(name)) {
    return name;
  }
  const head = name.slice(0, HEAD).replace(/[\ud800-\udbff]$/, '');
  const tail = name.slice(-TAIL).replace(/^[\udc00-\udfff]/, '');
  return taggedName({ id: name, name: `${head}…${tail}` });
}
