import { LOG_MARK } from '#trace/record/logMark.ts';
import type { DeadLetter } from '../decoder.ts';
import { mayBeOwnEntry, namesFtl } from '../ownEntry.ts';
import { isLevel, levelName, withoutColour } from './consoleLine.ts';
import { SUBJECT_RULES } from './rules/table.ts';
import { findTime } from './writtenTime.ts';

/**
 * Handles custom console formats (`FABRIC_LOGGING_FORMAT`) with time, module and message in any order. The format is detected from the
 * first line with a known message and module. Lines are then converted to the default format and decoded normally.
 */

/** Maximum length of a line to detect the format from. */
const MAX_SAMPLE = 4000;
/** Maximum length of the text before the message, and after it. */
const MAX_HEAD = 300;

interface KnownMessage {
  readonly at: number;
  /** Position of the module in the line; -1 if missing. */
  readonly module: number;
  readonly logger: string;
  /** Whether the message has several lines. */
  readonly goesOn: boolean;
}

export class CustomFormat {
  /** The line that the format was detected from. It is saved in the checkpoint. */
  readonly sample: string;
  readonly #pattern: RegExp;

  private constructor(sample: string, pattern: RegExp) {
    this.sample = sample;
    this.#pattern = pattern;
  }

  /**
   * Detects the format of a line with a known message. Returns a dead letter if the format lacks required parts; undefined for other lines.
   */
  static learn(line: string): CustomFormat | DeadLetter | undefined {
    if (line.length > MAX_SAMPLE || mayBeOwnEntry(line)) {
      return undefined;
    }
    const text = withoutColour(line);
    const known = findMessage(text);
    if (known === undefined) {
      return undefined;
    }
    const pattern = known.module === -1 ? undefined : patternOf(text, known);
    if (pattern !== undefined) {
      return new CustomFormat(line, pattern);
    }
    // JSON in an unknown wrapper. The JSON format is always complete.
    if (/"ts\\*":/.test(text)) {
      return undefined;
    }
    // Do not report a multi-line message, because the missing module or time may follow its last line.
    if (known.goesOn) {
      return undefined;
    }
    return unreadable(
      known.module === -1 ? 'the name of the logger, `%{module}`' : 'the time with its date, `%{time}`',
    );
  }

  /** Converts the line to the default format; undefined if it is not an entry. */
  rewrite(line: string): string | undefined {
    const text = withoutColour(line);
    const groups = this.#pattern.exec(text)?.groups;
    if (groups === undefined) {
      return undefined;
    }
    const time = findTime(groups['time'] ?? '');
    if (time === undefined) {
      return undefined;
    }
    const { level = '', module = '', message = '', fields = '' } = groups;
    // Keep FTL's mark in the converted line, because an FTL node may continue the log of the Go node that it replaced.
    const caller = namesFtl(text.slice(0, text.length - fields.length).replace(message, ''))
      ? ` ${LOG_MARK.value}`
      : '';
    return `${time.text}${level === '' ? '' : ` ${levelName(level)}`} [${module}]${caller} -> ${message}${fields}`;
  }
}

function unreadable(missing: string): DeadLetter {
  return {
    code: 'bad_format',
    reason: `FABRIC_LOGGING_FORMAT does not contain ${missing}, which FTL needs to read the log`,
  };
}

/** Finds a message that matches a rule, with the name of its logger. */
function findMessage(text: string): KnownMessage | undefined {
  let nameless: KnownMessage | undefined;
  for (const [logger, { rules }] of SUBJECT_RULES) {
    for (const { starts, has, multiline: goesOn = false } of rules) {
      if (starts === '' || starts.length + (has?.length ?? 0) < 12) {
        continue;
      }
      const inner = has === undefined ? 0 : text.indexOf(has);
      const at = inner === -1 ? -1 : has === undefined ? text.indexOf(starts) : text.lastIndexOf(starts, inner);
      if (at === -1 || at > MAX_HEAD || /\w/.test(text[at - 1] ?? '')) {
        continue;
      }
      const module = moduleIn(text, logger, at);
      if (module !== -1) {
        return { at, module, logger, goesOn };
      }
      nameless ??= { at, module, logger, goesOn };
    }
  }
  return nameless;
}

/** Returns the position of the logger's name as a separate word outside the message. */
function moduleIn(text: string, logger: string, message: number): number {
  for (let at = text.indexOf(logger); at !== -1; at = text.indexOf(logger, at + 1)) {
    const isWord = !/[\w.]/.test(text[at - 1] ?? '') && !/[\w.]/.test(text[at + logger.length] ?? '');
    if (isWord && (at + logger.length <= message || at > message)) {
      return at;
    }
  }
  return -1;
}

function patternOf(text: string, { at, module, logger }: KnownMessage): RegExp | undefined {
  const inHead = findTime(text.slice(0, at));
  const time = inHead ?? findTime(text.slice(at));
  if (time === undefined) {
    return undefined;
  }
  const shift = inHead === undefined ? at : 0;
  const parts = [
    {
      start: time.start + shift,
      end: time.end + shift,
      pattern: `(?<time>${shapeOf(text.slice(time.start + shift, time.end + shift))})`,
    },
    { start: module, end: module + logger.length, pattern: '(?<module>[\\w.-]+)' },
  ].toSorted((a, b) => a.start - b.start);
  const literal = literals();
  let head = '';
  let tail = '';
  let done = 0;
  for (const { start, end, pattern } of parts) {
    if (start < at) {
      head += literal(text.slice(done, start)) + pattern;
      done = end;
    } else {
      if (done < at) {
        head += literal(text.slice(done, at));
      }
      // The text up to here belongs to the message, except for the separator directly before the part.
      const before =
        tail === ''
          ? (/(?: [A-Z]{1,7})?[\s([{<|,;:-]*$/.exec(text.slice(at, start))?.[0] ?? '')
          : text.slice(done, start);
      tail += literal(before) + pattern;
      done = end;
    }
  }
  if (done < at) {
    head += literal(text.slice(done, at));
  }
  if (tail === '') {
    return new RegExp(`^${head}(?<message>.*)$`, 's');
  }
  const closing = /^[^\w\s]*/.exec(text.slice(done))?.[0] ?? '';
  return new RegExp(`^${head}(?<message>.*?)${tail}${literal(closing)}(?<fields>(?: .*)?)$`, 's');
}

/** Converts a timestamp to a pattern for timestamps with the same format. */
function shapeOf(time: string): string {
  return escaped(time)
    .replaceAll(/\d+/g, '\\d+')
    .replaceAll(/[A-Za-z]{2,}/g, '[A-Za-z]+')
    .replaceAll(/\\?[.,]\\d\+/g, '(?:[.,]\\d+)?')
    .replaceAll(/ +/g, ' +');
}

/** Converts the text between the parts to a pattern for levels, numbers, function names and literal characters. */
function literals(): (between: string) => string {
  let hasLevel = false;
  return (between) =>
    between.replaceAll(/\s+|[\w$()*/.-]+|[^\w\s]/g, (token) => {
      if (/^\s/.test(token)) {
        return '\\s+';
      }
      if (!/\w/.test(token)) {
        return escaped(token);
      }
      if (hasLevel || !isLevel(token)) {
        return '[\\w$()*/.-]+';
      }
      hasLevel = true;
      return '(?<level>[A-Z]+(?:\\(-?\\d+\\))?)';
    });
}

function escaped(text: string): string {
  return text.replaceAll(/[\\^$.*+?()[\]{}|/-]/g, '\\$&');
}
