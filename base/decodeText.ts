import { textStartOf } from './textEncoding.ts';

/** A text is in an encoding that FTL does not read. The message quotes nothing, because the text may hold a secret. */
export class EncodingError extends Error {
  /** The first invalid line, from 1. */
  readonly line: number;

  constructor(line: number, encoding: string, cause: unknown) {
    super(`line ${line} is not valid ${encoding}. Save the file as UTF-8`, { cause });
    this.line = line;
  }
}

/**
 * Decodes a text that a user has saved: UTF-8, with or without a byte-order mark, or UTF-16, which editors and shells on Windows may use.
 * @throws EncodingError for other bytes, because a regional encoding cannot be recognised, and a garbled name would silently match nothing
 */
export function decodeText(bytes: Uint8Array): string {
  const { encoding } = textStartOf(bytes);
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch (cause) {
    const [valid = ''] = new TextDecoder(encoding).decode(bytes).split('\ufffd', 1);
    throw new EncodingError(valid.split('\n').length, encoding === 'utf-8' ? 'UTF-8' : 'UTF-16', cause);
  }
}
