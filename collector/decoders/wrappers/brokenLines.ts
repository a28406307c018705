/**
 * Restores log lines that a terminal or mail program has wrapped. Terminals wrap at the last column, mail programs at the space before it.
 */

const SAMPLE = 64 * 1024;
/** Minimum width of wrapped text. */
const MIN_WIDTH = 40;
/** Minimum share of continuation lines that the width must explain. */
const MIN_EXPLAINED_SHARE = 0.9;

/** This many wrapped entries cannot be a coincidence. */
const MANY = 5;

/** The start of an entry that may be too short for the decoders. Timestamps within messages have an offset in Go's format. */
const HEAD = /^\{"|^(?:[^\s=]+ *\|? *)?\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(?! [+-]\d{4} )/;

type Joiner = (line: string, next: string) => string | undefined;

/** Quote marks that a mail reply adds after the lines were wrapped. */
const QUOTES = /^>(?: ?>)* ?/gm;

/** @returns undefined if the lines are not wrapped */
export function unbrokenLines(written: string, isEntry: (line: string) => boolean): readonly string[] | undefined {
  const head = written.slice(0, SAMPLE).split(/\r?\n/);
  if (written.length > SAMPLE) {
    head.pop();
  }
  const isQuoted = head.filter((line) => line.startsWith('>')).length * 2 > head.length;
  const text = isQuoted ? written.replaceAll(QUOTES, '') : written;
  const sample = isQuoted ? head.map((line) => line.replace(QUOTES, '')) : head;
  const starts = (line: string) => HEAD.test(line) || isEntry(line);
  // Lines without a space do not count for `atBlank`, because a word that is longer than the width gets a line of its own.
  const joiner = [
    atColumn(widest(sample)),
    atBlank(widest(sample.map((line) => line.trimEnd()).filter((line) => line.includes(' ')))),
  ].find((one) => one !== undefined && explains(one, sample, starts));
  if (joiner === undefined) {
    return undefined;
  }

  const joined: string[] = [];
  let open: string | undefined;
  let before = '';
  for (const line of text.split(/\r?\n/)) {
    const between = open === undefined || line === '' || starts(line) ? undefined : joiner(before, line);
    if (between === undefined) {
      if (open !== undefined) {
        joined.push(open);
      }
      open = line;
    } else {
      open += between + line;
    }
    before = line;
  }
  if (open !== undefined && open !== '') {
    joined.push(open);
  }
  return joined;
}

function widest(lines: readonly string[]): number {
  return lines.reduce((width, line) => Math.max(width, line.length), 0);
}

/** Joins lines that were wrapped at a column. A space at the end of the line may have been removed. */
function atColumn(width: number): Joiner | undefined {
  if (width < MIN_WIDTH) {
    return undefined;
  }
  return (line) => (line.length === width ? '' : line.length === width - 1 ? ' ' : undefined);
}

/** Joins lines that were wrapped between words. The space may still be at the end of the line (`format=flowed`). */
function atBlank(width: number): Joiner | undefined {
  if (width < MIN_WIDTH) {
    return undefined;
  }
  return (line, next) => {
    const word = next.split(' ', 1)[0]!.length;
    if (line.trimEnd().length + 1 + word <= width) {
      return undefined;
    }
    // A word that is longer than a line may have been split. The name of a field starts a new word.
    if (line.length === width && word > line.lastIndexOf(' ') + 1 && !/^\w+=/.test(next)) {
      return '';
    }
    return line.endsWith(' ') ? '' : ' ';
  };
}

/** Returns whether this kind of wrapping explains most continuation lines. */
function explains(joiner: Joiner, lines: readonly string[], starts: (line: string) => boolean): boolean {
  let entries = 0;
  let broken = 0;
  let breaks = 0;
  let others = 0;
  for (const [at, line] of lines.entries()) {
    const next = lines[at + 1] ?? '';
    const isStart = starts(line);
    if (isStart) {
      entries++;
    }
    if (line === '' || next === '' || starts(next)) {
      continue;
    }
    if (joiner(line, next) === undefined) {
      others++;
    } else {
      breaks++;
      if (isStart) {
        broken++;
      }
    }
  }
  return (
    breaks > 1 &&
    breaks >= MIN_EXPLAINED_SHARE * (breaks + others) &&
    (broken >= MANY || (broken > 0 && broken * 2 >= entries))
  );
}
