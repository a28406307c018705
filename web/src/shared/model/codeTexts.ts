import { definePageTexts } from '../i18n/pageTexts.ts';

/** Why peers mark a transaction invalid, by validation code. The texts continue "Invalid: …". */
export const codeTexts = definePageTexts('codes', {
  NIL_ENVELOPE: ['it is empty', '内容为空'],
  BAD_PAYLOAD: ['its payload cannot be read', '无法读取其负载'],
  BAD_COMMON_HEADER: ['its header is invalid', '其头部无效'],
  BAD_CREATOR_SIGNATURE: ['the creator’s signature is invalid', '创建者的签名无效'],
  INVALID_ENDORSER_TRANSACTION: ['its proposal or its endorsements are malformed', '其提案或背书的格式错误'],
  INVALID_CONFIG_TRANSACTION: ['its channel configuration is invalid', '其通道配置无效'],
  UNSUPPORTED_TX_PAYLOAD: ['the peers do not support its type', '节点不支持其类型'],
  BAD_PROPOSAL_TXID: ['its ID does not match its creator and nonce', '其 ID 与创建者和随机数不匹配'],
  DUPLICATE_TXID: ['a transaction with this ID was committed before', '此前已提交过相同 ID 的交易'],
  ENDORSEMENT_POLICY_FAILURE: [
    'it lacks endorsements that the endorsement policy requires',
    '缺少背书策略所要求的背书',
  ],
  MVCC_READ_CONFLICT: [
    'another transaction changed data it had read, before it was committed',
    '在它提交之前，另一笔交易更改了它读取的数据',
  ],
  PHANTOM_READ_CONFLICT: [
    'the result of a query it had made changed before it was committed',
    '在它提交之前，其查询的结果发生了变化',
  ],
  UNKNOWN_TX_TYPE: ['its type is unknown', '其类型未知'],
  TARGET_CHAIN_NOT_FOUND: ['the peer does not have its channel', '节点没有其通道'],
  MARSHAL_TX_ERROR: ['the peer could not encode it', '节点无法对其编码'],
  NIL_TXACTION: ['it contains no action', '其中没有操作'],
  EXPIRED_CHAINCODE: ['the chaincode was replaced before it was committed', '链码在它提交之前已被替换'],
  CHAINCODE_VERSION_CONFLICT: [
    'the chaincode changed between endorsement and commit',
    '链码在背书与提交之间发生了变化',
  ],
  BAD_HEADER_EXTENSION: [
    'the part of its header that names the chaincode cannot be read',
    '无法读取其头部中指明链码的部分',
  ],
  BAD_CHANNEL_HEADER: ['its channel header cannot be read', '无法读取其通道头'],
  BAD_RESPONSE_PAYLOAD: ['the endorsers’ response cannot be read', '无法读取背书节点的响应'],
  BAD_RWSET: ['its read-write set cannot be read', '无法读取其读写集'],
  ILLEGAL_WRITESET: [
    'its write set names a chaincode twice, or one that it must not write to',
    '其写集重复指明同一链码，或指明了不允许写入的链码',
  ],
  INVALID_WRITESET: [
    'the state database does not accept a key or value that it writes',
    '状态数据库不接受它写入的某个键或值',
  ],
  INVALID_CHAINCODE: [
    'its chaincode is not defined on the channel, or is not the endorsed one',
    '其链码未在通道上定义，或与背书的链码不一致',
  ],
  NOT_VALIDATED: ['the peer has not validated it', '节点尚未验证它'],
  INVALID_OTHER_REASON: [
    'the reason has no validation code of its own. The peer’s log names it',
    '该原因没有自己的验证码，请查看节点的日志',
  ],
});

type Code = Parameters<typeof codeTexts.text>[0];

/** In the current language; null for a code of a newer Fabric version. */
export const reasonOf = (code: string): string | null => {
  const reason = codeTexts.text(code as Code);
  // An unknown name is returned as it is.
  return reason === code ? null : reason;
};
