import { LineSplitter } from '../sources/lineSplitter.ts';

/** This limit is above the size of any object in etcd, and of a log file before the kubelet rotates it. */
const MAX_LINE_BYTES = 16 * 1024 * 1024;

/** Yields the complete lines of each chunk. Text after the last line break counts only if the body is complete and `isWhole` agrees. */
export async function* streamLines(
  body: AsyncGenerator<Buffer, boolean>,
  isWhole: (rest: string) => boolean = () => false,
): AsyncGenerator<string[]> {
  const lines: string[] = [];
  const splitter = new LineSplitter(MAX_LINE_BYTES, {
    line: (bytes, start, end) => lines.push(bytes.toString('utf8', start, end)),
    tooLong: (head) => lines.push(head.toString()),
  });
  try {
    let next = await body.next();
    for (; next.done !== true; next = await body.next()) {
      splitter.push(next.value);
      if (lines.length > 0) {
        yield lines.splice(0);
      }
    }
    splitter.finish();
    if (next.value && lines.some(isWhole)) {
      yield lines;
    }
  } finally {
    await body.return(false);
  }
}
