import type { Template } from '#trace/texts/templates.ts';
import { currentLanguage } from '../i18n/i18n.ts';
import { userText } from './userText.ts';

export interface ServerText {
  readonly text: string;
  /** For the attribute `lang`, if it is not the language of the page. */
  readonly lang: 'en' | undefined;
}

/** A sentence of the server in the current language, or in English, as earlier releases wrote it. */
export function serverText(english: string, translations?: { readonly 'zh-CN'?: string | undefined }): ServerText {
  if (currentLanguage() === 'en') {
    return { text: userText(english), lang: undefined };
  }
  const chinese = translations?.['zh-CN'];
  return chinese === undefined ? { text: userText(english), lang: 'en' } : { text: userText(chinese), lang: undefined };
}

/** For a title or explanation that the API sends only in English. A newer server may send a code that has no entry here. */
export const translated = (english: string, entry: Template | undefined): string =>
  currentLanguage() === 'zh' ? (entry?.[1] ?? english) : english;

/** The server's description of a problem, for use inside a sentence; null if there is no problem. */
export const problemText = (
  english: string | null | undefined,
  translations?: { readonly 'zh-CN'?: string | undefined },
): string | null => (english == null ? null : serverText(english, translations).text);
