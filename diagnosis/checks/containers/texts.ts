import { defineTexts } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import type { ContainerSignal, Exit } from '../../signals/containers.ts';
import { timeValue } from '../../signals/time.ts';
import { type Seen, seenAt } from '../../signals/seen.ts';
import { declareFigures } from '../../hypotheses/runningFigures.ts';

export const TEXTS = defineTexts('incident.container', {
  couchdb: ['The CouchDB of {node}', '{node} 的 CouchDB'],
  chaincode: ['A chaincode container of {node}', '{node} 的一个链码容器'],
  overLimit: ['{who} was killed for exceeding {limit}', '{who} 因内存超过 {limit} 被终止'],
  out_of_memory: ['{who} was killed for lack of memory', '{who} 因内存不足被终止'],
  evicted: ['{who} was evicted', '{who} 被驱逐'],
  exited: ['{who} exited with code {code}', '{who} 以退出码 {code} 退出'],
  stopped: ['{who} was told to stop', '{who} 收到了停止请求'],
  overdue: [
    'It did not exit in time, so the platform killed it. If a shell starts the process, use `exec` there so that it receives SIGTERM.',
    '它未能及时退出，因此被平台强制终止。如果该进程由 shell 启动，请在其中使用 `exec`，使其能收到 SIGTERM。',
  ],
  removed: ['{who} was stopped or removed', '{who} 被停止或删除'],
  paused: ['{who} is paused', '{who} 已被暂停'],
  wasPaused: ['{who} was paused', '{who} 曾被暂停'],
  seenPaused: [
    '{who} was paused, as the container engine reported at {time}.',
    '容器引擎于 {time} 报告 {who} 已被暂停。',
  ],
  repeated: ['{what}, {count} times in {minutes} minutes', '{what}，{minutes} 分钟内共 {count} 次'],
  at: ['{what} at {time}.', '{what}（{time}）。'],
  since: ['{what}, starting at {time}.', '{what}（自 {time} 起）。'],
  reason: ['Kubernetes reported: “{quote}”.', 'Kubernetes 报告：“{quote}”。'],
  killed: [
    'That code means SIGKILL, and the platform did not report an out-of-memory kill.',
    '该退出码表示 SIGKILL。平台未报告内存不足。',
  ],
  cpu_throttled: [
    '{who} was throttled by its CPU limit {percent} % of the time',
    '{who} 有 {percent} % 的时间受到 CPU 限额的限制',
  ],
  memory_pressure: [
    '{who} reached {percent} % of its memory limit of {limit}',
    '{who} 的内存用量达到限额 {limit} 的 {percent} %',
  ],
  disk_pressure: ['{who} used {percent} % of its {limit} disk', '{who} 的磁盘用量达到容量 {limit} 的 {percent} %'],
  unsure: [
    'Raising the CPU limit would show whether throttling delays these calls.',
    '提高 CPU 限额即可判断这些调用是否因此而延迟。',
  ],
  tornDown: ['The containers of the network are stopped or removed', '网络的容器已停止或删除'],
  wasTornDown: ['The containers of the network were stopped', '网络的容器曾被停止'],
  together: ['{nodes} were stopped together, starting at {time}.', '{nodes} 自 {time} 起被一同停止。'],
});
declareFigures({ count: 'total', minutes: 'total' }, TEXTS.repeated);

export const REMEDIES = defineTexts('incident.containerRemedy', {
  memory: [
    'Raise the memory limit of the container, or free memory on its host. If its memory use grows steadily, look for a leak or for large queries.',
    '请提高容器的内存限额，或释放其主机的内存。如果用量持续增长，请排查内存泄漏或大型查询。',
  ],
  evicted: [
    'Read the events of the pod and its Kubernetes node, and set the pod’s resource requests to its actual usage.',
    '请查看该 Pod 及其 Kubernetes 节点的事件，并按实际用量设置 Pod 的资源请求。',
  ],
  log: ['Read the last lines of the container’s log.', '请查看容器日志的最后几行。'],
  unpause: ['Resume the container with `docker unpause`.', '请用 `docker unpause` 恢复该容器。'],
  findPauser: [
    'If this was not planned, find out what paused the container, such as a backup.',
    '如果这不是计划内的操作，请查明是什么暂停了容器，例如备份。',
  ],
  cpu: ['Raise or remove the CPU limit of the container.', '请提高或取消容器的 CPU 限额。'],
  disk: ['Enlarge the volume or free space on it before it is full.', '请在卷写满之前扩容或释放空间。'],
  start: [
    'If this was not planned, bring the network up again, starting with the orderers.',
    '如果这不是计划内的操作，请重新启动网络，先启动排序节点。',
  ],
});

function sizeOf(bytes: number): string {
  const [size, unit] = bytes < 2 ** 30 ? [bytes / 2 ** 20, 'MiB'] : [bytes / 2 ** 30, 'GiB'];
  return `${Number(size.toFixed(2))} ${unit}`;
}

/**
 * Settings are passed as quotations, which other organisations do not see. A chaincode's container is not named, because its channel is
 * unknown.
 */
export function valuesOf({ node, role, limit_bytes = 0, share = 0, at }: ContainerSignal) {
  return {
    who: role === 'couchdb' || role === 'chaincode' ? TEXTS[role]({ node: { node } }) : { node },
    limit: { quote: sizeOf(limit_bytes), by: node },
    percent: Math.round(share * 100),
    time: timeValue(at),
  };
}

export function exitText(exit: Exit): Text {
  const { who, limit } = valuesOf(exit);
  if (exit.event === 'out_of_memory') {
    return exit.limit_bytes === undefined ? TEXTS.out_of_memory({ who }) : TEXTS.overLimit({ who, limit });
  }
  if (exit.event === 'evicted') {
    return TEXTS.evicted({ who });
  }
  if (exit.requestedAt !== undefined) {
    return TEXTS.stopped({ who });
  }
  return exit.exit_code === undefined ? TEXTS.removed({ who }) : TEXTS.exited({ who, code: exit.exit_code });
}

export const seenOf = ({ at, node, record }: ContainerSignal, text: Text): Seen => seenAt(at, node, text, record);
