import { defineTexts } from '#trace/texts/templates.ts';

export const PROBE_TEXTS = defineTexts('incident.probe', {
  own_link: ['FTL lost its connection to {nodes}', 'FTL 与 {nodes} 的连接中断'],
  expired: ['{nodes} presented an expired TLS certificate', '{nodes} 出示了已过期的 TLS 证书'],
  not_yet_valid: ['{nodes} presented a TLS certificate that was not valid yet', '{nodes} 出示了尚未生效的 TLS 证书'],
  wrong_name: ['{nodes} presented a TLS certificate for another host name', '{nodes} 出示了其他主机名的 TLS 证书'],
  untrusted: ['{nodes} presented a TLS certificate from an untrusted CA', '{nodes} 出示了不受信任的 CA 的 TLS 证书'],
  hash: ['{nodes} returned a conflicting block hash on {channel}', '{nodes} 在 {channel} 上返回了冲突的区块哈希'],
  deliver: ['{nodes} stopped serving {channel}', '{nodes} 停止为 {channel} 提供服务'],
  endorsers: ['Too few peers for the endorsement policy of {chaincode}', '节点不足，无法满足 {chaincode} 的背书策略'],
  collection: [
    'Too few peers to write to the collection {collection} of {chaincode}',
    '节点不足，无法写入 {chaincode} 的私有数据集合 {collection}',
  ],
  query: ['The canary query of {chaincode} failed on {nodes}', '{chaincode} 的金丝雀查询在 {nodes} 上失败'],
  transaction: ['The canary transaction of {chaincode} failed', '{chaincode} 的金丝雀交易失败'],

  measured: ['FTL’s probes of {nodes} showed this, starting at {time}.', '这是 FTL 自 {time} 起探测 {nodes} 的结果。'],
  unreached: ['FTL’s probes did not reach {nodes}.', 'FTL 的探测未能访问 {nodes}。'],
  error: ['The error was: “{quote}”.', '错误为：“{quote}”。'],
  allSilent: [
    'Either FTL’s own link failed, or all nodes did.',
    '可能是 FTL 自身的连接故障，也可能是所有节点都已故障。',
  ],
  running: ['Logs, transactions or other peers showed signs of life.', '日志、交易或其他节点表明其仍在运行。'],
  keptWorking: [
    'FTL got no response from {time} on, but {nodes} kept working.',
    'FTL 自 {time} 起未收到响应，但 {nodes} 仍在工作。',
  ],
  behind: ['Other nodes of {channel} had blocks that {node} lacked.', '{channel} 的其他节点拥有 {node} 缺少的区块。'],
  onlyProbed: [
    'Only FTL saw this, so the fault may be in its own link.',
    '仅 FTL 观测到此情况，也可能是其自身连接故障。',
  ],
  mayLackLeader: ['An orderer without a leader also delivers no blocks.', '没有领导者的排序节点同样不会分发区块。'],

  checkLink: [
    'Check the network, firewall and DNS from FTL to {nodes}.',
    '检查从 FTL 到 {nodes} 的网络、防火墙和 DNS。',
  ],
  checkDates: [
    'If FTL’s clock is right, renew it and restart {nodes}.',
    '若 FTL 的时钟无误，请更新证书并重启 {nodes}。',
  ],
  replace: [
    'Check that no proxy or other server answers for {nodes}. Then install a certificate for that address from a TLS CA of the channel.',
    '请确认没有代理或其他服务器代替 {nodes} 响应，然后安装由通道的 TLS CA 为该地址签发的证书。',
  ],
  compare: [
    'Keep a copy of the data of {nodes}, and compare the ledgers (`ledgerutil compare`). Then rebuild the ledger that is wrong.',
    '请保留 {nodes} 的数据副本并比较账本（`ledgerutil compare`），然后重建出错的账本。',
  ],
  findEndorsers: [
    'Check that the required organisations run peers with {chaincode} installed, and that {nodes} can see those peers.',
    '请确认所需组织有已安装 {chaincode} 的节点在运行，并且 {nodes} 能发现这些节点。',
  ],
  findMembers: [
    'Check that the members of {collection} run enough peers for its endorsement policy and its requiredPeerCount, and that {nodes} can see those peers.',
    '请确认 {collection} 的成员运行的节点足以满足其背书策略和 requiredPeerCount，并且 {nodes} 能发现这些节点。',
  ],
  readLogs: ['Read the log of {nodes} from {time} on.', '请查看 {nodes} 自 {time} 起的日志。'],
});
