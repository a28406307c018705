import {
  failedCollection,
  hasStarvedAnswer,
  type ProbeAnswer,
  type ProbedNode,
  type ProbeQuestion,
} from '#trace/record/probe.ts';
import { STARVATION_TEXTS } from '#trace/texts/starvationTexts.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { nodeList } from '../signals/seen.ts';
import { uniqueIds } from '../basics/distinct.ts';
import type { Area } from '../basics/kinds.ts';

const TEXTS = defineTexts('verdict.probe', {
  ordering: ['{count} of {total} probed orderers deliver blocks', '{count}/{total} 个被探测的排序节点可分发区块'],
  peers: ['{count} of {total} probed peers are up to date', '{count}/{total} 个被探测的节点已同步'],
  ledgers: ['block hashes agree on the {count} compared nodes', '已比较的 {count} 个节点的区块哈希一致'],
  chaincode: [
    'the canaries succeed on {count} peers',
    '金丝雀调用在 {count} 个节点上成功',
    'the canaries succeed on 1 peer',
  ],
  certificates: ['TLS is valid on {count} of {total} probed nodes', '{count}/{total} 个被探测节点的 TLS 有效'],
  failed: ['FTL’s probe of {nodes} fails', 'FTL 对 {nodes} 的探测失败'],
  policy: ['the endorsement policy of {chaincode} lacks peers', '{chaincode} 的背书策略缺少节点'],
  collection: [
    'too few peers to write to collection {collection} of {chaincode}',
    '节点不足，无法写入 {chaincode} 的私有数据集合 {collection}',
  ],
  notAllowed: ['FTL is not allowed to ask {nodes}.', 'FTL 无权询问 {nodes}。'],
  details: ['The probe table of ftl doctor shows each answer.', 'ftl doctor 的探测表会显示各项回答。'],
});

/** The questions whose answers show that an area works, and further questions that must not fail. */
const QUESTIONS: Readonly<Record<Area, readonly [ProbeQuestion[], ProbeQuestion[], ProbedNode['kind']?]>> = {
  ordering: [['deliver'], ['resolve', 'connect', 'tls', 'respond'], 'orderer'],
  peers: [['height'], ['resolve', 'connect', 'tls', 'respond'], 'peer'],
  ledgers: [['hash'], []],
  chaincode: [['query', 'transaction'], ['endorsers']],
  certificates: [['tls'], []],
};

const named = (some: readonly ProbedNode[]) => ({ nodes: nodeList(uniqueIds(some.map(({ id }) => id))) });

function lackOf(chaincode: string, answer: ProbeAnswer) {
  const collection = failedCollection(answer);
  return collection === undefined ? TEXTS.policy({ chaincode }) : TEXTS.collection({ collection, chaincode });
}

/** What the latest answers to `--probe` show about an area; null if they show nothing. */
export function judgeProbed(area: Area, probed: readonly ProbedNode[]) {
  const [proofs, conditions, kind] = QUESTIONS[area];
  const nodes = probed.filter((node) => node.kind === (kind ?? node.kind));
  const having = (outcome: string, questions = [...proofs, ...conditions, 'deliver']) =>
    nodes.filter(({ answers }) => answers.some((one) => one.outcome === outcome && questions.includes(one.question)));
  const [failed, refusing] = [having('failed', [...proofs, ...conditions]), having('not_allowed')];
  const hint = refusing.length > 0 ? TEXTS.notAllowed(named(refusing)) : null;
  if (failed.length > 0) {
    // An outage may have absorbed the policy's incident, so the policy is named here.
    const answers = area === 'chaincode' ? failed.flatMap((node) => node.answers) : [];
    const lacking = answers.find((one) => one.question === 'endorsers' && one.outcome === 'failed');
    const summary = lacking?.chaincode ? lackOf(lacking.chaincode, lacking) : TEXTS.failed(named(failed));
    return { state: 'unknown', summary, hint: TEXTS.details(), isSuspect: true } as const;
  }
  const untold = conditions.includes('respond') ? nodes.filter(hasStarvedAnswer) : [];
  if (untold.length > 0) {
    const summary = STARVATION_TEXTS.cannotTell(named(untold));
    return { state: 'unknown', summary, hint: STARVATION_TEXTS.remedy(), isSuspect: true } as const;
  }
  const count = having('ok', proofs).length;
  const summary = TEXTS[area]({ count, total: nodes.length });
  return count > 0 || (kind && refusing[0]) ? ({ state: count > 0 ? 'ok' : 'unknown', summary, hint } as const) : null;
}
