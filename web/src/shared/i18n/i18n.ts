import { useSyncExternalStore } from 'react';
import { nameOptions, type OptionNames, optionNames } from '#trace/texts/optionNames.ts';
import type { Language } from '#trace/texts/text.ts';
import { readStored, writeStored } from '../model/browserStorage.ts';

export const LANGUAGES: Readonly<Record<Language, string>> = { en: 'English', zh: '中文' };

const STORED = 'ftl.language';
/** The language tags of documents and date formats. */
export const TAGS: Readonly<Record<Language, string>> = { en: 'en', zh: 'zh-CN' };

/** This object is replaced whenever texts would read differently, so that React renders them again. */
let wording: { readonly language: Language } = { language: 'en' };
const listeners = new Set<() => void>();

function watchWording(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

const currentWording = () => wording;
export const useWording = () => useSyncExternalStore(watchWording, currentWording, currentWording);
export const currentLanguage = (): Language => wording.language;

/** Renders all texts again in this language. */
export function setLanguage(language: Language): void {
  wording = { language };
  listeners.forEach((listener) => listener());
}

/** Makes all texts name options as the server does, and renders them again. */
export function adoptOptionNames(names: OptionNames | undefined): void {
  if (names !== undefined && optionNames() === undefined) {
    nameOptions(names);
    setLanguage(wording.language);
  }
}

/** Shows the page in the user's language. Call it before the first render. */
export function startLanguage(): void {
  show(chosenLanguage());
}

/** Remembers the choice in this browser. */
export function changeLanguage(language: Language): void {
  writeStored(STORED, language);
  show(language);
}

function show(language: Language): void {
  document.documentElement.lang = TAGS[language];
  setLanguage(language);
}

/** The user's earlier choice, otherwise the first language of the browser that there is a translation for. */
function chosenLanguage(): Language {
  const preferred = navigator.languages.map((tag) => tag.slice(0, 2).toLowerCase());
  return [readStored(STORED), ...preferred].find(isKnown) ?? 'en';
}

function isKnown(language: string | null): language is Language {
  return language !== null && language in LANGUAGES;
}
