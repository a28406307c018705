import { changeLanguage, currentLanguage, LANGUAGES, TAGS } from '../i18n/i18n.ts';
import { frameTexts } from './texts.ts';

/** Names the other language in that language, so that its readers find it. The choice is kept in the browser. */
export function LanguageSwitch() {
  const text = frameTexts.useText();
  const other = currentLanguage() === 'en' ? 'zh' : 'en';
  return (
    <button type="button" className="language" title={text('language')} onClick={() => changeLanguage(other)}>
      <span lang={TAGS[other]}>{LANGUAGES[other]}</span>
    </button>
  );
}
