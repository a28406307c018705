const COMMAND = '`ftl replay CHAINCODE --twice --blocks LEDGER --path ./chaincode`';

/** Ends the remedies for differing endorsements. It names no transaction, because such a transaction is usually in no block. */
export const REPLAY_TWICE = {
  en: `${COMMAND} runs past transactions twice, and names the function and field whose results differ.`,
  zh: `${COMMAND} 会将历史交易各运行两次，并指出结果不同的函数和字段。`,
} as const;
