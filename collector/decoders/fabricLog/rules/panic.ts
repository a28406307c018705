import { DISK_FULL } from '#base/diskFull.ts';
import type { NodeEventKind } from '#trace/record/nodeEvents.ts';
import { CRASHED_IN } from '#trace/topology/eventRecords.ts';
import type { Entry } from '../entry.ts';
import { errorOf, makeRecord } from '../record.ts';
import type { Outcome, Rule } from '../rule.ts';
import type { FabricState } from '../state.ts';
import { reportProblem } from '../nodeProblems.ts';
import { joinOutcomes, eventMessage } from './eventRule.ts';

/** Rules for the exits of a process. Each exit gives its own record, and no record ends it: a restart does not prove that the node works. */

type Told = Pick<Entry, 'time' | 'level' | 'logger'>;

/** A line after which the process exits. */
export function exitRule(event: NodeEventKind, rule: Omit<Rule, 'apply'>): Rule {
  return { ...rule, apply: (entry, state) => exited(entry, state, event, eventMessage(entry)) };
}

/** Matches entries with level panic or fatal. */
export const panicRule: Rule = exitRule('panic', { starts: '' });

const CAUSES = [
  { event: 'certificate_expired', words: /\b(?:certificate|identity) (?:has )?expired\b/ },
  { event: 'disk_full', words: new RegExp(DISK_FULL.map(({ source }) => source).join('|'), 'i') },
] as const;

function exited(entry: Told, state: FabricState, event: NodeEventKind, error: string): Outcome {
  // A regular stop is not a failure, so a crash during the shutdown is still reported.
  state.failedAt = event === 'stopped' ? undefined : entry.time;
  state.isStarting = false;
  return joinOutcomes(
    makeRecord(entry, state, 'node.event', { sender: state.self(), event, stage: 'began', error }),
    ...CAUSES.filter(({ words }) => words.test(error)).map((cause) =>
      reportProblem(entry, state, { event: cause.event, error }),
    ),
  );
}

/** A crash message this soon after a panic entry is Go's repetition of that panic, and is ignored. Other goroutines may log between. */
const REPEAT_MS = 2000;

/**
 * Handles the final messages of a crashing process, which have no timestamp or logger.
 * @param time of the last entry
 */
export function lastWords(line: string, time: string, state: FabricState): Outcome {
  if (state.failedAt !== undefined && Math.abs(Date.parse(time) - Date.parse(state.failedAt)) < REPEAT_MS) {
    return undefined;
  }
  return isCommandError(line)
    ? exited({ time, level: 'error', logger: 'go' }, state, 'start_failed', errorOf(line))
    : crashed(line, time, state);
}

/** Whether a line is a Go runtime error. It does not say what crashed, so only the stack trace can identify a known defect. */
export const isRuntimeError = (line: string): boolean =>
  /^(?:panic: (?:runtime error|\w+ o[nf] closed channel|non-positive interval)|fatal error: concurrent map)/.test(line);

const FABRIC_FRAME = /^github\.com\/hyperledger\/fabric\/([\w/.*()-]{1,200})\([^()]*\)$/;

/** Adds the function from a stack trace line to the crash message. Undefined if the line names no Fabric function. */
export function locatedCrash(crash: string, line: string): string | undefined {
  const name = FABRIC_FRAME.exec(line)?.[1];
  return name === undefined ? undefined : `${crash}${CRASHED_IN}${name}`;
}

export const crashed = (words: string, time: string, state: FabricState): Outcome =>
  exited({ time, level: 'panic', logger: 'go' }, state, 'panic', errorOf(words));

export const isCrash = (line: string): boolean => line.startsWith('panic: ') || line.startsWith('fatal error: ');

/** Whether a line looks like an error of `peer node start`. After the start, such a line is part of another entry, such as build output. */
export const isCommandError = (line: string): boolean => line.startsWith('Error: ');
