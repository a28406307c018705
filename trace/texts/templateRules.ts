import { isText } from './mapValues.ts';
import type { Text, TextValue } from './text.ts';

type Writers = Readonly<Record<string, (values: never) => Text>>;

/**
 * Attaches a rule to each of some templates, such as how a limited account sees it. A rule gets the typed values of its template, so the
 * compiler notices a template that is added without a rule, and a template or value that is renamed.
 * @returns a function that applies the rule of a value's template. Its result is undefined for any other value
 */
export function templateRules<Some extends Writers, Context = void>(
  writers: Some,
  rules: { readonly [Name in keyof Some]: (values: Parameters<Some[Name]>[0], context: Context) => TextValue },
): (value: TextValue, context: Context) => TextValue | undefined {
  const byId = new Map(Object.entries(writers).map(([name, write]) => [write({} as never).id, rules[name]!]));
  return (value, context) => (isText(value) ? byId.get(value.id)?.(value.values as never, context) : undefined);
}
