import { formatTime } from '#base/timestamps.ts';
import type { ContainerEvent } from '#trace/record/containerEvent.ts';
import { type FtlFields, RECORD_VERSION, type StoredRecord } from '#trace/record/record.ts';
import { contentId } from '../../pipeline/recordId.ts';
import type { Container, Run } from '../platform.ts';

/** A container with the node that it runs or serves. */
export interface Subject extends Pick<ContainerEvent, 'node' | 'role'> {
  readonly container: Container;
  /** The time since which the platform has not delivered the container's log. */
  readonly blindSince?: number | null | undefined;
}

const MAX_MESSAGE = 500;

/** @param moment distinguishes this event from similar events of the workload, if the platform may later report another time */
export function containerRecord(
  at: number,
  container: ContainerEvent,
  fields: Pick<FtlFields, 'stage' | 'error' | 'duration_us'> = {},
  moment = at,
): StoredRecord {
  const { node, workload, event } = container;
  return {
    id: contentId(node, JSON.stringify([workload, event, fields.stage, moment])),
    record: {
      '@timestamp': formatTime(Math.round(at) * 1000),
      'log.logger': 'ftl.containers',
      ftl: { version: RECORD_VERSION, point: 'container.event', container, ...fields },
    },
  };
}

/** A running container that is no longer listed has exited by this time. */
export function asRemoved({ container, ...subject }: Subject, at: number): Subject {
  const run = container.run && { ...container.run, exit: { at, code: null, reason: 'exited' as const } };
  return { ...subject, container: { ...container, run } };
}

/**
 * The settings in the variables of a node's current run. A Go peer's dump lacks each variable that has no key in its file. The record is no
 * `container.event`, because retention deletes those, and has no `sender`, because the node's log decides on its name.
 */
export function environmentRecords({ container: { run, workload, environment }, node, role }: Subject): StoredRecord[] {
  if (run === null || (role !== 'peer' && role !== 'orderer') || environment[role].length === 0) {
    return [];
  }
  const { record } = containerRecord(run.startedAt, { event: 'started', node, role, workload });
  const ftl = { ...record.ftl, point: 'node.identity' as const, environment: [...environment[role]] };
  return [
    { id: contentId(node, JSON.stringify([workload, 'environment', run.startedAt])), record: { ...record, ftl } },
  ];
}

/** The starts, requests to stop and exits that the platform remembers. */
export function runRecords({ container, node, role }: Subject): StoredRecord[] {
  const { workload, image, memoryLimitBytes, previousRun, run } = container;
  const recordsOf = (
    { startedAt, stopRequestedAt, exit }: Run,
    known: Pick<ContainerEvent, 'image'>,
  ): StoredRecord[] => {
    const common = { node, role, workload, ...known };
    const records = [containerRecord(startedAt, { event: 'started', ...common })];
    const add = (time: number, event: ContainerEvent, error?: string) => {
      const at = Math.max(time, startedAt);
      const duration_us = (Math.round(at) - Math.round(startedAt)) * 1000;
      records.push(containerRecord(at, event, { duration_us, ...(error !== undefined && { error }) }, startedAt));
    };
    if (stopRequestedAt !== undefined) {
      add(stopRequestedAt, { event: 'stopping', ...common });
    }
    if (exit === null) {
      return records;
    }
    const end = {
      event: exit.reason,
      ...common,
      ...(exit.code !== null && { exit_code: exit.code }),
      ...(memoryLimitBytes !== null && { limit_bytes: memoryLimitBytes }),
    };
    // Keep only an eviction's message, because other messages may contain the end of the container's log.
    add(exit.at, end, exit.reason === 'evicted' ? exit.message?.slice(0, MAX_MESSAGE) : undefined);
    return records;
  };
  // Only the current run gets the image, because a pod's image can be replaced between two runs.
  return [
    ...(previousRun === null ? [] : recordsOf(previousRun, {})),
    ...(run === null ? [] : recordsOf(run, { image })),
  ];
}
