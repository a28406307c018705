import { readFileSync } from 'node:fs';
import { decodeText } from './decodeText.ts';

/** @throws Error of the file system, or EncodingError */
export function readText(path: string): string {
  return decodeText(readFileSync(path));
}
