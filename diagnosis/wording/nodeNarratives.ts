import { failedCollection } from '#trace/record/probe.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { declareFigures } from '../basics/runningFigures.ts';
import { linkWords } from '../checks/linkWords.ts';
import { probedText } from '../observations/ofNodes/failedProbes.ts';
import type { OutageFact } from '../observations/ofNodes/outageCase.ts';
import { PROBE_TEXTS } from '../observations/ofNodes/probeTexts.ts';
import { nodeList } from '../signals/seen.ts';
import { durationValue, timeValue } from '../signals/time.ts';
import type { Narratives } from './narrative.ts';
import { outageNarrative } from './outageNarrative.ts';
import { NODE_STEPS } from '../checks/nodeWords.ts';
import { TITLES } from './outageTexts.ts';

const LOOP = defineTexts('incident.loop', {
  title: ['{node} is in a restart loop: {count} restarts', '{node} 反复重启：已重启 {count} 次'],
  ended: ['{node} was in a restart loop: {count} restarts', '{node} 曾反复重启：共重启 {count} 次'],
  cause: [
    '{node} started {count} times between {first} and {last}, about every {every}.',
    '{node} 在 {first} 至 {last} 之间启动了 {count} 次，约每 {every} 一次。',
  ],
  signalled: ['Each time, it had received a signal to stop.', '每次启动之前，它都收到了停止信号。'],
  remedy: [
    'Find out what terminates the process of {node}, such as a failing liveness probe, a memory limit or a supervisor. The events of its pod, container or service may show the reason.',
    '查明是什么结束了 {node} 的进程，例如存活探针失败、内存限制或进程管理器。其 Pod、容器或服务的事件可能说明原因。',
  ],
});
declareFigures({ count: 'total', every: 'pace' }, LOOP.title, LOOP.ended, LOOP.cause, LOOP.remedy);

const STOPPED = defineTexts('incident.stopped', {
  title: ['All nodes whose logs FTL reads are stopped', 'FTL 读取其日志的所有节点均已停止'],
  cause: [
    '{nodes} received a signal to stop, starting at {time}, and none has started again.',
    '{nodes} 自 {time} 起收到停止信号，且均未再次启动。',
  ],
  ended: ['All nodes whose logs FTL reads were stopped', 'FTL 读取其日志的所有节点曾被停止'],
  endedCause: ['{nodes} received a signal to stop, starting at {time}.', '{nodes} 自 {time} 起收到停止信号。'],
  remedy: ['Start the network, beginning with the orderers.', '请启动网络，先启动排序节点。'],
  silent: [
    'FTL has no record of {nodes} after {time}. Later blocks contain no transactions or endorsements from their organisation, as happens when a host has failed.',
    '{time} 之后，FTL 没有 {nodes} 的记录。区块仍在产生，但其中没有其组织的交易或背书，可能是主机发生了故障。',
  ],
});

const GAP = defineTexts('incident.blindSpot', {
  title: ['Blind spot: the log of {node} is not arriving', '盲区：未收到 {node} 的日志'],
  ended: ['Blind spot: the log of {node} has a gap', '盲区：{node} 的日志有缺失'],
  cause: ['{missing}, while the other nodes made progress.', '{missing}，而其他节点仍在推进。'],
  continued: [
    'Its log continues at {time} with later blocks and without a restart, so only log lines are missing.',
    '其日志于 {time} 从更后面的区块继续，且没有重启，因此只是缺少日志行。',
  ],
  worked: ['It still endorsed or signed at {time}.', '它在 {time} 仍在背书或签名。'],
  notMissed: [
    'No other node reports it as unreachable. Its operations port may show whether it works.',
    '没有其他节点报告无法访问它。其运维端口可能说明它是否正常。',
  ],
  remedy: [
    'Check the log shipper, the log rotation and the log level of {node}. Traces of this period lack the node’s steps.',
    '检查 {node} 的日志传送、日志轮转和日志级别。此期间的追踪缺少该节点的步骤。',
  ],
});

const CLOCK = defineTexts('incident.clock', {
  title: ['The timestamps of {node} differ from those of other nodes', '{node} 的时间戳与其他节点不一致'],
  compare: ['Compare the clocks of the hosts.', '请比较各主机的时钟。'],
  cause: ['{seen}.', '{seen}。'],
});

/** The remedy for each question that a probe asks. */
const PROBE_STEPS = {
  own_link: PROBE_TEXTS.checkLink,
  expired: PROBE_TEXTS.checkDates,
  not_yet_valid: PROBE_TEXTS.checkDates,
  wrong_name: PROBE_TEXTS.replace,
  untrusted: PROBE_TEXTS.replace,
  hash: PROBE_TEXTS.compare,
  deliver: PROBE_TEXTS.readLogs,
  endorsers: PROBE_TEXTS.findEndorsers,
  query: PROBE_TEXTS.readLogs,
  transaction: PROBE_TEXTS.readLogs,
};

export const NODE_NARRATIVES: Narratives<
  'outage' | 'links' | 'restarts' | 'stops' | 'silence' | 'gap' | 'clock' | 'probe' | 'route'
> = {
  outage: ({ fact }, { timeline }) => outageNarrative(timeline, fact),

  links: ({ fact: { links, pattern } }) => linkWords(links, pattern),

  restarts({ fact: { events, everyMs, outages, wasSignalled }, main }, { timeline }) {
    const values = { node: { node: main.nodes[0]! }, count: events.length };
    const narrativeOf = (fact: OutageFact | undefined) => fact && outageNarrative(timeline, fact);
    const reported = narrativeOf(outages.findLast(({ state }) => state.reports !== undefined));
    const [first, last] = [timeValue(events[0]!.at), timeValue(events.at(-1)!.at)];
    const loop = LOOP.cause({ ...values, first, last, every: durationValue(everyMs) });
    const how = wasSignalled ? [LOOP.signalled()] : (narrativeOf(outages.at(-1))?.statements ?? []);
    return {
      title: (main.to === null ? LOOP.title : LOOP.ended)(values),
      statements: reported ? reported.statements.toSpliced(1, 0, loop) : [loop, ...how],
      nextStep: reported?.nextStep ?? LOOP.remedy(values),
    };
  },

  stops: ({ main: { nodes, from, to } }) => ({
    title: to === null ? STOPPED.title() : STOPPED.ended(),
    statements: [(to === null ? STOPPED.cause : STOPPED.endedCause)({ nodes: nodeList(nodes), time: timeValue(from) })],
    nextStep: STOPPED.remedy(),
  }),

  silence: ({ main: { nodes, from } }) => ({
    title: TITLES.noRecords({ nodes: nodeList(nodes) }),
    statements: [STOPPED.silent({ nodes: nodeList(nodes), time: timeValue(from) })],
    nextStep: NODE_STEPS.reach({ node: nodeList(nodes) }),
  }),

  gap({ fact: { workedAt }, main: { nodes, to, evidence } }) {
    const node = { node: nodes[0]! };
    const sign = workedAt === null ? GAP.notMissed() : GAP.worked({ time: timeValue(workedAt) });
    return {
      title: (to === null ? GAP.title : GAP.ended)({ node }),
      statements: [
        GAP.cause({ missing: evidence[0]!.text }),
        to === null ? sign : GAP.continued({ time: timeValue(to) }),
      ],
      nextStep: GAP.remedy({ node }),
    };
  },

  clock: ({ fact: { node }, main }) => ({
    title: CLOCK.title({ node: { node } }),
    statements: [CLOCK.cause({ seen: main.evidence[0]!.text })],
    nextStep: CLOCK.compare(),
  }),

  route: ({ fact: { working }, main: { nodes, from } }) => ({
    title: PROBE_TEXTS.own_link({ nodes: nodeList(nodes) }),
    statements: [PROBE_TEXTS.keptWorking({ nodes: nodeList(working), time: timeValue(from) })],
    nextStep: PROBE_TEXTS.checkLink({ nodes: nodeList(nodes) }),
  }),

  probe({ fact: { failure, asked }, main }) {
    const { topic, answer, node } = failure;
    const values = { nodes: nodeList(asked), chaincode: answer.chaincode ?? '', time: timeValue(main.from) };
    const collection = failedCollection(answer);
    return {
      title: probedText(failure, asked),
      statements: [
        PROBE_TEXTS.measured(values),
        topic === 'own_link' ? (answer.all_silent ? PROBE_TEXTS.allSilent : PROBE_TEXTS.running)() : null,
        answer.error === undefined ? null : PROBE_TEXTS.error({ quote: { quote: answer.error, by: node } }),
      ],
      nextStep:
        collection === undefined ? PROBE_STEPS[topic](values) : PROBE_TEXTS.findMembers({ ...values, collection }),
    };
  },
};
