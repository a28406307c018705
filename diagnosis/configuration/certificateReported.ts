import { dayOf } from '#base/timestamps.ts';
import type { NodeSummary } from '#trace/topology/summaries.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { type NetworkFinding, networkFinding } from './networkFinding.ts';

const TEXTS = defineTexts('certificateReported', {
  own: ['{node} reported on {day}: “{message}”.', '{node} 于 {day} 报告：“{message}”。'],
  withOther: [
    '{node} reported on {day}, when it was connected with {other}: “{message}”.',
    '{node} 于 {day} 与 {other} 连接时报告：“{message}”。',
  ],
});

/** Finds certificate problems in the nodes' logs. Only logs show TLS certificates, and any certificates if no blocks are collected. */
export function reportedCertificates(nodes: readonly NodeSummary[]): NetworkFinding[] {
  return nodes.flatMap(({ id, msp, starts, events }) => {
    const reports = events.filter(
      ({ kind, other, to, ended }) =>
        (kind === 'certificate_expired' || kind === 'certificate_expires') &&
        !ended &&
        (other !== null || starts.every((start) => start <= to)),
    );
    return [...Map.groupBy(reports, ({ other }) => other)].map(([other, own]): NetworkFinding => {
      const latest = own.toSorted((a, b) => (a.to < b.to ? -1 : 1)).at(-1)!;
      const values = { node: { node: id }, day: dayOf(latest.to), message: { quote: latest.message, by: id } };
      return networkFinding('certificate_reported', [id, other ?? ''], {
        sentences: [other === null ? TEXTS.own(values) : TEXTS.withOther({ ...values, other: { node: other } })],
        subject: other ?? id,
        identities: [id],
        organizations: msp === null ? [] : [msp],
        firstSeenAt: own.map(({ from }) => from).toSorted()[0] ?? null,
        lastSeenAt: latest.to,
      });
    });
  });
}
