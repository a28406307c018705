import { LOG_MARK } from '#trace/record/logMark.ts';
import { consoleHead, locateConsole, withoutColour } from './fabricLog/consoleLine.ts';

const IN_TEXT = ` ${LOG_MARK.key}=${LOG_MARK.value}`;
const IN_JSON = `,"${LOG_MARK.key}":"${LOG_MARK.value}"}`;
const AS_WORD = new RegExp(`\\b${LOG_MARK.value}\\b`);
/** Matches FTL's default log formats: JSON, which a wrapper may have escaped, and the text format for terminals. */
const DEFAULT_FORMAT =
  /\{\\*"level\\*":\d\d,\\*"time\\*":\\*"[\d:.TZ-]+\\*",\\*"logger\\*":|(?<![\dT])\d\d:\d\d:\d\dZ (?:debug|info |warn |error) \[/;

/** Whether the line ends like a log entry of FTL's nodes in one of Fabric's formats. */
export function hasOwnMark(line: string): boolean {
  const text = line.trimEnd();
  return text.endsWith(IN_TEXT) || text.endsWith(IN_JSON);
}

/** Whether the line looks like an entry of FTL's nodes in any format. Some use Go Fabric's wording, but records cover their events. */
export function mayBeOwnEntry(line: string): boolean {
  return hasOwnMark(line) || DEFAULT_FORMAT.test(withoutColour(line));
}

/** Whether the parts of an entry outside its message name FTL. Text from a request cannot appear in those parts. */
export function namesFtl(outsideMessage: string): boolean {
  return AS_WORD.test(withoutColour(outsideMessage));
}

/** Whether one of FTL's nodes logged this entry. Such an entry is kept as a log line, and never becomes a record. */
export function isOwnEntry(line: string): boolean {
  if (!hasOwnMark(line)) {
    return false;
  }
  // Text from a request may put FTL's mark at the end of a Go Fabric console entry. That must not hide the entry.
  const head = consoleHead(line);
  const located = head === -1 ? undefined : locateConsole(line, head);
  return located === undefined || 'code' in located || namesFtl(line.slice(0, located.arrow));
}
