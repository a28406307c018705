import { createElement, type ReactElement } from 'react';
import { Trans, useTranslation } from 'react-i18next';
import { nameOptions, type OptionNames, optionNames, withOptionNames } from '#trace/texts/optionNames.ts';
import { i18n } from './i18n.ts';

/** `blocks_one` and `blocks_other` are two forms of `blocks`, chosen by `count`. */
type KeyOf<Texts> = keyof Texts extends infer Key
  ? Key extends `${infer Name}_${'one' | 'other'}`
    ? Name
    : Key
  : never;
/** Chinese has a single form. */
type Chinese<English> = { readonly [Key in keyof English as Key extends `${string}_one` ? never : Key]: string };
type Values = Readonly<Record<string, string | number>>;
export type Text<Key> = (key: Key, values?: Values) => string;
/**
 * In the text, `<time/>` is replaced by the element `time`, and `<time>since 1 h</time>` is that element with this content. Values are
 * shown as they are, even if they look like elements. Names of HTML's empty elements, such as `link`, cannot have content.
 */
export type RichText<Key> = (
  key: Key,
  elements: Readonly<Record<string, ReactElement>>,
  values?: Values,
) => ReactElement;

type Bundles = Readonly<Record<string, Readonly<Record<string, string>>>>;
const DEFINED = new Map<string, Bundles>();

function register(name: string, bundles: Bundles): void {
  for (const [language, texts] of Object.entries(bundles)) {
    const named = Object.entries(texts).map(([key, text]) => [key, withOptionNames(text)]);
    i18n.addResourceBundle(language, name, Object.fromEntries(named));
  }
}

/** Makes all texts name options as the server does, and draws them again. */
export function adoptOptionNames(names: OptionNames | undefined): void {
  if (names !== undefined && optionNames() === undefined) {
    nameOptions(names);
    DEFINED.forEach((bundles, name) => register(name, bundles));
    void i18n.changeLanguage(i18n.language);
  }
}

/**
 * Texts of a part of the page in all languages, with `{{name}}` for values. A missing translation is a type error.
 *
 *     export const overviewTexts = defineTexts('overview', {
 *       en: { title: 'Overview', blocks_one: '{{count}} block', blocks_other: '{{count}} blocks' },
 *       zh: { title: '概览', blocks_other: '{{count}} 个区块' },
 *     });
 *     const text = overviewTexts.useText();
 *     text('blocks', { count: 3 })
 *
 * `rich` is for text with elements inside. See `RichText`.
 */
export function defineTexts<const English extends Readonly<Record<string, string>>>(
  name: string,
  texts: { readonly en: English; readonly zh: Chinese<English> },
): {
  /** The texts in the current language. The function changes with the language. */
  readonly useText: () => Text<KeyOf<English>>;
  /** For use outside of components, at the time of showing. */
  readonly text: Text<KeyOf<English>>;
  readonly rich: RichText<KeyOf<English>>;
} {
  DEFINED.set(name, texts);
  register(name, texts);
  return {
    useText: () => useTranslation(name, { i18n }).t as unknown as Text<KeyOf<English>>,
    text: (key, values) => i18n.t(key as string, { ns: name, ...values }),
    rich: (key, elements, values = {}) =>
      createElement(Trans, { i18n, ns: name, i18nKey: key as string, components: elements, values }),
  };
}
