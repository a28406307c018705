import { mspIdOf } from '#trace/organizationOf.ts';
import { REPLAY_TWICE } from '#trace/texts/replayAdvice.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { uniqueIds } from '../basics/distinct.ts';
import { CHANGE_TEXTS, remedyFor } from '../clues/changeTexts.ts';
import { hasFailed } from '../signals/readTransaction.ts';
import { explained, nodeList } from '../signals/seen.ts';
import { durationValue } from '../signals/time.ts';
import type { Narratives } from './narrative.ts';

const CHANGE = defineTexts('incident.harmfulChange', {
  oldPolicy: [
    'Transactions that were endorsed for the old policy do not satisfy the new one (ENDORSEMENT_POLICY_FAILURE).',
    '按旧策略背书的交易不满足新策略（ENDORSEMENT_POLICY_FAILURE）。',
  ],
  keyPolicy: [
    'Transactions that write keys whose own policy was changed are invalid (ENDORSEMENT_POLICY_FAILURE).',
    '写入键级策略已变更的键的交易无效（ENDORSEMENT_POLICY_FAILURE）。',
  ],
  batching: [
    'The load does not fill blocks quickly, so transactions wait for this timeout.',
    '当前负载无法很快填满区块，因此交易要等待此超时。',
  ],
  undone: ['The harm began with this change, and ended when it was undone.', '损害随此变更开始，并在其撤销后结束。'],
  endorseAgain: [
    'Let the gateway choose the endorsers, or add those that the new policy requires. Only then submit the invalid transactions again as new ones, because the same endorsers would fail again.',
    '请让网关选择背书节点，或补上新策略所要求的背书节点。之后再将无效的交易作为新交易重新提交，因为使用同样的背书节点仍会失败。',
  ],
});

const STORM = defineTexts('incident.storm', {
  title: ['Conflicts on the key {key} of {chaincode}', '链码 {chaincode} 的键 {key} 上发生大量冲突'],
  titleWithoutKey: ['Conflicts in {chaincode}', '链码 {chaincode} 中发生大量冲突'],
  cause: [
    'For {time}, transactions read the key {key}, which another transaction changed before they were committed (MVCC_READ_CONFLICT).',
    '{time} 内有多笔交易读取了键 {key}，而该键在它们提交之前已被另一笔交易修改（MVCC_READ_CONFLICT）。',
  ],
  causeWithoutKey: [
    'For {time}, transactions read a key that another transaction changed before they were committed (MVCC_READ_CONFLICT). Collect their blocks to see the key.',
    '{time} 内有多笔交易读取的键在它们提交之前已被另一笔交易修改（MVCC_READ_CONFLICT）。请收集其区块以查看是哪个键。',
  ],
  remedy: [
    'A key can change only once in a block. Send updates of the same key in sequence, or split its value across several keys. Retry the invalid transactions as new ones.',
    '一个键在一个区块中只能修改一次。请依次发送对同一个键的更新，或将其拆分为多个键。请将无效的交易作为新交易重试。',
  ],
  someChaincode: ['a chaincode', '某个链码'],
});

const RESULTS = defineTexts('incident.results', {
  odd: [
    'The results of {chaincode} on {nodes} differ from the others',
    '链码 {chaincode} 在 {nodes} 上的结果与其他节点不同',
  ],
  wasOdd: [
    'The results of {chaincode} on {nodes} differed from the others',
    '链码 {chaincode} 在 {nodes} 上的结果曾与其他节点不同',
  ],
  oddCause: [
    'The other endorsers agreed with each other, and all read the same versions of the keys. So the code, the environment, the settings or the state database of {msp} differed on {nodes}.',
    '其他背书节点的结果一致，且所有节点读取的键版本相同。因此 {msp} 在 {nodes} 上的代码、运行环境、配置或状态数据库与其他节点不同。',
  ],
  oddRemedy: [
    'Compare the package or image and the environment of the chaincode on {nodes} with those of the other organisations, and deploy the same version and settings. Until then, use other gateways and endorsers.',
    '请将 {nodes} 上链码的包或镜像及其环境与其他组织的进行比较，并部署相同的版本和设置。在此之前，请使用其他网关和背书节点。',
  ],
  onlyFunction: ['All of these calls were to the function {name}.', '这些调用均针对函数 {name}。'],
  fewOdd: [
    'In the few calls that can be compared, only the results of {nodes} differed. That can be chance.',
    '在可供比较的少数调用中，只有 {nodes} 的结果不同。这可能是偶然的。',
  ],
  undecided: ['Endorsers of {chaincode} return different results', '链码 {chaincode} 的背书节点返回不同的结果'],
  wasUndecided: ['Endorsers of {chaincode} returned different results', '链码 {chaincode} 的背书节点曾返回不同的结果'],
  undecidedCause: [
    'The results of {nodes} did not match. The chaincode may not be deterministic, or the peers may differ in their code or settings.',
    '{nodes} 的结果不一致。可能是链码的执行结果不确定，也可能是各节点的代码或配置不同。',
  ],
  compare: [
    `Compare the chaincode’s packages or images, and check its code for clocks and random numbers. ${REPLAY_TWICE.en}`,
    `请比较链码的包或镜像，并检查其代码是否使用了时钟和随机数。${REPLAY_TWICE.zh}`,
  ],
});

const DIVERGENCE = defineTexts('incident.divergence', {
  title: ['The ledgers of {channel} differ', '通道 {channel} 的账本不一致'],
  ended: ['The ledgers of {channel} differed', '通道 {channel} 的账本曾不一致'],
  cause: [
    '{seen}, so they validated a transaction differently or have different blocks. Queries can give different answers, and endorsements may not match.',
    '{seen}，说明它们对某笔交易的判定不同，或拥有不同的区块。查询可能得到不同的结果，背书也可能不一致。',
  ],
  remedy: [
    'Stop sending proposals to the peers that differ, and keep a copy of their data. Compare the ledgers (`ledgerutil compare`), then reset the peers whose ledger is wrong (`peer node reset`, or `ftl peer node reset` for FTL’s peers) or join them again from a snapshot.',
    '停止向不一致的节点发送提案，并保留其数据副本。比较账本（`ledgerutil compare`），然后重置出错的节点（`peer node reset`，FTL 的节点用 `ftl peer node reset`），或让它们通过快照重新加入。',
  ],
});

export const CALL_NARRATIVES: Narratives<'change' | 'conflicts' | 'results' | 'divergence'> = {
  change({ fact: { blames, report, isMinor }, main }) {
    const { change, sign, calls } = blames[0]!;
    const said = sign === 'named' || sign === 'untested' ? report && explained(null, report) : CHANGE[sign]();
    const other = blames.find((one) => one.change.text !== change.text)?.change.text;
    return {
      title: CHANGE_TEXTS[calls.some(hasFailed) && sign !== 'batching' ? 'failing' : 'slow']({ name: change.name }),
      statements: [change.text, other ?? null, (!isMinor && said) || null],
      nextStep: main.kind === 'policy_changed' && !isMinor ? CHANGE.endorseAgain() : remedyFor(change),
    };
  },

  // The texts give no number, because a limited account counts only the transactions that it sees.
  conflicts({ fact: { namespace, key, ms } }) {
    const values = { chaincode: namespace === '' ? STORM.someChaincode() : namespace, time: durationValue(ms) };
    return {
      title: key === null ? STORM.titleWithoutKey(values) : STORM.title({ ...values, key: { key } }),
      statements: [key === null ? STORM.causeWithoutKey(values) : STORM.cause({ ...values, key: { key } })],
      nextStep: STORM.remedy(),
    };
  },

  results({ fact: { errors, votes, pattern, function: key }, main }) {
    const called = key === null ? null : RESULTS.onlyFunction({ name: { key } });
    const [{ chaincode }, outvoted, isOpen] = [errors[0]!, uniqueIds(votes.flat()), main.to === null];
    if (pattern === 'one_side') {
      const values = { chaincode, nodes: nodeList(outvoted), msp: mspIdOf(outvoted[0]!)! };
      const title = (isOpen ? RESULTS.odd : RESULTS.wasOdd)(values);
      return { title, statements: [RESULTS.oddCause(values), called], nextStep: RESULTS.oddRemedy(values) };
    }
    const all = nodeList(uniqueIds(errors.flatMap(({ sides }) => sides.flat())));
    const statements = {
      scattered: [],
      few_of_one_side: [RESULTS.fewOdd({ nodes: nodeList(outvoted) })],
      undecided: [RESULTS.undecidedCause({ nodes: all })],
    }[pattern];
    return {
      title: (isOpen ? RESULTS.undecided : RESULTS.wasUndecided)({ chaincode }),
      statements: [...statements, called],
      nextStep: RESULTS.compare(),
    };
  },

  divergence: ({ main: { channel, to, evidence } }) => ({
    title: (to === null ? DIVERGENCE.title : DIVERGENCE.ended)({ channel: channel! }),
    statements: [DIVERGENCE.cause({ seen: evidence[0]!.text })],
    nextStep: DIVERGENCE.remedy(),
  }),
};
