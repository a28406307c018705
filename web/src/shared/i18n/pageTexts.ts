import { cloneElement, createElement, Fragment, type ReactElement, type ReactNode, useMemo } from 'react';
import { fill } from '#trace/texts/fill.ts';
import { defineTexts, type Template, templateIn } from '#trace/texts/templates.ts';
import type { Language } from '#trace/texts/text.ts';
import { currentLanguage, useWording } from './i18n.ts';

type Values = Readonly<Record<string, string | number>>;
type Elements = Readonly<Record<string, ReactElement>>;
type Show<Name> = (name: Name, values?: Values) => string;

interface PageTexts<Name> {
  /** For components. The returned function changes with the language. */
  readonly useText: () => Show<Name>;
  /** For other code. Call it when the text is shown, because it uses the current language. */
  readonly text: Show<Name>;
  /**
   * For a text that contains elements. `<time/>` is replaced by the element `time`, and `<time>since 1 h</time>` by that element with
   * this content. Values are shown as they are, even if they look like elements.
   */
  readonly rich: (name: Name, elements: Elements, values?: Values) => ReactElement;
}

/**
 * Declares texts with `defineTexts`, and returns functions that show them in the page's language. An unknown name is shown as it is.
 *
 *     export const overviewTexts = definePageTexts('overview', { title: ['Overview', '概览'] });
 *     const text = overviewTexts.useText();
 *     text('title');
 */
export function definePageTexts<Name extends string>(
  subject: string,
  templates: Readonly<Record<Name, Template>>,
): PageTexts<Name> {
  defineTexts(`page.${subject}`, templates);
  const templateFor = (language: Language, name: Name, values: Values) =>
    templateIn(language, { id: `page.${subject}.${name}`, values }) ?? name;
  const showIn =
    (language: Language): Show<Name> =>
    (name, values = {}) =>
      fill(templateFor(language, name, values), values);
  return {
    useText: function useText() {
      const wording = useWording();
      return useMemo(() => showIn(wording.language), [wording]);
    },
    text: (name, values) => showIn(currentLanguage())(name, values),
    rich: (name, elements, values = {}) => withElements(templateFor(currentLanguage(), name, values), elements, values),
  };
}

/** `<name/>` or `<name>content</name>`. Elements cannot be nested. */
const ELEMENT = /<(\w+)(?:\/>|>(.*?)<\/\1>)/g;

function withElements(template: string, elements: Elements, values: Values): ReactElement {
  const children: ReactNode[] = [];
  let end = 0;
  for (const { 0: whole, 1: name = '', 2: content, index } of template.matchAll(ELEMENT)) {
    const element = elements[name];
    if (element !== undefined) {
      children.push(
        fill(template.slice(end, index), values),
        content === undefined ? element : cloneElement(element, {}, fill(content, values)),
      );
      end = index + whole.length;
    }
  }
  return createElement(Fragment, null, ...children, fill(template.slice(end), values));
}
