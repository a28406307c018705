import type { V1Container, V1ContainerState, V1Pod } from '@kubernetes/client-node';
import type { Container, Run } from '../containers/platform.ts';
import { parseQuantity } from './quantity.ts';

export const containerId = (pod: V1Pod, { name }: V1Container): string => `${pod.metadata?.uid}/${name}`;

/** `known` is its run as last seen, because the status of an evicted container often has no times. */
export function podContainer(
  pod: V1Pod,
  spec: V1Container,
  known: Run | null,
  suffix: string,
): Omit<Container, 'variable' | 'environment'> {
  const status = pod.status?.containerStatuses?.find(({ name }) => name === spec.name);
  const last = runOf(status?.lastState);
  // While a container waits for a restart, its last state is its latest run.
  const run = runOf(status?.state) ?? (last && last.startedAt >= (known?.startedAt ?? 0) ? last : known);
  const hasEnded = status?.state?.running === undefined || pod.status?.phase === 'Failed';
  return {
    id: containerId(pod, spec),
    name: `${pod.metadata?.name}/${spec.name}`,
    workload: `${ownerOf(pod)}${suffix}/${spec.name}`,
    image: spec.image ?? '',
    command: [...(spec.command ?? []), ...(spec.args ?? [])],
    labels: pod.metadata?.labels ?? {},
    machine: pod.spec?.nodeName ?? '',
    restarts: status?.restartCount ?? 0,
    memoryLimitBytes: parseQuantity(spec.resources?.limits?.['memory']),
    run: run && withStopRequest(hasEnded ? ended(run, pod) : run, pod, known),
    previousRun: run === last ? null : last,
  };
}

/** A rollout, a scale-down and a drain all delete the pod. Its timestamp is the end of the grace period, and moves with the last deletion. */
function withStopRequest(run: Run, { metadata }: V1Pod, known: Run | null): Run {
  const deadline = timeOf(metadata?.deletionTimestamp) ?? Infinity;
  const at = Math.min(
    deadline - (metadata?.deletionGracePeriodSeconds ?? 0) * 1000,
    known?.stopRequestedAt ?? Infinity,
  );
  // A run that exited before the pod's deletion gets no stop request, because it crashed by itself.
  return at < Infinity && at <= (run.exit?.at ?? at) ? { ...run, stopRequestedAt: at } : run;
}

/** Returns the name of the pod's Deployment. Pods of a StatefulSet keep their names. */
function ownerOf({ metadata }: V1Pod): string {
  const replicaSet = metadata?.ownerReferences?.find(({ kind }) => kind === 'ReplicaSet');
  return replicaSet?.name.replace(`-${metadata?.labels?.['pod-template-hash']}`, '') ?? metadata?.name ?? '';
}

/** Returns null for the time 0, which Kubernetes reports for a process that could not be started. */
function timeOf(time: Date | string | null | undefined): number | null {
  const ms = new Date(time ?? 0).getTime();
  return ms > 0 ? ms : null;
}

function runOf({ running, terminated }: V1ContainerState = {}): Run | null {
  const at = timeOf(terminated?.finishedAt);
  const startedAt = timeOf((running ?? terminated)?.startedAt) ?? at;
  if (startedAt === null) {
    return null;
  }
  // The termination message is left out, because it can contain the end of the log, which needs its own permission.
  const reason = terminated?.reason === 'OOMKilled' ? 'out_of_memory' : 'exited';
  return { startedAt, exit: terminated ? { at: at ?? startedAt, code: terminated.exitCode, reason } : null };
}

function ended({ startedAt, exit: stated }: Run, { status }: V1Pod): Run {
  const disruption = status?.conditions?.find((one) => one.type === 'DisruptionTarget' && one.status === 'True');
  const disruptedAt = timeOf(disruption?.lastTransitionTime);
  const exit = stated ?? { at: disruptedAt ?? Date.now(), code: null, reason: 'exited' };
  // A drain is planned maintenance, so it does not count as an eviction.
  const isDrained = disruption?.reason === 'EvictionByEvictionAPI';
  const isEvicted = status?.reason === 'Evicted' || (!isDrained && disruptedAt !== null && exit.at >= disruptedAt);
  if (!isEvicted || exit.reason === 'out_of_memory') {
    return { startedAt, exit };
  }
  const message = status?.message ?? disruption?.message;
  return { startedAt, exit: { ...exit, reason: 'evicted', ...(message !== undefined && { message }) } };
}
