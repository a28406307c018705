import { render } from '#trace/texts/render.ts';
import type { IncidentSummary, Status } from '../api/types.ts';
import { withToken } from '../model/query.ts';
import { serverText } from '../model/serverText.ts';
import { formatClock, formatDay, formatDuration, formatWhen } from '../model/time.ts';
import { localSentence } from './localSentence.ts';
import { incidentTexts } from './texts.ts';
import { placeText } from '#diagnosis/wording/placeText.ts';

export type Effect = keyof IncidentSummary['transactions'];
type Period = Pick<IncidentSummary, 'from' | 'to'>;

export const VERDICT_SYMBOLS: Readonly<Record<Status['state'], string>> = { ok: '✔', incident: '✘', unknown: '?' };

/** A sentence of an incident in the current language. */
export const incidentText = (
  incident: Pick<IncidentSummary, 'title' | 'cause' | 'remedy' | 'translations' | 'texts'>,
  field: 'title' | 'cause' | 'remedy',
): string => localSentence(incident[field], incident.translations['zh-CN'][field], incident.texts[field]);

/** Whose problem the incident is. Null if an earlier release stored it. */
export const responsibilityWords = ({ responsibility }: Pick<IncidentSummary, 'responsibility'>): string | null =>
  responsibility === undefined ? null : serverText(responsibility.message, responsibility.translations).text;

/** Null if nothing is known about the place. */
export function placeWords({ place }: Pick<IncidentSummary, 'place'>): string | null {
  const text = placeText(place);
  const words = text && render(text);
  return words && localSentence(words.en, words.zh, text);
}

/** As `formatWhen`, in whole seconds. */
export const formatSecond = (iso: string, nowMillis: number): string =>
  formatWhen(iso, nowMillis).replace(/\.\d+$/, '');

/** Formats an incident's length as the difference between the whole seconds that the page shows for its start and end. */
export function formatLength(from: string, toMillis: number): string {
  const seconds = Math.floor(toMillis / 1000) - Math.floor(Date.parse(from) / 1000);
  return seconds < 1 ? '< 1 s' : formatDuration(seconds * 1e6);
}

/**
 * `22:12:19 to 22:12:46 (27 s)`, or `since 22:12:19 (27 s)`.
 *
 * @param openAt the time at which an open incident is known to be open; null if unknown
 */
export function periodWords({ from, to }: Period, openAt: number | null, nowMillis: number): string {
  const { text } = incidentTexts;
  const start = formatSecond(from, nowMillis);
  if (to === null) {
    return openAt === null
      ? text('since', { from: start })
      : text('sinceFor', { from: start, duration: formatLength(from, openAt) });
  }
  const isSameDay = formatDay(Date.parse(from)) === formatDay(Date.parse(to));
  const end = isSameDay ? formatClock(to).slice(0, 8) : formatSecond(to, nowMillis);
  return text('period', { from: start, to: end, duration: formatLength(from, Date.parse(to)) });
}

/** The time that a response refers to, in milliseconds since 1970. For imported logs, it is their end, not the current time. */
export const millisOf = (at: string | null | undefined): number | null => (at == null ? null : Date.parse(at));

const EFFECTS: readonly Effect[] = ['lost', 'rejected', 'invalid', 'delayed'];

/** The effects that occurred, the worst first. */
export const effectsOf = ({ transactions }: Pick<IncidentSummary, 'transactions'>): Effect[] =>
  EFFECTS.filter((effect) => transactions[effect] > 0);

/** The search for the transactions that an incident affected, optionally with one effect only. */
export function affectedSearch(incident: Pick<IncidentSummary, 'id' | 'transactions'>, effect?: Effect): string {
  const all = withToken('', 'incident', incident.id);
  if (effect === undefined || effectsOf(incident).length === 1) {
    return all;
  }
  // A delayed transaction may have any state except the states of the other effects.
  const others = effectsOf(incident).filter((other) => other !== 'delayed');
  return effect === 'delayed' ? `${all} -state:${others.join(',')}` : `${all} state:${effect}`;
}
