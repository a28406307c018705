import { statSync } from 'node:fs';
import { parse, YAMLError } from 'yaml';
import { EncodingError } from '#base/decodeText.ts';
import { isObject, tryParseJson } from '#base/json.ts';
import { readText } from '#base/readText.ts';
import { recovering } from '#base/tryOr.ts';
import { encodePem } from '#fabric/crypto/pem.ts';
import { MissingFile, SourceProblem } from '../sourceProblem.ts';
import { PROFILE_TEXTS } from './texts.ts';

// These files contain private keys, so errors must not quote them, as the errors of parsers would.

const MAX_BYTES = 4 * 1024 * 1024;
const PEM = /-----BEGIN ([A-Z ]+)-----([^-]+)-----END \1-----/g;

export function fileProblem(path: string, error: unknown): SourceProblem {
  const { code = 'EIO' } = error as NodeJS.ErrnoException;
  return code === 'ENOENT'
    ? new MissingFile(PROFILE_TEXTS.missing({ path }))
    : new SourceProblem(PROFILE_TEXTS.unreadable({ path, reason: code }));
}

/** @throws SourceProblem */
export function readSecretText(path: string): string {
  let code: string;
  try {
    const stats = statSync(path);
    if (stats.isFile() && stats.size <= MAX_BYTES) {
      return readText(path);
    }
    code = stats.isFile() ? 'larger than 4 MiB' : 'not a file';
  } catch (error) {
    throw fileProblem(path, error instanceof EncodingError ? { code: error.message } : error);
  }
  throw fileProblem(path, { code });
}

/** Reads JSON or YAML. @throws SourceProblem */
export function readDocument(path: string): unknown {
  const text = readSecretText(path).replaceAll(/\r\n?/g, '\n');
  try {
    return tryParseJson(text) ?? parse(text, { logLevel: 'error', merge: true, uniqueKeys: false });
  } catch (error) {
    const line = (error instanceof YAMLError ? error.linePos?.[0].line : undefined) ?? 1;
    throw new SourceProblem(PROFILE_TEXTS.malformed({ path, line }));
  }
}

/** A nested value. The case of keys is ignored, as in the SDK for Go. */
export function at(value: unknown, ...keys: readonly string[]): unknown {
  return keys.reduce(
    (parent, key) => entriesOf(parent).find(([name]) => name.toLowerCase() === key.toLowerCase())?.[1],
    value,
  );
}

export function textAt(value: unknown, ...keys: readonly string[]): string | undefined {
  const found = at(value, ...keys);
  return typeof found === 'string' && found.trim() !== '' ? found.trim() : undefined;
}

export const entriesOf = (value: unknown): [string, unknown][] => (isObject(value) ? Object.entries(value) : []);

/** The PEM blocks in a text or a list of texts, which may be in Base64, or indented or folded by a template. */
export function pemBlocks(value: unknown): string[] {
  return [value]
    .flat()
    .filter((one) => typeof one === 'string')
    .flatMap((text) => {
      const pem = text.includes('-----BEGIN') ? text : Buffer.from(text, 'base64').toString('latin1');
      return [...pem.matchAll(PEM)].map(([, type = '', body = '']) =>
        encodePem(type, Buffer.from(body.replaceAll(/\\[rn]/g, ''), 'base64')),
      );
    });
}

/** Returns a SourceProblem instead of throwing it, so that the caller can continue with other items. */
export function attempt<T>(read: () => T): T | SourceProblem {
  return recovering(SourceProblem, read, (problem) => problem);
}
