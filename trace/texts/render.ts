import { formatDuration } from '#base/duration.ts';
import { nameOf, quote, timeOf } from '../findings/wording.ts';
import { fill, join, type Words } from './fill.ts';
import { withOptionNames } from './optionNames.ts';
import { AND, joined, LIST_COMMA } from './phrases.ts';
import { templateOf } from './templates.ts';
import type { Bilingual, Text, TextValue } from './text.ts';

const BETWEEN_SENTENCES: Bilingual = { en: ' ', zh: '' };

/** The text in both languages. */
export function render({ id, values }: Text): Bilingual {
  const [en, zh] = templateOf(id) ?? [id, id];
  const template = { en: withOptionNames(en), zh: withOptionNames(zh) };
  return fill(template, Object.fromEntries(Object.entries(values).map(([name, value]) => [name, shown(value)])));
}

export const english = (text: Text): string => render(text).en;

/** The languages other than English, by language tag. */
export const translationsOf = (text: Text): { 'zh-CN': string } => ({ 'zh-CN': render(text).zh });

/** The fields of the API that give a text in words: English, and the other languages by language tag. */
export function messageOf(text: Text): { readonly message: string; readonly translations: { 'zh-CN': string } } {
  return { message: english(text), translations: translationsOf(text) };
}

function shown(value: TextValue): Words {
  if (typeof value !== 'object') {
    return value;
  }
  if ('id' in value) {
    return render(value);
  }
  if ('sentences' in value) {
    return join(value.sentences.map(render), BETWEEN_SENTENCES);
  }
  if ('list' in value) {
    const { list } = value;
    return shown(joined(list.length < 2 ? list : [joined(list.slice(0, -1), LIST_COMMA), list.at(-1)!], AND));
  }
  if ('parts' in value) {
    return join(value.parts.map(shown), render(value.separator));
  }
  if ('en' in value) {
    return value;
  }
  if ('node' in value) {
    return nameOf(value.node);
  }
  if ('client' in value) {
    return nameOf(value.client);
  }
  if ('quote' in value) {
    return quote(value.quote);
  }
  if ('key' in value) {
    return quote(value.key);
  }
  return 'time' in value ? timeOf(value.time) : formatDuration(value.durationUs);
}
