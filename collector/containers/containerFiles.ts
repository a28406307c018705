import { buffer } from 'node:stream/consumers';
import type { Container, Platform } from './platform.ts';

const MAX_BYTES = 1024 * 1024;
const MAX_FILES = 32;

/** The text of a small file, or of each file in a folder. */
export async function readTexts(platform: Platform, container: Container, path: string): Promise<string[]> {
  const texts: string[] = [];
  for await (const { size, content } of platform.files(container, path)) {
    if (size > MAX_BYTES || texts.length === MAX_FILES) {
      break;
    }
    texts.push((await buffer(content)).toString());
  }
  return texts;
}
