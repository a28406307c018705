import { z } from 'zod';
import { compareText } from '#base/compareText.ts';
import { adoptTemplate, type Template, templateOf } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import type { Period } from '../../signals/time.ts';
import type {
  AffectedTransaction,
  Incident,
  IncidentReport,
  RelatedTransaction,
  RetiredIncident,
} from '../../basics/incident.ts';
import { INCIDENT_KIND_NAMES } from '../../basics/kinds.ts';
import type { IncidentRow } from './incidentStore.ts';
import { redactIncident } from './migrations/unredactedIncidents.ts';
import { withTypedFacts } from './migrations/untypedIncidents.ts';
import type { PeriodBasis } from './periodBasis.ts';

/** A stored format: releases add optional fields, and never change the meaning of existing ones. */
export interface StoredIncident {
  readonly incident: Incident;
  readonly affected: readonly AffectedTransaction[];
  readonly related: readonly RelatedTransaction[];
  /** The ID that `deriveIncidents` last gave the incident. */
  readonly derivedId: string;
  /** Milliseconds. Of two incidents that turn out to be the same, the older one keeps its ID. */
  readonly createdAt: number;
  /** Set only for an ended incident. */
  readonly basis?: PeriodBasis;
  /** The incident was merged into `successor`, or withdrawn if that is null. */
  readonly retired?: { readonly successor: string | null; readonly endedAt: string | null };
}

export type TiedIncident = Pick<StoredIncident, 'incident' | 'affected' | 'related'>;

export const tiedIncidents = ({ incidents, affected, related }: IncidentReport): TiedIncident[] =>
  incidents.map((incident) => ({
    incident,
    affected: affected.get(incident.id) ?? [],
    related: related?.get(incident.id) ?? [],
  }));

const urgencyOf = ({ to, severity }: Incident) => (to === null ? { warning: 1, error: 2, critical: 3 }[severity] : 0);

/** The reverse of `tiedIncidents`. */
export const listsOf = (all: readonly TiedIncident[]): Pick<IncidentReport, 'incidents' | 'affected' | 'related'> => ({
  incidents: all
    .map(({ incident }) => incident)
    .toSorted((a, b) => urgencyOf(b) - urgencyOf(a) || compareText(b.from, a.from) || a.id.localeCompare(b.id)),
  affected: new Map(all.map(({ incident, affected }) => [incident.id, affected])),
  related: new Map(all.map(({ incident, related }) => [incident.id, related])),
});

/** Like `listsOf`, with the merged and withdrawn incidents apart from the others. */
export function storedListsOf(all: Iterable<StoredIncident>): Omit<IncidentReport, 'at' | 'isLive'> {
  const { listed = [], retired = [] } = Object.groupBy(all, (one) => (one.retired ? 'retired' : 'listed'));
  return { ...listsOf(listed), retired: new Map(retired.map(retiredEntry)) };
}

const retiredEntry = ({ incident, affected, retired }: StoredIncident): [string, RetiredIncident] => [
  incident.id,
  { incident: { ...incident, to: incident.to ?? retired!.endedAt }, affected, successor: retired!.successor },
];

export function countEffects(affected: readonly AffectedTransaction[]): Incident['transactions'] {
  const counts = { lost: 0, rejected: 0, invalid: 0, delayed: 0 };
  for (const { effect } of affected) {
    counts[effect]++;
  }
  return counts;
}

export const periodOf = ({ from, to }: Incident): Period => ({
  from: Date.parse(from),
  to: to === null ? null : Date.parse(to),
});

export const endedAtOf = ({ incident, retired }: StoredIncident): string | null =>
  retired === undefined ? incident.to : retired.endedAt;

/** Texts are stored unrendered, so they can be filtered for limited accounts, and with templates, which a later release may lack. */
export function encodeIncident(stored: StoredIncident): IncidentRow {
  const templates = Object.fromEntries(textsIn(stored.incident).map(({ id }) => [id, templateOf(id)]));
  const json = JSON.stringify({ ...stored, templates, isRedacted: true, isTyped: true });
  return { id: stored.incident.id, endedAt: endedAtOf(stored), json };
}

interface EncodedIncident extends StoredIncident {
  readonly templates: Readonly<Record<string, Template>>;
  /** Set if the incident was derived from records without secrets. */
  readonly isRedacted?: boolean;
  /** Set if the incident has its facts in typed fields, and not only in its texts. */
  readonly isTyped?: boolean;
}

const List = z.custom(Array.isArray);
const Readable = z.object({
  incident: z.object({ id: z.string(), kind: z.enum(INCIDENT_KIND_NAMES), nodes: List, evidence: List }),
  affected: List,
  related: List,
  templates: z.record(z.string(), z.tuple([z.string(), z.string(), z.string().optional()])),
});

/** Null if the row is damaged, or has a kind that only another release knows. */
export function decodeIncident(json: string): StoredIncident | null {
  try {
    const parsed: unknown = JSON.parse(json);
    Readable.parse(parsed);
    const { templates, isRedacted = false, isTyped = false, ...stored } = parsed as EncodedIncident;
    for (const text of textsIn(stored.incident)) {
      const template = templates[text.id];
      Object.assign(text, template && { id: adoptTemplate(text.id, template) });
    }
    const incident = isRedacted ? stored.incident : redactIncident(stored.incident);
    return { ...stored, incident: isTyped ? incident : withTypedFacts(incident) };
  } catch {
    return null;
  }
}

/** Finds the texts in any field, including texts nested in other texts. */
function textsIn(value: unknown): Text[] {
  if (typeof value !== 'object' || value === null) {
    return [];
  }
  const inner = Object.values(value).flatMap(textsIn);
  return 'id' in value && 'values' in value ? [value as Text, ...inner] : inner;
}
