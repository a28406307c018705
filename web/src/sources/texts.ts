import { definePageTexts } from '../shared/i18n/pageTexts.ts';

export const sourcesTexts = definePageTexts('sources', {
  title: ['Sources', '数据源'],
  plain: ['What FTL reads from each node, and what is missing.', 'FTL 从每个节点读取了什么，还缺少什么。'],
  suggestProbe: [
    'With a client identity, `--probe own` or `--probe all` also checks idle nodes, their heights and their TLS certificates.',
    '有客户端身份时，`--probe own` 或 `--probe all` 还可检查空闲节点及其高度和 TLS 证书。',
  ],
  probing: ['Nodes that `--probe` asks: {count}.', '`--probe` 正在探测 {count} 个节点。'],
  noNodes: ['No nodes yet', '尚无节点'],
  connect: ['One of these commands connects FTL to your network:', '以下任一命令可将 FTL 连接到您的网络：'],
  node: ['Node', '节点'],
  log: ['Log', '日志'],
  blocks: ['Blocks', '区块'],
  metrics: ['Metrics', '指标'],
  container: ['Container', '容器'],
  step: ['What to do', '处理方法'],
  read: ['read', '已读取'],
  lacking: ['lacking', '缺少'],
  lastRecord: ['last record {time}', '最后记录 {time}'],
  running: ['running', '运行中'],
  stopped: ['stopped', '已停止'],
  external: [
    'FTL reads no node of {msp}. It knows this node from blocks, other logs or discovery.',
    'FTL 未读取 {msp} 的任何节点。该节点来自区块、其他日志或服务发现。',
  ],
  peer: ['peer', '节点'],
  orderer: ['orderer', '排序节点'],
  ca: ['CA', '证书颁发机构'],
  couchdb: ['state database', '状态数据库'],
  chaincode: ['chaincode', '链码'],
});
