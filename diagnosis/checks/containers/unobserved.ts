import { defineTexts } from '#trace/texts/templates.ts';
import { containersOf } from '../../signals/containers.ts';
import { byTime, endOf, endOfAll, groupsOf, timeValue } from '../../signals/time.ts';
import type { Check } from '../../hypotheses/check.ts';
import { APART_MS, NOTICE_MS } from '../../signals/durations.ts';
import { faultOf } from '../../hypotheses/hypothesis.ts';
import { nodeList } from '../../signals/seen.ts';
import { uniqueIds } from '../../basics/distinct.ts';
import { seenOf } from './texts.ts';

const TEXTS = defineTexts('incident.unobserved', {
  title: ['Blind spot: FTL cannot see {nodes}', '盲区：FTL 无法观察 {nodes}'],
  ended: ['Blind spot: FTL could not see {nodes}', '盲区：FTL 曾无法观察 {nodes}'],
  cause: [
    'Docker or Kubernetes stopped delivering the logs at about {time}. That does not show whether the nodes are running.',
    'Docker 或 Kubernetes 约自 {time} 起停止传送日志。这不能说明节点是否正常。',
  ],
  seen: ['The log of {node} stopped arriving', '{node} 的日志不再送达'],
  remedy: [
    'Check the container engine, or the API server and the kubelet. FTL’s list of sources shows the error. FTL reads the missed lines as soon as it can.',
    '请检查容器引擎，或 API 服务器和 kubelet。FTL 的数据源列表会显示具体错误。FTL 会尽快补读错过的日志行。',
  ],
});

/**
 * Finds periods in which Docker or Kubernetes does not deliver the nodes' logs. A short gap leaves no incident, because the logs are read
 * afterwards.
 */
export const unobservedNodes: Check = ({ timeline }) =>
  groupsOf(containersOf(timeline).unobserved.toSorted(byTime), (a, b) => b.from <= endOf(a) + APART_MS).map(
    (periods) => {
      const from = Math.min(...periods.map((one) => one.from));
      const to = endOfAll(periods);
      const ids = uniqueIds(periods.filter((one) => to !== null || one.to === null).map(({ node }) => node));
      return faultOf(timeline, ids, {
        kind: 'blind_spot',
        severity: 'warning',
        subject: 'unobserved',
        from,
        to,
        title: (to === null ? TEXTS.title : TEXTS.ended)({ nodes: nodeList(ids) }),
        cause: TEXTS.cause({ time: timeValue(from) }),
        remedy: TEXTS.remedy(),
        evidence: periods.map((one) => seenOf(one, TEXTS.seen({ node: { node: one.node } }))),
        ifHarmless: to !== null && to - from < NOTICE_MS ? 'drop' : null,
      });
    },
  );
