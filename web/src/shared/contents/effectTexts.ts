import { definePageTexts } from '../i18n/pageTexts.ts';

export const effectTexts = definePageTexts('effects', {
  applied: ['What it did', '交易做了什么'],
  failed: ['What it would have done', '交易本来会做什么'],
  unknown: ['What it asked for', '交易请求做什么'],
  failedNote: [
    'The transaction is invalid, so the ledger did not change. It is compared with the values that it had read.',
    '该交易无效，因此账本没有改变。“之前”的值是它当时读取的值。',
  ],
  unknownNote: [
    'No validation code was collected, so it is unknown whether the ledger changed.',
    '未收集到验证码，因此无法确定账本是否改变。',
  ],

  appliedCreate: ['Created', '创建了'],
  appliedChange: ['Changed', '更改了'],
  appliedWrite: ['Wrote', '写入了'],
  appliedDelete: ['Deleted', '删除了'],
  failedCreate: ['Would have created', '本来会创建'],
  failedChange: ['Would have changed', '本来会更改'],
  failedWrite: ['Would have written', '本来会写入'],
  failedDelete: ['Would have deleted', '本来会删除'],
  unknownCreate: ['Asked to create', '请求创建'],
  unknownChange: ['Asked to change', '请求更改'],
  unknownWrite: ['Asked to write', '请求写入'],
  unknownDelete: ['Asked to delete', '请求删除'],
  appliedPolicy: ['Set the endorsement policy of', '设置了此键的背书策略：'],
  failedPolicy: ['Would have set the endorsement policy of', '本来会设置此键的背书策略：'],
  unknownPolicy: ['Asked to set the endorsement policy of', '请求设置此键的背书策略：'],

  writtenBy: ['previous write in block {block}', '上一次写入在区块 {block}'],
  not_stored: [
    'The earlier value is unknown: the contents of the previous write are not stored.',
    '之前的值未知：未保存上一次写入的交易内容。',
  ],
  gap: [
    'The earlier value is unknown: FTL may have missed a write of this key. The key’s page shows the gaps.',
    '之前的值未知：FTL 可能遗漏了对此键的写入。该键的页面会显示缺口。',
  ],
  hidden: [
    'The earlier value is not shown: another organisation may have written it.',
    '不显示之前的值：它可能由其他组织写入。',
  ],
  limit: ['The earlier value is on the key’s page.', '之前的值见该键的页面。'],
  noWrites: ['No values written.', '没有写入任何值。'],
  moreWrites: ['Show {count} more keys', '显示另外 {count} 个键', 'Show {count} more key'],
  privateWrites: [
    '{count} keys of private data. Blocks contain only hashes.',
    '{count} 个私有数据键，区块中只有其哈希。',
    '{count} key of private data. Blocks contain only hashes.',
  ],
  otherChaincodes: ['Also keys of {names}, whose contents are not stored.', '还涉及 {names} 的键，其内容未保存。'],
  omitted: [
    '{count} more arguments and writes are not stored, because the transaction has too many.',
    '由于数量过多，另有 {count} 个参数和写入未保存。',
    '{count} more argument or write is not stored, because the transaction has too many.',
  ],

  arguments: ['Arguments', '参数'],
  noArguments: ['none', '无'],
  call: ['Call', '调用'],
  isInit: ['Marked as the initialisation', '被标记为初始化'],
  status: ['Status of the response', '响应状态'],
  message: ['Message of the response', '响应消息'],
  response: ['Return value', '返回值'],
  event: ['Event', '事件'],
  eventNotSent: ['Not delivered to applications', '未发送给应用程序'],
});
