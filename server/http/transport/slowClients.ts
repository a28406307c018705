import type { ServerResponse } from 'node:http';
import type { RequestHandler, Response } from 'express';
import type { Logger } from 'pino';
import { getOrMake } from '#base/getOrMake.ts';
import { BACKGROUND_CLOCK, type Timer } from '#base/clock.ts';
import { untilTick } from '#base/ticks.ts';
import type { ServerLimits } from '../limits.ts';
import { accountOf } from '../principal.ts';
import { cutOff } from './cutOff.ts';

/** A client is slow if its response has unsent bytes at two looks in a row. */
const LOOK_MS = 200;
/** An event stream stays open as long as its page, so it gets fewer looks while its client keeps up. */
const STREAM_LOOK_MS = 2000;

const isEventStream = (response: Response): boolean =>
  response.get('Content-Type')?.startsWith('text/event-stream') === true;

const slowness = new WeakMap<ServerResponse, PromiseWithResolvers<void>>();
const slownessOf = (response: ServerResponse) => getOrMake(slowness, response, () => Promise.withResolvers<void>());

/**
 * Resolves when work on a response must give up its place: when it ends or fails, or earlier if the client turns out to be slow. The work
 * then continues at the client's pace.
 */
export const untilDoneOrSlow = (response: ServerResponse, work: Promise<unknown>): Promise<unknown> =>
  Promise.race([work.catch(() => {}), slownessOf(response).promise]);

interface Watched {
  readonly response: Response;
  readonly account: string;
  /** The bytes that the system had accepted at the last look. Null if nothing was waiting to be sent. */
  sent: number | null;
  /** For how long the client has accepted nothing. It counts looks, so that a pause of the server is not blamed on the client. */
  stalledMs: number;
}

/**
 * Finds the responses that wait for their clients, so that they hold no place that others need. They still hold memory, so their number has
 * a limit of its own. At that limit, a stalled response is cut off to make room.
 */
export function watchSlowClients(limits: ServerLimits, logger: Logger): RequestHandler {
  const slow = new Set<Watched>();

  /** Prefers the account with the most slow responses, and then the longest stall. */
  function makeRoom(newcomer: Watched): void {
    const all = [...slow, newcomer];
    const counts = Map.groupBy(all, ({ account }) => account);
    const countOf = ({ account }: Watched) => counts.get(account)!.length;
    const [chosen] = all
      .filter((one) => one.stalledMs >= limits.stalledMs && countOf(one) >= countOf(newcomer))
      .toSorted((a, b) => countOf(b) - countOf(a) || b.stalledMs - a.stalledMs);
    if (chosen !== undefined) {
      const { response, account } = chosen;
      logger.warn(
        { account, 'http.request.id': response.locals['requestId'] },
        'too many slow downloads, cut off a stalled one',
      );
      slow.delete(chosen);
      cutOff(response);
    }
  }

  function look(one: Watched): void {
    const { response, sent: before } = one;
    const { socket } = response.req;
    one.sent = response.writableLength > 0 ? socket.bytesWritten - socket.writableLength : null;
    one.stalledMs = before !== null && one.sent === before ? one.stalledMs + LOOK_MS : 0;
    if (before === null || one.sent === null || slow.has(one) || response.destroyed) {
      return;
    }
    if (slow.size >= limits.slowResponses) {
      makeRoom(one);
    }
    if (slow.size < limits.slowResponses) {
      slow.add(one);
      slownessOf(response).resolve();
    }
  }

  return (_request, response, next) => {
    const one: Watched = { response, account: accountOf(response), sent: null, stalledMs: 0 };
    const lookLater = (): Timer =>
      BACKGROUND_CLOCK.after(one.sent === null && isEventStream(response) ? untilTick(STREAM_LOOK_MS) : LOOK_MS, () => {
        look(one);
        timer = lookLater();
      });
    let timer = lookLater();
    response.once('close', () => {
      timer.cancel();
      slow.delete(one);
    });
    next();
  };
}
