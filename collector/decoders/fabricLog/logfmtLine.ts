import type { DeadLetter } from '../decoder.ts';
import type { Entry, Located } from './entry.ts';
import { timeOf } from './jsonLine.ts';
import { wholeLineFields } from './logfmt.ts';

/**
 * An entry in zap's logfmt (`FABRIC_LOGGING_FORMAT=logfmt`), level and time in either order:
 *
 *     ts=1796119200.1 level=info name=gateway caller=gateway/submit.go:53 msg="Sending transaction to orderer" txID=aa11…
 */

const NAME = ' name=';
const MESSAGE = ' msg=';

export function looksLikeLogfmt(line: string): boolean {
  return (line.startsWith('ts=') || line.startsWith('level=')) && locateLogfmt(line) !== undefined;
}

/** Finds the logger and the message by string search. Messages are escaped like JSON. */
export function locateLogfmt(line: string): Located | undefined {
  const name = line.indexOf(NAME);
  // Only the level and the timestamp precede the logger's name, so it must be near the start.
  if (name === -1 || name > 80) {
    return undefined;
  }
  const message = line.indexOf(MESSAGE, name);
  if (message === -1) {
    return undefined;
  }
  const start = message + MESSAGE.length;
  const logger = line.slice(name + NAME.length, line.indexOf(' ', name + 1));
  return { logger, at: line[start] === '"' ? start + 1 : start };
}

/** Returns whether the process ended with this entry, based on its level. */
export function isFatalLogfmt(line: string): boolean {
  return /^(?:ts=\S{1,60} )?level=(?:panic|fatal) /.test(line);
}

export function parseLogfmt(line: string): Entry | DeadLetter {
  const fields = wholeLineFields(line);
  if (fields === undefined) {
    return { code: 'bad_logfmt', reason: 'incomplete log entry' };
  }
  const { ts = '', level = '', name: logger = '', msg: message = '', caller = '' } = Object.fromEntries(fields);
  const time = timeOf(ts);
  if (time === undefined) {
    return { code: 'bad_time', reason: `invalid timestamp in ts=${ts.slice(0, 60)}` };
  }
  return { time, level, logger, message, text: message, caller, field: (name) => fields.get(name) };
}
