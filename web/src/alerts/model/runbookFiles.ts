import type { Language } from '#trace/texts/text.ts';

/** FTL's runbooks, each loaded when it is opened. They are part of the dashboard, so they work without access to other servers. */
const FILES: Readonly<Record<Language, Readonly<Record<string, () => Promise<string>>>>> = {
  en: import.meta.glob<string>('../../../../docs/runbooks/*.md', { query: '?raw', import: 'default' }),
  zh: import.meta.glob<string>('../../../../docs/runbooks/zh-CN/*.md', { query: '?raw', import: 'default' }),
};
const FOLDERS: Readonly<Record<Language, string>> = { en: '', zh: 'zh-CN/' };

/** The runbook in Markdown; null if there is none. */
export async function loadRunbook(name: string, language: Language): Promise<string | null> {
  const path = `../../../../docs/runbooks/${FOLDERS[language]}${name}.md`;
  return Object.hasOwn(FILES[language], path) ? ((await FILES[language][path]?.()) ?? null) : null;
}
