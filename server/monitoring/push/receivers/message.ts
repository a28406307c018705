import { formatMillis } from '#base/duration.ts';
import { offsetOf, offsetText } from '#base/timeZone.ts';
import { render } from '#trace/texts/render.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import { inertText } from './inertText.ts';
import { fingerprintOf, type PushedAlert, severityOf, timesOf } from './receiver.ts';
import type { Sending } from './sender.ts';

const TEXTS = defineTexts('alertMessage', {
  critical: ['Critical: {value}', '严重：{value}'],
  warning: ['Warning: {value}', '警告：{value}'],
  info: ['Info: {value}', '提示：{value}'],
  resolved: ['Resolved: {value}', '已解除：{value}'],
  withdrawn: ['Withdrawn: {value}', '已撤回：{value}'],
  since: ['Since: {from}', '开始时间：{from}'],
  period: ['When: {from} to {to} ({duration})', '时间：{from} 至 {to}（{duration}）'],
  channel: ['Channel: {value}', '通道：{value}'],
  place: ['Where: {value}', '位置：{value}'],
  cost: ['Cost: {value}', '影响：{value}'],
  suspicion: ['Suspicion: {value}', '疑似原因：{value}'],
  description: ['{value}', '{value}'],
  clue: ['Clue: {value}', '线索：{value}'],
  remedy: ['What to do: {value}', '处理建议：{value}'],
  key: ['Alert: {value}', '告警：{value}'],
});

const MAX_TITLE_BYTES = 400;
/** Matches a UTC time of day in an incident's text. A time with a date or a zone belongs to a quotation, and is not matched. */
const TIME_OF_DAY = /(?<!\d[ T])\b\d\d:\d\d:\d\d\.\d{3}\b(?! ?(?:[A-Z]{3}|[+-]\d))/g;

/** An alert as a message for people. Except for `link`, it contains no mention and no link. */
export interface Message {
  readonly title: string;
  readonly lines: readonly string[];
  /** Empty if unknown. */
  readonly link: string;
}

/** @param maxBytes of its `plainText`, in UTF-8 */
export function messageOf(alert: PushedAlert, sending: Sending, maxBytes: number): Message {
  const { labels, annotations, link, endsAt } = alert;
  const { language = 'en', timeZone = 'UTC' } = sending;
  const nodes = labels['node']?.split(',') ?? [];
  const said = (name: string) => {
    const text = annotations[`${name}_${language}`] ?? annotations[name] ?? '';
    return timeZone === 'UTC' ? text : text.replaceAll(TIME_OF_DAY, '$& UTC');
  };
  const line = (text: (values: { value: string }) => Text, value = '') =>
    value === '' ? '' : render(text({ value: inertText(value, nodes) }))[language];
  const source = labels['network'] === undefined ? '[FTL]' : `[FTL ${labels['network']}]`;
  const ending = 'withdrawn' in annotations ? 'withdrawn' : 'resolved';
  const headline = line(TEXTS[endsAt === null ? severityOf(labels) : ending], said('summary'));
  const title = cut(`${source} ${headline}`, MAX_TITLE_BYTES);
  // Omit the remedy if the description no longer ends with it, as in a superseded alert, whose description was replaced.
  const remedy = said('description').endsWith(said('remedy')) ? said('remedy') : '';
  const isSuspected = remedy !== '' && annotations['certainty'] === 'suspected';
  const clues = remedy === '' ? [] : said('clues').split('\n');
  const lines = [
    render(periodOf(alert, sending))[language],
    line(TEXTS.channel, labels['channel']),
    line(TEXTS.place, said('place')),
    line(TEXTS.cost, said('cost')),
    line(isSuspected ? TEXTS.suspicion : TEXTS.description, said('description').replace(remedy, '')),
    ...clues.filter((clue) => !said('description').includes(clue)).map((clue) => line(TEXTS.clue, clue)),
    line(TEXTS.remedy, remedy),
    line(TEXTS.key, fingerprintOf(labels)),
  ].filter((one) => one !== '');
  return { title, lines: fitted(lines, maxBytes - Buffer.byteLength(title + link) - lines.length - 1), link };
}

export const plainText = ({ title, lines, link }: Message): string => [title, ...lines, link].join('\n').trimEnd();

/** Several alerts as one text of at most `maxBytes`. */
export const digestOf = (alerts: readonly PushedAlert[], sending: Sending, maxBytes: number): string =>
  alerts.map((alert) => plainText(messageOf(alert, sending, Math.floor(maxBytes / alerts.length) - 2))).join('\n\n');

function periodOf(alert: PushedAlert, { now, timeZone = 'UTC' }: Sending): Text {
  const { startsAt, endsAt } = timesOf(alert, now);
  const shown = (time: string) => {
    const offset = offsetOf(timeZone, Date.parse(time));
    const local = new Date(Date.parse(time) + offset).toISOString().slice(0, 19).replace('T', ' ');
    return `${local} UTC${offset === 0 ? '' : offsetText(offset)}`;
  };
  const from = shown(startsAt);
  return endsAt === null
    ? TEXTS.since({ from })
    : TEXTS.period({ from, to: shown(endsAt), duration: formatMillis(Date.parse(endsAt) - Date.parse(startsAt)) });
}

/** Shortens only the longest lines, so that a long quotation does not push out the remedy. */
function fitted(lines: readonly string[], maxBytes: number): readonly string[] {
  const sizes = lines.map((line) => Buffer.byteLength(line)).toSorted((a, b) => a - b);
  let left = maxBytes;
  for (const [at, size] of sizes.entries()) {
    const share = Math.floor(left / (sizes.length - at));
    if (size > share) {
      return lines.map((line) => cut(line, share));
    }
    left -= size;
  }
  return lines;
}

function cut(text: string, maxBytes: number): string {
  if (Buffer.byteLength(text) <= maxBytes) {
    return text;
  }
  const { read } = new TextEncoder().encodeInto(text, new Uint8Array(Math.max(0, maxBytes - Buffer.byteLength('…'))));
  return `${text.slice(0, read)}…`;
}
