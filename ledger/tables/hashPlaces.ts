import { flatten } from '#trace/contents/flatten.ts';
import type { Contents, ContentValue } from '#trace/record/contents.ts';
import { spellingsOf } from '#trace/search/writtenHash.ts';
import { partsOf } from './contentFields.ts';

const MAX_PLACES = 10;

/** Returns a function that names the parts of a transaction in which a hash occurs, such as `arg1`, `write.digest` or `key`. */
export function hashFinder(hash: string): (contents: Contents) => string[] {
  const { hex, base64, numbers } = spellingsOf(hash);
  const inHex = new RegExp(hex.join('|'), 'i');
  const inText = (text: string) => inHex.test(text) || base64.some((one) => text.includes(one));
  const raw = Buffer.from(hash, 'hex');
  const pathsIn = (root: string, value: ContentValue): string[] => {
    const { form, text } = value;
    if (form === 'bytes') {
      const bytes = Buffer.from(text, 'hex');
      return bytes.includes(raw) || inText(bytes.toString('latin1')) ? [root] : [];
    }
    // JSON may escape the signs of Base64. Other values are divided into fields only if they have the hash.
    const isWhole = inText(text) || text.includes(numbers);
    const fields = isWhole || text.includes('\\') ? flatten(value).filter((field) => inText(field.text)) : [];
    return fields.length === 0 && isWhole ? [root] : fields.map(({ path }) => (path === '' ? root : `${root}.${path}`));
  };
  return (contents) => {
    const places = [
      ...partsOf(contents).flatMap(({ path, value }) => (value ? pathsIn(path, value) : [])),
      ...(contents.writes.some(({ key }) => inText(key)) ? ['key'] : []),
      ...(inText(contents.event?.name ?? '') ? ['event'] : []),
    ];
    return [...new Set(places)].slice(0, MAX_PLACES);
  };
}
