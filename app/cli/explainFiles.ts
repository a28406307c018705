import { createReadStream } from 'node:fs';
import { stat } from 'node:fs/promises';
import { text } from 'node:stream/consumers';
import { explainText } from '#diagnosis/causes/explanation.ts';
import { explanationText } from './explanationText.ts';
import { terminalText } from '#base/terminalText.ts';

const MAX_FILES = 5;
const MAX_BYTES = 256 * 1024;

/** Explains the errors at the end of files that gave no record, such as a client's output. Empty if no error is recognised. */
export async function explainFiles(paths: readonly string[], width: number): Promise<string> {
  const parts = await Promise.all(
    paths.slice(0, MAX_FILES).map(async (path) => {
      const explained = explainText(await endOf(path));
      return explained.causes.length === 0
        ? ''
        : `\nErrors in ${terminalText(path)}, explained by \`ftl explain\`:\n\n${explanationText(explained, width)}\n`;
    }),
  );
  return parts.join('');
}

/** Empty for folders, pipes and unreadable files, which the import has already reported. */
async function endOf(path: string): Promise<string> {
  try {
    const file = await stat(path);
    return file.isFile() ? await text(createReadStream(path, { start: Math.max(0, file.size - MAX_BYTES) })) : '';
  } catch {
    return '';
  }
}
