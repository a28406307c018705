import { openContent } from './contentReader.ts';
import { READ_SIZES } from './readSizes.ts';
import { TextSplitter } from './textSplitter.ts';

/**
 * Returns the lines of a file like the collector reads them: decompressed, in any encoding. Only for inspecting files, because it is
 * slower.
 * @throws CollectorError if the file cannot be read completely, after the readable lines
 */
export async function* linesOf(path: string): AsyncGenerator<string, void, undefined> {
  const lines: string[] = [];
  const splitter = new TextSplitter(READ_SIZES.maxLineBytes, {
    line: (bytes, start, end) => lines.push(bytes.toString('utf8', start, end)),
    text: (line) => lines.push(line),
    tooLong: (head) => lines.push(head.toString('utf8')),
    beginChunk() {},
    endChunk() {},
  });
  const reader = await openContent(path, READ_SIZES.readBytes);
  try {
    for (let chunk = await reader.read(); chunk !== null; chunk = await reader.read()) {
      splitter.push(chunk);
      yield* lines.splice(0);
    }
    splitter.finish();
    yield* lines.splice(0);
  } finally {
    await reader.close();
  }
}
