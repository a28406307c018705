import { defineTexts } from '#trace/texts/templates.ts';
import type { Incident, IncidentReport } from '../basics/incident.ts';

const TEXTS = defineTexts('incident.withdrawn', {
  title: ['Withdrawn: {title}', '已撤回：{title}'],
  cause: [
    'Based on the current evidence, FTL no longer counts this as an incident. Its earlier diagnosis was: {cause}',
    '根据现有证据，FTL 不再将其视为故障。此前的诊断是：{cause}',
  ],
  remedy: ['Do not act on this diagnosis. Check the current incidents.', '请勿依据此诊断采取行动。请查看当前的故障。'],
});

/** Returns the ID of the incident into which the given incident was merged, or the given ID if it was not merged. */
export const currentId = ({ retired }: Pick<IncidentReport, 'retired'>, id: string): string =>
  retired?.get(id)?.successor ?? id;

/**
 * Finds an incident by any ID that it has had. The texts of a withdrawn incident say that it is withdrawn, so that no view states it as a
 * fact.
 */
export function incidentById(report: Pick<IncidentReport, 'incidents' | 'retired'>, id: string): Incident | undefined {
  const current = currentId(report, id);
  const withdrawn = report.retired?.get(current)?.incident;
  if (withdrawn === undefined) {
    return report.incidents.find((one) => one.id === current);
  }
  return {
    ...withdrawn,
    isWithdrawn: true,
    certainty: 'unknown',
    title: TEXTS.title({ title: withdrawn.title }),
    cause: TEXTS.cause({ cause: withdrawn.cause }),
    remedy: TEXTS.remedy(),
    transactions: { lost: 0, rejected: 0, invalid: 0, delayed: 0 },
  };
}
