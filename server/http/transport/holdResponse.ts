import type { Writable } from 'node:stream';
import type { Response } from 'express';
import { type ApiProblem, sendProblem } from '../problems.ts';
import { cutOff } from './cutOff.ts';

interface Gate {
  /** Called before anything is sent. If it returns a promise, all output waits for it. */
  readonly beforeSending: () => Promise<unknown> | void;
  /** Called if that promise rejects. The output that waited is dropped, and so is all output after this call. */
  readonly onFailure?: (error: unknown) => void;
  /** Set if the gate is in front of the compression. Its writers listen to the compressor, so the gate cannot tell them to resume. */
  readonly cannotPause?: boolean;
}

/** Lets middleware delay a response's output without the help of the route. */
export function gateResponse(response: Response, gate: Gate): void {
  const { beforeSending, onFailure = () => cutOff(response), cannotPause = false } = gate;
  let state: 'open' | 'failing' | 'failed' = 'open';
  let held: (() => unknown)[] | null = null;
  const hold = async (until: Promise<unknown>, calls: readonly (() => unknown)[]): Promise<void> => {
    const { statusCode } = response;
    try {
      await until;
      held = null;
      // The route has failed meanwhile, and its problem document must not follow the start of its answer.
      if (response.statusCode !== statusCode) {
        return cutOff(response);
      }
      calls.forEach((call) => call());
      if (!cannotPause && held === null && !response.writableNeedDrain) {
        response.emit('drain');
      }
    } catch (error) {
      state = 'failing';
      onFailure(error);
      state = 'failed';
    }
  };
  const gated = <Result>(send: (...values: never[]) => Result, whileHeld: Result) =>
    function sendLater(...values: unknown[]): Result {
      if (state !== 'open') {
        return state === 'failing' ? send(...(values as never[])) : whileHeld;
      }
      if (held === null) {
        const until = beforeSending();
        if (until === undefined) {
          return send(...(values as never[]));
        }
        held = [];
        void hold(until, held);
      }
      held.push(() => sendLater(...values));
      return whileHeld;
    };
  response.write = gated(response.write.bind(response), cannotPause);
  response.end = gated(response.end.bind(response), response);
}

const conditions = new WeakMap<Writable, Set<Promise<void>>>();

/** Sends nothing more of a response until `condition` resolves. If it rejects with a problem, that problem is the answer. */
export function holdResponse(response: Response, condition: Promise<void>): void {
  const open = conditions.get(response) ?? new Set();
  if (!conditions.has(response)) {
    conditions.set(response, open);
    gateResponse(response, {
      beforeSending: () => (open.size === 0 ? undefined : Promise.all(open)),
      onFailure: (problem) => (response.headersSent ? cutOff(response) : sendProblem(response, problem as ApiProblem)),
      cannotPause: true,
    });
  }
  open.add(condition);
  // A condition that has failed stays, so that it stops output that begins later.
  condition.then(
    () => open.delete(condition),
    () => {},
  );
}

/** Waits for the conditions of `holdResponse`. Call it before a long answer, which would otherwise wait in memory. */
export async function untilReleased(response: Writable): Promise<void> {
  await Promise.all(conditions.get(response) ?? new Set<Promise<void>>());
}
