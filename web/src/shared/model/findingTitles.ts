import { CHINESE_TITLES } from '#trace/findings/chineseTitles.ts';
import type { Finding } from '../api/types.ts';
import { currentLanguage } from '../i18n/i18n.ts';

/**
 * A finding's title in the current language.
 * @param english the title of the API's catalogue, or the message of the finding
 */
export function findingTitle(code: Finding['code'], english: string): string {
  // A newer server may have other codes.
  return currentLanguage() === 'zh' ? ((CHINESE_TITLES as Readonly<Record<string, string>>)[code] ?? english) : english;
}
