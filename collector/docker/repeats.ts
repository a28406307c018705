import type { LogLine } from '../containers/platform.ts';

/** At least this many of the latest lines are remembered. */
const KEPT_TIMES = 2048;

/**
 * After a rotation, Docker 20.10 sends the first lines of the new file twice, and may then skip lines or stall. Returns a test for the
 * lines of one request, which is true when the request must be replaced. Docker gives each line a unique time.
 */
export function repeatDetector(since: string | null): (line: LogLine) => boolean {
  let [recent, older] = [new Set<string>(), new Set<string>()];
  // Detect repeats only after a new line has arrived. Otherwise two lines that share a time would end every request at the same place.
  let hasAdvanced = false;
  return ({ time }) => {
    if (hasAdvanced && (recent.has(time) || older.has(time))) {
      return true;
    }
    hasAdvanced ||= time > (since ?? '');
    if (recent.add(time).size === KEPT_TIMES) {
      [recent, older] = [new Set(), recent];
    }
    return false;
  };
}
