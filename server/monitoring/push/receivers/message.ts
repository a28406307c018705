import { formatMillis } from '#base/duration.ts';
import { offsetOf, offsetText } from '#base/timeZone.ts';
import { render } from '#trace/texts/render.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import { briefTopics, type Topics } from './briefTopics.ts';
import { inertText } from './inertText.ts';
import { fingerprintOf, type PushedAlert, severityOf, timesOf } from './receiver.ts';
import type { Sending } from './sender.ts';
import { wordCount } from './sentences.ts';

const TEXTS = defineTexts('alertMessage', {
  critical: ['Critical: {value}', '严重：{value}'],
  warning: ['Warning: {value}', '警告：{value}'],
  info: ['Info: {value}', '提示：{value}'],
  resolved: ['Resolved: {value}', '已解除：{value}'],
  withdrawn: ['Withdrawn: {value}', '已撤回：{value}'],
  whose: ['Whose problem: {value}', '责任方：{value}'],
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
/** Somebody who has just been woken reads about this many words. The link leads to the rest. */
const BRIEF_WORDS = 65;
/** Matches a UTC time of day in an incident's text. A time with a date or a zone belongs to a quotation, and is not matched. */
const TIME_OF_DAY = /(?<!\d[ T])\b\d\d:\d\d:\d\d\.\d{3}\b(?! ?(?:[A-Z]{3}|[+-]\d))/g;

/** Chats get the brief form. Mail and the details of a PagerDuty alert have room for all topics. */
type Form = 'brief' | 'full';

/** An alert as a message for people. Except for `link`, it contains no mention and no link. */
export interface Message {
  readonly title: string;
  readonly lines: readonly string[];
  /** Empty if unknown. */
  readonly link: string;
}

/** @param maxBytes of its `plainText`, in UTF-8 */
export function messageOf(alert: PushedAlert, sending: Sending, maxBytes: number, form: Form = 'brief'): Message {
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
  const linesOf = ({ whose, place, cost, cause, remedy: steps, clues }: Topics) =>
    [
      line(TEXTS.whose, whose),
      render(periodOf(alert, sending))[language],
      line(TEXTS.channel, labels['channel']),
      line(TEXTS.place, place),
      line(TEXTS.cost, cost),
      line(isSuspected ? TEXTS.suspicion : TEXTS.description, cause),
      line(TEXTS.remedy, steps),
      ...clues.split('\n').map((clue) => (cause.includes(clue) ? '' : line(TEXTS.clue, clue))),
      line(TEXTS.key, fingerprintOf(labels)),
    ].filter((one) => one !== '');
  const all: Topics = {
    whose: ending === 'withdrawn' ? '' : said('responsibility'),
    place: said('place'),
    cost: said('cost'),
    cause: said('description').replace(remedy, ''),
    remedy,
    clues: remedy === '' ? '' : said('clues'),
  };
  // The place is worth its words only if it names a node that the title does not.
  const brief = { ...all, place: nodes.every((node) => title.includes(node)) ? '' : all.place };
  const fits = (topics: Topics) => wordCount([title, ...linesOf(topics)].join(' ')) <= BRIEF_WORDS;
  const lines = linesOf(form === 'full' || remedy === '' ? all : briefTopics(brief, endsAt !== null, fits));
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
