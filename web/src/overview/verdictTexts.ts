import { definePageTexts } from '../shared/i18n/pageTexts.ts';

export const verdictTexts = definePageTexts('verdict', {
  verdict: ['Verdict', '结论'],
  endOfLogs: ['The logs end at {time}', '日志止于 {time}'],
  incident: ['Incident', '故障详情'],
  moreOpen: ['{count} more open incidents', '另有 {count} 个未结束的故障', '{count} more open incident'],
  checks: ['{count} configuration findings', '{count} 个配置问题', '{count} configuration finding'],
  areas: ['Areas', '各方面'],
  ordering: ['Ordering', '排序'],
  peers: ['Peers', '节点'],
  ledgers: ['Ledgers', '账本'],
  chaincode: ['Chaincode', '链码'],
  certificates: ['Certificates', '证书'],
  state_ok: ['in order', '正常'],
  state_incident: ['open incident', '有未结束的故障'],
  state_unknown: ['unknown', '未知'],
  noVerdict: ['The state of the network is unknown', '网络状态未知'],
  noResponse: [
    'This page gets no response from the FTL server. Check that it is running. The page keeps trying.',
    '本页没有收到 FTL 服务器的响应。请检查其是否正在运行。本页会继续重试。',
  ],
  storeTimeout: [
    'FTL’s store is slow or does not respond. The page keeps trying.',
    'FTL 的存储响应缓慢或没有响应。本页会继续重试。',
  ],
  storeError: ['FTL cannot read its store. The page keeps trying.', 'FTL 无法读取其存储。本页会继续重试。'],
  last: ['At {time}: {headline}', '{time} 时：{headline}'],
  alerts: ['{count} alerts are active', '{count} 条活动告警', '{count} alert is active'],
});
