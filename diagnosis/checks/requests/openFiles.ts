import { defineTexts } from '#trace/texts/templates.ts';
import type { Check } from '../check.ts';
import { CLIENT_QUIET_MS, quietEnd } from './episodes.ts';
import { episodesOfCause, namedCause, refusalEnd } from './namedCause.ts';
import { isOfOpenFiles, type ReportedCause, reportedCauses } from './reportedCauses.ts';

const TEXTS = defineTexts('incident.openFiles', {
  title: ['{node} has too many open files', '{node} 打开的文件过多'],
  ended: ['{node} had too many open files', '{node} 曾打开过多文件'],
  effect: [
    'Without a free file descriptor, it cannot accept connections, although established connections still work. No log shows the calls of clients that cannot connect.',
    '没有空闲的文件描述符时，它无法接受新连接，已建立的连接仍可使用。无法连接的客户端的调用不会出现在任何日志中。',
  ],
});

/** A call that cannot get a socket fails in the caller. The error concerns the called node only if it came in a response. */
const nodeOf = ({ transaction, report: { node, other, says } }: ReportedCause): string =>
  transaction !== null && says.has('relayed') ? (other ?? node) : node;

/** Finds a process without free file descriptors. Its established connections still work, so successful calls do not end the incident. */
export const openFiles: Check = (signals) => {
  const { timeline } = signals;
  return episodesOfCause(
    timeline,
    reportedCauses(signals, 'limit_reached').filter(isOfOpenFiles),
    (one) => `open_files ${nodeOf(one)}`,
    (_, errors, overdueMs) => {
      const { report } = errors.at(-1)!;
      return report.kind === 'request_refused'
        ? quietEnd(timeline, report, Math.max(overdueMs, CLIENT_QUIET_MS))
        : refusalEnd(timeline, errors, overdueMs);
    },
  ).map((episode) => {
    const node = nodeOf(episode.errors[0]!);
    return namedCause(timeline, episode, {
      nodes: [node],
      title: (episode.to === null ? TEXTS.title : TEXTS.ended)({ node: { node } }),
      details: [TEXTS.effect()],
      fitOfOthers: ({ summary, errors }) =>
        summary.state === 'rejected' && errors.some(({ called, failure }) => called === node && failure !== null)
          ? 'by_node'
          : null,
    });
  });
};
