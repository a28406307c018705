import { readFileSync, writeFileSync } from 'node:fs';

const FILE = new URL('./picturedWordings.json', import.meta.url);

/** For the path of each picture, the wordings that its page showed when it was taken. */
export const picturedWordings = () => JSON.parse(readFileSync(FILE, 'utf8')) as Record<string, readonly string[]>;

export function savePicturedWordings(picture: string, wordings: readonly string[]): void {
  const entries = Object.entries({ ...picturedWordings(), [picture]: wordings });
  const sorted = entries.toSorted(([a], [b]) => a.localeCompare(b, 'en'));
  writeFileSync(FILE, `${JSON.stringify(Object.fromEntries(sorted), null, 2)}\n`);
}
