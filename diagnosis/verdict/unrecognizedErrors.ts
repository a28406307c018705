import { findCause, hasForeignText } from '../causes/findCause.ts';
import { isBlindSpot } from '../incidents/blindness.ts';
import type { Incident } from '../basics/incident.ts';
import { readMessage } from '../signals/readMessage.ts';
import type { NodeSummary } from '#trace/topology/summaries.ts';
import type { UnrecognizedError } from './verdict.ts';

/** An error no longer applies once the node has kept working for this long without repeating it. */
export const CURRENT_MS = 2 * 60_000;
/** Errors this soon after an incident still belong to it, because nodes notice a recovery one after the other. */
export const AFTERMATH_MS = 10_000;

/** Whether this time is within an incident of the network. */
export const isInIncident = (ms: number, incidents: readonly Incident[]): boolean =>
  incidents.some(
    (one) =>
      !isBlindSpot(one) && Date.parse(one.from) <= ms && (one.to === null || ms <= Date.parse(one.to) + AFTERMATH_MS),
  );

const urgencyOf = ({ isLast, isCurrent }: UnrecognizedError): number => Number(isLast) + Number(isCurrent);

/** @param at the time of the verdict */
export function unrecognizedErrors(
  nodes: readonly NodeSummary[],
  at: string | null,
  incidents: readonly Incident[],
): UnrecognizedError[] {
  const ended = incidents.filter(({ to }) => to !== null);
  let cited: ReadonlySet<string> | undefined;
  const isCited = (record: string) =>
    (cited ??= new Set(incidents.flatMap(({ evidence }) => evidence.flatMap(({ records }) => records)))).has(record);
  return nodes
    .flatMap(({ id, events, lastSeenAt }) =>
      events
        // Leave out warnings, which healthy nodes also log. The pages of the nodes show them.
        .filter(({ kind, message }) => kind === 'unrecognised' && !readMessage(message).says.has('warning'))
        .filter(({ message }) => !hasForeignText(message))
        // Leave out an error that an incident already reports, unless the node has repeated it since.
        .filter(({ records, to }) => !(records.some(isCited) && isInIncident(Date.parse(to), incidents)))
        .map(({ from, to, message, release, count = 1 }) => {
          const isLast = lastSeenAt === null || Date.parse(to) >= Date.parse(lastSeenAt);
          const isCurrent =
            isLast || (Date.parse(at ?? to) - Date.parse(to) < CURRENT_MS && !isInIncident(Date.parse(to), ended));
          return { node: id, from, to, message, cause: findCause(message, release), count, isLast, isCurrent };
        })
        // Leave out causes without an incident kind, because they concern only one request.
        .filter(({ cause }) => cause?.incident !== null),
    )
    .toSorted((a, b) => urgencyOf(b) - urgencyOf(a) || Date.parse(b.to) - Date.parse(a.to));
}
