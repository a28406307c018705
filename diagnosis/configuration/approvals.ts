import { enumerate } from '#trace/findings/wording.ts';
import type { ChaincodeApproval } from '#trace/record/recordedNetwork.ts';
import type { FromBlock } from '#trace/topology/summaries.ts';
import { joined, SEMICOLON } from '#trace/texts/phrases.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Text, TextValue } from '#trace/texts/text.ts';
import { type ChannelEvidence, type ChannelFinding, membersOf } from './networkFinding.ts';

const TEXTS = defineTexts('approvals', {
  approved: [
    '{organizations} approved sequence {sequence} of chaincode {chaincode} on channel {channel}, and no collected block commits it.',
    '{organizations} 已批准通道 {channel} 上链码 {chaincode} 的序号 {sequence}，已收集的区块均未提交该定义。',
  ],
  notApproved: [
    'No collected block contains an approval by {organizations}.',
    '已收集的区块均不包含 {organizations} 的批准。',
  ],
  repeat: ['Further approvals and the commit must specify {fields}.', '后续的批准和提交必须指定 {fields}。'],
  field: ['{field} {value}', '{field} {value}'],
  differs: ['The approvals differ in {field}: {sides}.', '各批准的 {field} 不同：{sides}。'],
  side: ['{value} ({organizations})', '{value}（{organizations}）'],
  differsInDetail: [
    'The approvals differ in the details or the encoding of {field}: {sides}.',
    '各批准的 {field} 在细节或编码上不同：{sides}。',
  ],
  approveAgain: [
    'Only identical approvals are counted together. Agree on one definition, and repeat `peer lifecycle chaincode approveformyorg` with it.',
    '只有完全相同的批准才能合并计数。请商定同一个定义，并用它重新执行 `peer lifecycle chaincode approveformyorg`。',
  ],
  version: ['the version', '版本'],
  policy: ['the endorsement policy', '背书策略'],
  collections: ['the collections', '私有数据集合'],
  plugins: ['the plugins', '插件'],
  none: ['none', '无'],
});

interface Field {
  readonly name: TextValue;
  readonly shown: (approval: ChaincodeApproval) => string;
  /** The value that peers compare, if `shown` covers only a part of it. */
  readonly compared?: (approval: ChaincodeApproval) => string;
  /** The default value of `shown`, which applies if the command omits the field. */
  readonly usual?: string;
}

const FIELDS: readonly Field[] = [
  { name: TEXTS.version(), shown: ({ version }) => version },
  { name: TEXTS.policy(), shown: ({ expression }) => expression, compared: ({ policy_hash: hash }) => hash },
  {
    name: TEXTS.collections(),
    shown: ({ collections }) => collections.join(', '),
    compared: ({ collections_hash: hash }) => hash,
    usual: '',
  },
  { name: '--init-required', shown: ({ init_required: isRequired }) => String(isRequired), usual: 'false' },
  { name: TEXTS.plugins(), shown: ({ plugins }) => plugins.join(', '), usual: 'escc, vscc' },
];

export function pendingApprovals(evidence: ChannelEvidence): ChannelFinding[] {
  const { approvals = [], definitions } = evidence.history;
  return [...Map.groupBy(approvals, ({ value }) => value.name)].flatMap(([chaincode, all]) => {
    const sequence = Math.max(...all.map(({ value }) => value.sequence));
    if (definitions.some(({ value }) => value.name === chaincode && value.sequence >= sequence)) {
      return [];
    }
    // Keep only the latest approval of each organisation, because it replaces the earlier ones.
    const latest = new Map(all.filter(({ value }) => value.sequence === sequence).map((one) => [one.value.msp, one]));
    return findingOf(evidence, [...latest.values()]);
  });
}

function findingOf(
  { channel, history }: ChannelEvidence,
  latest: readonly FromBlock<ChaincodeApproval>[],
): ChannelFinding {
  const approvals = latest.map(({ value }) => value).toSorted((a, b) => (a.msp < b.msp ? -1 : 1));
  const [first] = approvals as [ChaincodeApproval];
  const { name: chaincode, sequence } = first;
  const organizations = approvals.map(({ msp }) => msp);
  const config = history.configs.at(-1)?.value;
  const others = (config ? membersOf(config) : []).map(({ msp }) => msp).filter((msp) => !organizations.includes(msp));
  const differences = FIELDS.flatMap((field) => differenceIn(field, approvals) ?? []);
  const fields = FIELDS.filter(({ shown, usual }) => shown(first) !== usual).map(({ name, shown }) =>
    TEXTS.field({ field: name, value: shown(first) }),
  );
  return {
    code: differences.length > 0 ? 'approvals_differ' : 'definition_pending',
    sentences: [
      TEXTS.approved({ organizations: enumerate(organizations, 20), sequence, chaincode, channel }),
      others.length === 0 ? null : TEXTS.notApproved({ organizations: enumerate(others, 20) }),
      ...differences,
      differences.length > 0 ? TEXTS.approveAgain() : TEXTS.repeat({ fields: { list: fields } }),
    ],
    subject: chaincode,
    chaincode,
    key: [sequence],
    organizations: [...organizations, ...others],
    firstSeenAt: latest.map(({ at }) => at).toSorted()[0] as string,
  };
}

function differenceIn({ name, shown, compared = shown }: Field, approvals: readonly ChaincodeApproval[]): Text | null {
  const groups = [...Map.groupBy(approvals, compared).values()];
  if (groups.length < 2) {
    return null;
  }
  const sides = groups.map((own) =>
    TEXTS.side({
      value: shown(own[0] as ChaincodeApproval) || TEXTS.none(),
      organizations: enumerate(own.map(({ msp }) => msp)),
    }),
  );
  const isVisible = new Set(approvals.map(shown)).size > 1;
  return TEXTS[isVisible ? 'differs' : 'differsInDetail']({ field: name, sides: joined(sides, SEMICOLON) });
}
