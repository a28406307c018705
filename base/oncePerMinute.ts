const INTERVAL_MS = 60_000;

type Log = (fields: object, message: string) => void;

/** Limits a log line that clients can cause at will. The field `suppressed` counts the lines that were left out before it. */
export function oncePerMinute(log: Log): Log {
  let loggedAt = Number.NEGATIVE_INFINITY;
  let suppressed = 0;
  return (fields, message) => {
    const now = performance.now();
    if (now - loggedAt < INTERVAL_MS) {
      suppressed++;
      return;
    }
    log(suppressed === 0 ? fields : { ...fields, suppressed }, message);
    loggedAt = now;
    suppressed = 0;
  };
}
