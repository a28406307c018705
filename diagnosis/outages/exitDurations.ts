import { SECOND_MS } from '#base/timeUnits.ts';

// A process does not stop at one instant. What it does within these times does not show that it survived.

/** An exiting process may still log for this long after it has closed its connections. */
export const LOGS_WHILE_EXITING_MS = 0.5 * SECOND_MS;
/** An exiting process may still finish a block for this long. */
export const WORKS_WHILE_EXITING_MS = SECOND_MS;
