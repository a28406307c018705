/** Enough to get past a stack trace at the end of a log. */
const LINES = 256;
const ZONE_STEP_MS = 15 * 60_000;
/** Apart from the time zone, a line's time may differ this much from its record's time, because a record may wait for a later line. */
const MAX_WAIT_MS = 60_000;

/** Finds the time of a log's last line without parsing the time of every line. */
export class LastLine {
  readonly #lines: string[] = [];
  #count = 0;
  #known: { readonly line: string; readonly time: string } | undefined;

  /** @param time of the record that the line gave */
  add(line: string, time: string | undefined): void {
    this.#lines[this.#count++ % LINES] = line;
    if (time !== undefined) {
      this.#known = { line, time };
    }
  }

  /** The time of the last line in milliseconds since 1970; null if the lines do not show it. */
  time(): number | null {
    const shift = Date.parse(this.#known?.time ?? '') - printedTime(this.#known?.line ?? '');
    const zone = Math.round(shift / ZONE_STEP_MS) * ZONE_STEP_MS;
    const times = this.#lines.map(printedTime).filter((at) => !Number.isNaN(at));
    return Math.abs(shift - zone) <= MAX_WAIT_MS && times.length > 0 ? Math.max(...times) + zone : null;
  }
}

/** Reads a line's time as if it were UTC. Only a time at the start counts, because messages quote other times, such as expiries. */
function printedTime(line: string): number {
  const start = line.slice(0, 200);
  const seconds = /^\{[^{]*?"ts":(\d+\.?\d*)/.exec(start)?.[1];
  if (seconds !== undefined) {
    return Number(seconds) * 1000;
  }
  const [, day, time] = /^\S{0,8}?(\d{4}-\d\d-\d\d)[ T](\d\d:\d\d:\d\d(?:\.\d+)?)/.exec(start) ?? [];
  return Date.parse(`${day}T${time}Z`);
}
