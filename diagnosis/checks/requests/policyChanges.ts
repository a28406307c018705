import { evaluatePolicy } from '#trace/assemble/policyResult.ts';
import { mspIdOf } from '#trace/organizationOf.ts';
import type { Network } from '#trace/topology/network.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Check } from '../check.ts';
import type { Hypothesis } from '../hypothesis.ts';
import { MINUTE, runsOf } from '../../signals/time.ts';
import type { Timeline } from '../../signals/timeline.ts';
import type { ReadTransaction } from '../../signals/readTransaction.ts';

const TEXTS = defineTexts('incident.policy', {
  title: [
    'Transactions of {chaincode} fail after a change of its endorsement policy',
    '链码 {chaincode} 的背书策略变更后交易失败',
  ],
  ended: [
    'Transactions of {chaincode} failed after a change of its endorsement policy',
    '链码 {chaincode} 的背书策略变更后曾有交易失败',
  ],
  changed: [
    'Block {block} changed the endorsement policy of {chaincode} from {before} to {after}',
    '区块 {block} 将链码 {chaincode} 的背书策略从 {before} 改为 {after}',
  ],
  cause: [
    '{change}. Transactions that were endorsed for the old policy do not satisfy the new one (ENDORSEMENT_POLICY_FAILURE).',
    '{change}。按旧策略背书的交易不满足新策略（ENDORSEMENT_POLICY_FAILURE）。',
  ],
  remedy: [
    'Submit the invalid transactions again as new ones. If failures continue, update the clients that choose their endorsers themselves.',
    '请将无效的交易作为新交易重新提交。如果仍然失败，请更新自行选择背书节点的客户端。',
  ],
  untested: [
    'The blocks of these transactions would show whether their endorsers satisfy the old policy.',
    '这些交易所在的区块可以说明其背书节点是否满足旧策略。',
  ],
  among: ['{policy} of {organizations}', '{organizations} 的 {policy}'],
});

/** Failures that begin later than this after the change, or that pause for this long, have a different cause. */
const REACH_MS = 5 * MINUTE;

interface Change {
  readonly channel: string;
  readonly chaincode: string;
  readonly block: number;
  readonly at: number;
  readonly before: Policy;
  readonly after: Policy;
}

interface Policy {
  readonly expression: string;
  /** The organisations of the channel, if the policy refers to them. */
  readonly organizations: readonly string[];
}

/** Finds a new endorsement policy that rejects transactions which the old policy would accept. */
export const policyChange: Check = ({ timeline, transactions }) => {
  const failed = transactions.filter(
    ({ summary }) => summary.code === 'ENDORSEMENT_POLICY_FAILURE' && summary.block !== null,
  );
  return [
    ...Map.groupBy(failed, ({ summary }) => JSON.stringify([summary.channel, summary.chaincode])).values(),
  ].flatMap((all) => {
    const { channel, chaincode } = all[0]!.summary;
    const changes = chaincode === null ? [] : changesOf(timeline, channel, chaincode);
    const byChange = Map.groupBy(all, ({ summary }) => changes.findLast(({ block }) => block <= summary.block!.number));
    return [...byChange].flatMap(([change, after]) => {
      const blamed = after.filter((one) => change !== undefined && isDueTo(timeline, change, one) !== false);
      const [failures] = runsOf(blamed, (a, b) => b.at - a.at > REACH_MS);
      return change === undefined || failures === undefined || failures[0]!.at - change.at > REACH_MS
        ? []
        : incidentOf(timeline, change, failures);
    });
  });
};

/** Whether the endorsements satisfy the chaincode's policy at a block. Undefined if the policy or the endorsers are unknown. */
export function isEndorsedEnough(
  { evidence: { network } }: Timeline,
  { summary }: ReadTransaction,
  block: number,
): boolean | undefined {
  const endorsers = summary.endorsers.map((id) => ({ ...network.resolve({ id }), msp: mspIdOf(id) }));
  const definition = network.definition(summary.channel, summary.chaincode ?? '', block);
  return definition === null || endorsers.length === 0
    ? undefined
    : evaluatePolicy(definition, network.config(summary.channel, block - 1), endorsers)?.satisfied;
}

/** Whether the transaction failed because of the policy change. Null if that cannot be tested. */
function isDueTo(timeline: Timeline, { block }: Change, transaction: ReadTransaction): boolean | null {
  const [before, after] = [block, block + 1].map((number) => isEndorsedEnough(timeline, transaction, number));
  if (before === false || after === true) {
    return false;
  }
  return before === undefined || after === undefined ? null : true;
}

function changesOf(timeline: Timeline, channel: string, chaincode: string): Change[] {
  const { network } = timeline.evidence;
  const definitions = network.definitions(channel).filter(({ value }) => value.name === chaincode);
  return [...definitions, ...network.configs(channel)]
    .toSorted((a, b) => a.block - b.block)
    .flatMap(({ block, at }) => {
      const [before, after] = [
        policyAt(network, channel, chaincode, block - 1),
        policyAt(network, channel, chaincode, block),
      ];
      if (before === null || after === null || JSON.stringify(before) === JSON.stringify(after)) {
        return [];
      }
      const committed = timeline.blocks(channel).find(({ number }) => number === block)?.at;
      return { channel, chaincode, block, at: committed ?? Date.parse(at), before, after };
    });
}

/** The policy that is in force after a block. */
function policyAt(network: Network, channel: string, chaincode: string, block: number): Policy | null {
  const definition = network.definition(channel, chaincode, block + 1);
  if (definition?.reference === undefined) {
    return definition === null ? null : { expression: definition.expression, organizations: [] };
  }
  const config = network.config(channel, block);
  const members = config?.organizations.filter(({ role }) => role === 'application') ?? [];
  return {
    expression: config?.endorsement?.expression ?? definition.expression,
    organizations: members.map(({ msp }) => msp).toSorted(),
  };
}

const shown = ({ expression, organizations }: Policy) =>
  organizations.length === 0 ? expression : TEXTS.among({ policy: expression, organizations: { list: organizations } });

function incidentOf(timeline: Timeline, change: Change, failures: readonly ReadTransaction[]): Hypothesis {
  const { channel, chaincode, block, at } = change;
  const last = failures.at(-1)!;
  const next = { after: last.at, channel, chaincode };
  const valid = timeline.evidence.firstSuccess({ ...next, isCommitted: true });
  // A valid transaction proves the end. Logs name only invalid transactions, so the first valid one may be in a block that was not read.
  const to =
    valid === null ? null : Math.min(valid, timeline.evidence.firstSuccess({ ...next, isUnknown: true }) ?? valid);
  const text = TEXTS.changed({ block, chaincode, before: shown(change.before), after: shown(change.after) });
  const own = new Set(failures);
  return {
    kind: 'policy_changed',
    area: 'chaincode',
    severity: 'error',
    channel,
    nodes: [],
    subject: chaincode,
    from: at,
    to: to === null ? null : Math.max(to, last.endedAt),
    title: (to === null ? TEXTS.title : TEXTS.ended)({ chaincode }),
    cause: TEXTS.cause({ change: text }),
    remedy: TEXTS.remedy(),
    evidence: [{ at, node: null, text, records: [] }],
    ...(failures.every((one) => isDueTo(timeline, change, one) === null) && { wouldTell: TEXTS.untested() }),
    fit: (transaction) => (own.has(transaction) ? 'by_cause' : null),
  };
}
