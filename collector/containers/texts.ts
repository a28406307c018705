import { defineTexts } from '#trace/texts/templates.ts';

export const TEXTS = defineTexts('containers', {
  failed: ['Reading failed ({reason}). FTL will retry.', '读取失败（{reason}）。FTL 会重试。'],
  docker: [
    'No container at {name} is a peer or an orderer. Start the network, or choose its engine with DOCKER_HOST.',
    '{name} 上没有 Peer 节点或排序节点的容器。请启动网络，或用 DOCKER_HOST 选择其引擎。',
  ],
  kubernetes: [
    'No pod in {name} is a peer or an orderer. Start the network, or choose its namespace with --namespace.',
    '{name} 中没有 Peer 节点或排序节点的 Pod。请启动网络，或用 --namespace 选择其命名空间。',
  ],
  engineHangs: [
    'The engine at {name} does not respond, so FTL cannot see its containers. Check it with `docker info`.',
    '{name} 上的引擎没有响应，因此 FTL 无法观察其容器。请用 `docker info` 检查。',
  ],
  kubeletHangs: [
    'Kubernetes does not answer requests for the pods on {machine}, so FTL cannot see them. Check the API server and the kubelet with `kubectl describe node {machine}`.',
    'Kubernetes 未响应针对 {machine} 上各 Pod 的请求，因此 FTL 无法观察它们。请用 `kubectl describe node {machine}` 检查 API 服务器和 kubelet。',
  ],
  restartGap: [
    '{container} restarted before FTL had read its log, as happens in a crash loop. Kubernetes drops the logs of earlier runs, so lines between {from} and {to} may be missing. The pod’s events show why it restarts.',
    '{container} 在 FTL 读完其日志之前已重启，崩溃循环中会出现这种情况。Kubernetes 会丢弃较早运行的日志，因此 {from} 至 {to} 之间的日志行可能缺失。该 Pod 的事件会说明重启的原因。',
  ],
  gap: [
    'The log of {container} was rotated before FTL had read it, so lines between {from} and {to} may be missing. Raise the size at which logs are rotated.',
    '{container} 的日志在 FTL 读取之前已被轮转，{from} 至 {to} 之间的日志行可能缺失。请调大日志轮转的大小。',
  ],
  noIdentity: [
    'FTL cannot access its ledger files. Add --wallet with a client identity, or --use-node-keys.',
    '无法访问其账本文件。请用 --wallet 提供客户端身份，或加上 --use-node-keys。',
  ],
  noIdentityForPod: [
    'FTL cannot access its ledger files. Add --profile and --wallet, or --use-secrets and --use-node-keys.',
    '无法访问其账本文件。请加上 --profile 和 --wallet，或加上 --use-secrets 和 --use-node-keys。',
  ],
  noMsp: [
    'Its MSP ID is unknown. Let FTL read its settings, or add --profile.',
    '其 MSP ID 未知。请允许 FTL 读取其配置，或加上 --profile。',
  ],
  noFile: [
    'Its container has no {path}. Add --profile and --wallet.',
    '其容器中没有 {path}。请加上 --profile 和 --wallet。',
  ],
  noSecret: [
    'FTL cannot read {path} of its pod. Add --use-secrets if a Secret is mounted there, or else --profile and --wallet.',
    'FTL 无法读取其 Pod 中的 {path}。如果该处挂载的是 Secret，请加上 --use-secrets，否则请加上 --profile 和 --wallet。',
  ],
  mutualTls: [
    'It requires a TLS client certificate. Add --deliver with a client certificate, or --use-node-keys.',
    '它要求 TLS 客户端证书。请用 --deliver 提供，或加上 --use-node-keys。',
  ],
  badFormat: [
    'Its log lines lack the date, the time or the name of the logger. Unset FABRIC_LOGGING_FORMAT, or set it to json.',
    '其日志行缺少日期、时间或日志记录器名称。请取消设置 FABRIC_LOGGING_FORMAT，或将其设为 json。',
  ],
  notKept: [
    'Its log is read only if raw lines are kept. See --raw-logs.',
    '只有保留原始日志行时才会读取其日志。参见 --raw-logs。',
  ],
  onLoopback: [
    'Its operations service listens only on the loopback address. Set {prefix}_OPERATIONS_LISTENADDRESS=0.0.0.0:{port}.',
    '其运维服务只监听回环地址。请设置 {prefix}_OPERATIONS_LISTENADDRESS=0.0.0.0:{port}。',
  ],
  noMetrics: [
    'Set {prefix}_METRICS_PROVIDER=prometheus to enable its metrics.',
    '设置 {prefix}_METRICS_PROVIDER=prometheus 以开启其指标。',
  ],
});
