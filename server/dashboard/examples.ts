import type { Reliance, Tiles, WhoDidWhat } from './schemas.ts';

export const PERIOD_EXAMPLE = { from: '2026-01-01T00:00:00Z', to: '2027-01-01T00:00:00Z' };

const sentence = (message: string, chinese: string) => ({ message, translations: { 'zh-CN': chinese } });
const counted = (count: number, search: string) => ({
  count,
  search: `${search} since:${PERIOD_EXAMPLE.from} until:${PERIOD_EXAMPLE.to}`,
});

export const RELIANCE_EXAMPLE: Reliance = {
  verdict: { answer: 'yes', ...sentence('Yes. The record passed all three checks.', '可信。记录通过了全部三项检查。') },
  transactions: counted(41, 'state:valid,invalid'),
  answers: [
    {
      topic: 'creators',
      question: sentence('Is every signer known?', '每笔交易的签名者都已知吗？'),
      answer: 'yes',
      facts: [
        {
          answer: 'yes',
          ...sentence('41 transactions name their signer and its organisation.', '41 笔交易标明了签名者及其组织。'),
          transactions: counted(41, 'state:valid,invalid org:Org1MSP'),
        },
      ],
    },
  ],
  isChecking: false,
};

export const WHO_DID_WHAT_EXAMPLE: WhoDidWhat = {
  organizations: [
    {
      msp: 'Org1MSP',
      signed: { ...counted(41, 'state:valid,failed org:Org1MSP'), isMinimum: false },
      failed: { ...counted(1, 'state:failed org:Org1MSP'), isMinimum: false },
      functions: [
        {
          chaincode: 'basic',
          function: 'CreateAsset',
          ...counted(41, 'state:valid,failed chaincode:basic function:CreateAsset org:Org1MSP'),
        },
      ],
      approved: { ...counted(0, 'state:valid endorsedby:Org1MSP -org:Org1MSP'), isMinimum: false },
      isPartial: false,
    },
  ],
  flows: [{ from: 'Org1MSP', to: 'Org2MSP', ...counted(40, 'state:valid org:Org1MSP endorsedby:Org2MSP') }],
  flowMeaning: sentence('An approval is not a payment.', '批准不是付款。'),
  notes: [],
};

const figure = (value: string, time: string) => ({
  question: { from: { chaincode: 'basic', of: 'records', name: 'asset' } as const, time },
  value,
  isPartial: false,
  undecided: 0,
  omissions: [],
  caveats: [],
});

export const TILES_EXAMPLE: Tiles = {
  previous: { from: '2025-01-01T00:00:00Z', to: PERIOD_EXAMPLE.from },
  items: [
    {
      id: '7be41c09a2f5',
      sentence: sentence('Records of asset', 'asset 记录'),
      unit: sentence('rows', '行'),
      kind: 'state',
      meaning: sentence('The records as they were at the end of each period.', '各期期末时的记录。'),
      current: figure('41', PERIOD_EXAMPLE.to),
      previous: figure('0', PERIOD_EXAMPLE.from),
      problem: null,
    },
  ],
};
