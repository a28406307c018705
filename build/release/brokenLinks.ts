import { existsSync } from 'node:fs';
import { join } from 'node:path';

/** Returns the links in a Markdown text whose target file does not exist, relative to a folder. */
export function brokenLinks(text: string, folder: string): readonly string[] {
  return [...text.matchAll(/\]\((?<target>[^)#\s]+)[^)]*\)/g)]
    .map(({ groups }) => groups?.['target'] ?? '')
    .filter((target) => !/^[a-z]+:/i.test(target) && !existsSync(join(folder, target)));
}
