import { existsSync, readFileSync } from 'node:fs';
import { clientFiles } from '../clientFiles.ts';
import type { Layout } from '../layout.ts';
import type { NetworkFolder } from '../networkFolder.ts';
import { replaceFile } from '../replaceFile.ts';

/**
 * Updates connection profiles, monitoring targets and similar files after a change of the layout. If the user has edited a file, it is kept
 * and the new content is written to `FILE.new`.
 * @param before the layout that the files were generated from, or several candidates for it
 * @returns the edited files
 */
export function updateClientFiles(
  folder: NetworkFolder,
  before: Layout | readonly Layout[],
  after: Layout,
): readonly string[] {
  const generated = [before].flat().map((layout) => new Map(clientFiles(folder, layout)));
  return clientFiles(folder, after).flatMap(([file, text]) => {
    const current = existsSync(file) ? readFileSync(file, 'utf8') : null;
    if (current === text || (current !== null && generated.every((files) => files.get(file) === text))) {
      return [];
    }
    const isEdited = current !== null && generated.every((files) => files.get(file) !== current);
    replaceFile(isEdited ? `${file}.new` : file, text);
    return isEdited ? [file] : [];
  });
}

/** The files do not list an organisation until it has been added completely. */
export function withoutJoining(layout: Layout): Layout {
  return { ...layout, organizations: layout.organizations.filter(({ joining }) => !joining) };
}
