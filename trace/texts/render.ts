import { formatDuration } from '#base/duration.ts';
import { nameOf, quote, timeOf } from '../findings/wording.ts';
import { fill } from './fill.ts';
import { AND, joined, LIST_COMMA } from './phrases.ts';
import { templateIn } from './templates.ts';
import type { Bilingual, Language, Text, TextValue } from './text.ts';

const BETWEEN_SENTENCES: Bilingual = { en: ' ', zh: '' };

export function renderIn(language: Language, text: Text): string {
  const values = Object.entries(text.values).map(([name, value]) => [name, shown(value, language)] as const);
  return fill(templateIn(language, text) ?? text.id, Object.fromEntries(values), language === 'zh');
}

/** The text in both languages. */
export const render = (text: Text): Bilingual => ({ en: renderIn('en', text), zh: renderIn('zh', text) });

export const english = (text: Text): string => renderIn('en', text);

/** The languages other than English, by language tag. */
export const translationsOf = (text: Text): { 'zh-CN': string } => ({ 'zh-CN': renderIn('zh', text) });

/** The fields of the API that give a text in words: English, and the other languages by language tag. */
export function messageOf(text: Text): { readonly message: string; readonly translations: { 'zh-CN': string } } {
  return { message: english(text), translations: translationsOf(text) };
}

function shown(value: TextValue, language: Language): string {
  if (typeof value !== 'object') {
    return String(value);
  }
  if ('id' in value) {
    return renderIn(language, value);
  }
  if ('sentences' in value) {
    return value.sentences.map((sentence) => renderIn(language, sentence)).join(BETWEEN_SENTENCES[language]);
  }
  if ('list' in value) {
    const { list } = value;
    return shown(joined(list.length < 2 ? list : [joined(list.slice(0, -1), LIST_COMMA), list.at(-1)!], AND), language);
  }
  if ('parts' in value) {
    return value.parts.map((part) => shown(part, language)).join(renderIn(language, value.separator));
  }
  if ('en' in value) {
    return value[language];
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
