import { mspIdOf } from '#trace/organizationOf.ts';
import { REPLAY_TWICE } from '#trace/texts/replayAdvice.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { type Disagreement, disagreementsOf } from '../../signals/disagreements.ts';
import { isWithin, runsOf } from '../../signals/time.ts';
import type { Check } from '../../hypotheses/check.ts';
import type { Hypothesis } from '../../hypotheses/hypothesis.ts';
import { nodeList, seenAt } from '../../signals/seen.ts';
import { uniqueIds } from '../../basics/distinct.ts';
import { CLIENT_QUIET_MS, type Episode, episodesOf, heldFor, NODE_QUIET_MS } from '../../signals/episodes.ts';

const TEXTS = defineTexts('incident.results', {
  seen: ['The results of {nodes} did not match at the gateway {node}', '网关 {node} 发现 {nodes} 的结果不一致'],
  random: ['The chaincode {chaincode} is not deterministic', '链码 {chaincode} 的执行结果不确定'],
  wasRandom: ['The chaincode {chaincode} was not deterministic', '链码 {chaincode} 的执行结果曾不确定'],
  randomCause: [
    'Endorsers read the same versions of the keys and returned different results for the same proposal. No single organisation stands out.',
    '各背书节点读取了相同版本的键，却对同一提案返回了不同的结果，且差异并非只来自某一个组织。',
  ],
  randomRemedy: [
    `The traces show which values differ. Remove clocks, random numbers, iteration over maps and calls to other systems from the code that computes them. ${REPLAY_TWICE.en}`,
    `追踪记录会显示哪些值不同。请从计算这些值的代码中去除时钟、随机数、对 map 的遍历以及对其他系统的调用。${REPLAY_TWICE.zh}`,
  ],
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
  fewOdd: [
    'In the few calls that can be compared, only the results of {nodes} differed. That can be chance.',
    '在可供比较的少数调用中，只有 {nodes} 的结果不同。这可能是偶然的。',
  ],
  more: [
    'Further calls would show whether the results of the same organisation always differ.',
    '更多的调用可以说明是否总是同一个组织的结果不同。',
  ],
  undecided: ['Endorsers of {chaincode} return different results', '链码 {chaincode} 的背书节点返回不同的结果'],
  wasUndecided: ['Endorsers of {chaincode} returned different results', '链码 {chaincode} 的背书节点曾返回不同的结果'],
  undecidedCause: [
    'The results of {nodes} did not match. The chaincode may not be deterministic, or the peers may differ in their code or settings.',
    '{nodes} 的结果不一致。可能是链码的执行结果不确定，也可能是各节点的代码或配置不同。',
  ],
  twice: [
    'Evaluating one proposal twice on the same peer would show which, because deterministic chaincode gives the same result.',
    '在同一节点上对同一提案执行两次即可判断：确定性的链码会给出相同的结果。',
  ],
  compare: [
    `Compare the chaincode’s packages or images, and check its code for clocks and random numbers. ${REPLAY_TWICE.en}`,
    `请比较链码的包或镜像，并检查其代码是否使用了时钟和随机数。${REPLAY_TWICE.zh}`,
  ],
});

/** An incident needs this many differing calls. With fewer, the differences are only findings of the individual transactions. */
const MIN_CALLS = 3;
/** Blaming one organisation needs this many calls, because a chaincode with two random results can single it out by chance. */
const CERTAIN_CALLS = 6;

/** Distinguishes non-deterministic chaincode from an organisation that runs different code, by which endorsers disagree. */
export const differentResults: Check = ({ timeline, transactions }) =>
  episodesOf(
    disagreementsOf(timeline, transactions),
    ({ channel, chaincode }) => `results ${channel} ${chaincode}`,
    (errors, overdueMs) => {
      const last = errors.at(-1)!;
      const success = timeline.evidence.firstSuccess({ after: last.at, chaincode: last.chaincode });
      // Calls of other functions and other endorsers succeed all the time, so a success does not end the incident.
      const quietMs = last.transaction === null ? NODE_QUIET_MS : CLIENT_QUIET_MS;
      return heldFor(timeline, last, Math.max(overdueMs, quietMs), success);
    },
  )
    .filter(({ errors }) => errors.length >= MIN_CALLS)
    .map(hypothesisOf);

const organizationsOf = (peers: readonly string[]): string[] => uniqueIds(peers.map(mspIdOf));

/** The peers of one organisation that contradict at least two others which agree. */
function outvoted({ sides }: Disagreement): string[] {
  const majority = sides.find((side) => organizationsOf(side).length > 1);
  const rest = sides.filter((side) => side !== majority).flat();
  return majority !== undefined && organizationsOf(rest).length === 1 ? rest : [];
}

function judge({ errors, to }: Episode<Disagreement>) {
  const { chaincode } = errors[0]!;
  const votes = errors.map(outvoted).filter(({ length }) => length > 0);
  const turns = runsOf(votes, (a, b) => mspIdOf(a[0]!) !== mspIdOf(b[0]!)).length;
  const scattered = errors.filter((one) => one.sides.length > 2 && outvoted(one).length === 0).length;
  if (scattered > Math.max(1, votes.length) || turns > MIN_CALLS) {
    const title = (to === null ? TEXTS.random : TEXTS.wasRandom)({ chaincode });
    return { nodes: [], title, cause: TEXTS.randomCause(), remedy: TEXTS.randomRemedy() };
  }
  const isOfOne = turns === 1 && scattered === 0;
  if (isOfOne && votes.length >= CERTAIN_CALLS) {
    const nodes = uniqueIds(votes.flat());
    const values = { chaincode, nodes: nodeList(nodes), msp: organizationsOf(nodes)[0]! };
    return {
      nodes,
      title: (to === null ? TEXTS.odd : TEXTS.wasOdd)(values),
      cause: TEXTS.oddCause(values),
      remedy: TEXTS.oddRemedy(values),
    };
  }
  return {
    nodes: [],
    title: (to === null ? TEXTS.undecided : TEXTS.wasUndecided)({ chaincode }),
    observed: 'title' as const,
    cause: isOfOne
      ? TEXTS.fewOdd({ nodes: nodeList(uniqueIds(votes.flat())) })
      : TEXTS.undecidedCause({ nodes: nodeList(uniqueIds(errors.flatMap(({ sides }) => sides.flat()))) }),
    remedy: TEXTS.compare(),
    wouldTell: isOfOne ? TEXTS.more() : TEXTS.twice(),
  };
}

function hypothesisOf(episode: Episode<Disagreement>): Hypothesis {
  const { subject, errors, to } = episode;
  const { channel, chaincode, at: from } = errors[0]!;
  const calls = errors.flatMap(({ transaction }) => transaction ?? []);
  const failed = new Set(calls.filter((one) => one.summary.state === 'rejected' && one.submittedAfter === null));
  return {
    kind: 'endorsements_differ',
    area: 'chaincode',
    // Only a warning if no call failed, because gateways may find enough endorsers that agree.
    severity: failed.size > 0 ? 'error' : 'warning',
    channel,
    subject,
    from,
    to,
    ...judge(episode),
    evidence: errors.map(({ at, node, sides, record }) =>
      seenAt(at, node, TEXTS.seen({ node: { node }, nodes: nodeList(uniqueIds(sides.map(([id]) => id!))) }), record),
    ),
    fit: (transaction) => {
      const { at, summary, errors: own } = transaction;
      // Also match calls in which no endorser failed, but the gateway still had too few endorsements.
      const isAlike =
        summary.chaincode === chaincode && own.length > 0 && own.every(({ says }) => says.has('too_few_endorsements'));
      return failed.has(transaction) ? 'by_cause' : isAlike && isWithin(at, { from, to }) ? 'by_node' : null;
    },
  };
}
