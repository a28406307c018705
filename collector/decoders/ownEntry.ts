import { LOG_MARK } from '#trace/record/logMark.ts';
import { numberedHead, withoutColour } from './fabricLog/consoleLine.ts';

const IN_TEXT = ` ${LOG_MARK.key}=${LOG_MARK.value}`;
const IN_JSON = `,"${LOG_MARK.key}":"${LOG_MARK.value}"}`;
const FUNCTION = /^[^[]*\[[^\]]*\] (\S+) -> /;

/** Whether the line ends like a log entry of FTL's nodes in one of Fabric's formats. */
export function hasOwnMark(line: string): boolean {
  const text = line.trimEnd();
  return text.endsWith(IN_TEXT) || text.endsWith(IN_JSON);
}

/** Whether one of FTL's nodes logged this entry. Such an entry is kept as a log line, and never becomes a record. */
export function isOwnEntry(line: string): boolean {
  if (!hasOwnMark(line)) {
    return false;
  }
  // A request's text may end a console entry of Go Fabric, which it must not hide.
  const caller = numberedHead(line) === undefined ? undefined : FUNCTION.exec(withoutColour(line))?.[1];
  return caller === undefined || caller === LOG_MARK.value;
}
