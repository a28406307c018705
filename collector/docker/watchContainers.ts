import { createInterface } from 'node:readline';
import { PassThrough } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import pLimit from 'p-limit';
import { z } from 'zod';
import { tryParseJson } from '#base/json.ts';
import { FOREGROUND_CLOCK } from '#base/clock.ts';
import { onTicks } from '#base/ticks.ts';
import type { Container } from '../containers/platform.ts';
import type { ContainerEvent, ContainerStates } from './containerStates.ts';
import type { Engine } from './engine.ts';
import { type Inspection, KILLED } from './inspection.ts';

/** The events to watch, without the frequent events of health checks. Podman's filter needs `died` and `remove`. */
const FILTERS = {
  type: ['container'],
  event: ['create', 'start', 'pause', 'unpause', 'kill', 'oom', 'die', 'died', 'destroy', 'remove', 'rename', 'update'],
};
/** The containers are also listed at this interval, to detect a dead connection and changes whose event the engine has dropped. */
const LIST_INTERVAL_MS = 30_000;
/** `docker stop` and `docker restart` begin with one of these signals. `docker kill` does not. */
const STOP_SIGNALS = new Set(['15', 'SIGTERM', '2', 'SIGINT']);
/** How long before and after `die` the event `oom` of the same kill can be. */
const [OOM_BEFORE_MS, OOM_AFTER_MS] = [10_000, 200];
const KEPT_OOMS = 100;
const CONCURRENT_INSPECTIONS = 4;

const Event = z
  .object({
    Action: z.string(),
    timeNano: z.number(),
    Actor: z.object({
      ID: z.string(),
      Attributes: z.object({ exitCode: z.coerce.number().optional(), signal: z.string().optional() }).nullish(),
    }),
  })
  .transform(
    ({ Action, Actor, timeNano }): ContainerEvent => ({
      id: Actor.ID,
      action: Action === 'kill' && STOP_SIGNALS.has(Actor.Attributes?.signal ?? '') ? 'stopping' : Action,
      at: Math.floor(timeNano / 1e6),
      exitCode: Actor.Attributes?.exitCode ?? null,
    }),
  );

/** All containers, first and after each event. */
export async function* watchContainers(
  engine: Engine,
  states: ContainerStates,
  signal: AbortSignal,
): AsyncGenerator<Container[]> {
  // One damaged container must not hide the others, and an engine that shuts down still reports exits. A later list tries again.
  const inspect = (id: string) =>
    engine.get<Inspection>(`/containers/${id}/json`, { signal }).catch((error: unknown) => engine.problemOf(error));
  const list = async () => {
    const all = await engine.get<{ Id: string; State: string }[]>('/containers/json', { query: { all: true }, signal });
    if (!Array.isArray(all)) {
      throw new Error('the response is not from the Docker API');
    }
    const statuses = new Map(all.map(({ Id, State }) => [Id, State]));
    const ids = [...new Set([...statuses.keys(), ...states.containers.map(({ id }) => id)])];
    return { ids, changed: ids.filter((id) => statuses.get(id) !== states.inspectionOf(id)?.State.Status) };
  };
  const refresh = (ids: string[]) =>
    pLimit(CONCURRENT_INSPECTIONS).map(ids, async (id) => {
      const inspection = await inspect(id);
      if (!(inspection instanceof Error)) {
        states.replace(id, inspection);
      }
      return inspection;
    });

  // Negotiate first, because this request has a timeout and so detects a hanging engine. The event stream has no timeout.
  await engine.negotiate(signal);
  const events = await engine.open('/events', { query: { filters: FILTERS }, signal });
  if (events === null) {
    throw new Error('the response is not from the Docker API');
  }
  const queue = new PassThrough({ objectMode: true });
  const timer = onTicks(LIST_INTERVAL_MS, () => queue.write('list'), FOREGROUND_CLOCK);
  const end = () => {
    timer.cancel();
    queue.end();
  };
  let ooms: ContainerEvent[] = [];
  createInterface(events)
    .on('line', (line) => {
      const event = Event.safeParse(tryParseJson(line)).data;
      if (event?.action === 'oom') {
        ooms = [...ooms.slice(-KEPT_OOMS), event];
      } else if (event !== undefined && event.action !== 'kill' && queue.writable) {
        queue.write(event);
      }
    })
    .on('error', end)
    .on('close', end);
  const takeOom = async ({ id, at }: ContainerEvent) => {
    await sleep(OOM_AFTER_MS);
    const own = ooms.filter((oom) => oom.id === id && oom.at <= at + OOM_AFTER_MS);
    ooms = ooms.filter((oom) => !own.includes(oom));
    return own.some((oom) => oom.at >= at - OOM_BEFORE_MS);
  };

  try {
    const first = await refresh((await list()).ids);
    if (first[0] instanceof Error && first.every((one) => one instanceof Error)) {
      throw first[0];
    }
    let awaitingEvent = new Set<string>();
    yield states.containers;
    for await (const event of queue as AsyncIterable<ContainerEvent | 'list'>) {
      if (event === 'list') {
        const { changed } = await list();
        // Refresh only changes that two lists in a row have shown. The change's event has more detail, and may still be on its way.
        const missed = [...awaitingEvent.intersection(new Set(changed))];
        awaitingEvent = new Set(changed);
        if (missed.length === 0) {
          continue;
        }
        await refresh(missed);
      } else {
        awaitingEvent.delete(event.id);
        const inspection = await inspect(event.id);
        const lackedMemory = event.action === 'die' && event.exitCode === KILLED && (await takeOom(event));
        states.apply({ ...event, lackedMemory }, inspection instanceof Error ? null : inspection);
      }
      signal.throwIfAborted();
      yield states.containers;
    }
  } finally {
    timer.cancel();
    events.destroy();
  }
}
