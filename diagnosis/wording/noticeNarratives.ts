import { defineTexts } from '#trace/texts/templates.ts';
import { declareFigures } from '../basics/runningFigures.ts';
import { uniqueIds } from '../basics/distinct.ts';
import { causeOf } from '../causes/findCause.ts';
import { countOf } from '../observations/ofErrors/novelty.ts';
import { nodeList } from '../signals/seen.ts';
import { timeValue } from '../signals/time.ts';
import type { Narratives } from './narrative.ts';

const TEXTS = defineTexts('incident.notice', {
  warns: ['A new warning keeps repeating on {nodes}', '{nodes} 上反复出现一条新的警告'],
  warned: ['A new warning kept repeating on {nodes}', '{nodes} 上曾反复出现一条新的警告'],
  lines: [
    '{node} logged at least {count} messages like “{quote}”. FTL saw few or none before.',
    '{node} 记录了至少 {count} 条类似“{quote}”的消息。此前 FTL 很少或从未见到。',
  ],
  readLog: [
    'Read the log of {nodes} from {time} on, and check what changed before.',
    '请阅读 {nodes} 从 {time} 起的日志，并检查此前发生了什么变更。',
  ],
  rises: ['A counter of refusals is rising on {nodes}', '{nodes} 上的一个拒绝计数器正在上升'],
  rose: ['A counter of refusals rose on {nodes}', '{nodes} 上的一个拒绝计数器曾上升'],
  increase: [
    'On {node}, `{metric}` rose by at least {count}. It hardly rose before.',
    '在 {node} 上，`{metric}` 至少上升了 {count}。此前它几乎没有上升。',
  ],
  chart: [
    'Chart the counter on the page of {node}, beside the other nodes. Read its log from {time} on, and check its limits.',
    '请在 {node} 的页面上绘制该计数器，并与其他节点对比。阅读其从 {time} 起的日志，并检查其各项限制。',
  ],
  usual: [
    'It had not stopped after an hour. FTL then no longer treats it as new.',
    '一小时后它仍未停止。此后 FTL 不再将其视为新情况。',
  ],
});
declareFigures({ count: 'total' }, TEXTS.lines, TEXTS.increase);

export const NOTICE_NARRATIVES: Narratives<'warnings' | 'counter'> = {
  warnings({ fact: { lines, hasBecomeUsual }, nodes, from, to }) {
    const { node, message, release } = lines[0]!.report;
    const cause = causeOf(message, release);
    const values = { nodes: nodeList(nodes), time: timeValue(from) };
    return {
      title: (to === null ? TEXTS.warns : TEXTS.warned)(values),
      statements: [
        TEXTS.lines({
          node: nodeList(uniqueIds(lines.map(({ report }) => report.node))),
          count: countOf(lines),
          quote: { quote: message, by: node },
        }),
        hasBecomeUsual ? TEXTS.usual() : null,
      ],
      nextStep: cause?.remedy ?? TEXTS.readLog(values),
      isUnexplained: cause === null,
    };
  },

  counter({ fact: { selector, increases, hasBecomeUsual }, main, nodes, from, to }) {
    const node = main.nodes[0]!;
    return {
      title: (to === null ? TEXTS.rises : TEXTS.rose)({ nodes: nodeList(nodes) }),
      statements: [
        TEXTS.increase({ node: { node }, count: countOf(increases), metric: { quote: selector, by: node } }),
        hasBecomeUsual ? TEXTS.usual() : null,
      ],
      nextStep: TEXTS.chart({ node: { node }, time: timeValue(from) }),
      isUnexplained: true,
    };
  },
};
