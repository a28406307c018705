import { PROBLEMS } from '#trace/apiProblems.ts';
import type { Template } from '#trace/texts/templates.ts';
import type { Problem } from '../api/types.ts';
import { currentLanguage } from '../i18n/i18n.ts';

/** Errors that the page detects itself, because the server sent no problem document. */
export const PAGE_PROBLEMS = {
  no_connection: {
    title: ['No connection', '没有连接'],
    detail: [
      'The FTL server does not respond. Check that it is running and that this machine can reach it.',
      'FTL 服务器没有响应。请检查它是否正在运行，以及本机能否访问它。',
    ],
  },
  unreadable_answer: { title: ['Invalid response from the server', '服务器的响应无效'] },
} as const;

const ENTRIES: Readonly<Record<string, { readonly title: Template; readonly detail?: Template }>> = {
  ...PROBLEMS,
  ...PAGE_PROBLEMS,
};

export interface ProblemWords {
  readonly title: string;
  readonly detail: string | undefined;
  /** Messages from nodes and Prometheus are always in English. */
  readonly detailLanguage: 'en' | undefined;
}

/** An error of the API in the current language. */
export function problemWords({
  code,
  title,
  detail,
  translations,
}: Pick<Problem, 'code' | 'title' | 'detail' | 'translations'>): ProblemWords {
  if (currentLanguage() === 'en') {
    return { title, detail, detailLanguage: undefined };
  }
  const own = translations?.['zh-CN'] ?? ENTRIES[code]?.detail?.[1];
  return {
    title: ENTRIES[code]?.title[1] ?? title,
    detail: own ?? detail,
    detailLanguage: own === undefined && detail !== undefined ? 'en' : undefined,
  };
}
