import { tryParseJson } from '#base/json.ts';

const NAMED: Readonly<Record<string, string>> = {
  n: '\n',
  r: '\r',
  t: '\t',
  b: '\b',
  f: '\f',
  e: '\u001b',
  a: '\u0007',
};

/** Decodes the content of a JSON string; undefined if it is invalid. */
export function ofJson(text: string): string | undefined {
  return tryParseJson(`"${text}"`) as string | undefined;
}

/** Decodes the content of a string in JSON or another language. Ruby has `\e`, Python `\x1b`, C `\033`. */
export function unescaped(text: string): string {
  if (!text.includes('\\')) {
    return text;
  }
  return (
    ofJson(text) ??
    text.replaceAll(/\\(?:x([\da-f]{2})|u([\da-f]{4})|([0-3][0-7]{2})|(.))/gi, (_all, x, u, octal, one) => {
      if (one !== undefined) {
        return NAMED[one as string] ?? (one as string);
      }
      return String.fromCharCode(octal === undefined ? parseInt((x ?? u) as string, 16) : parseInt(octal as string, 8));
    })
  );
}
