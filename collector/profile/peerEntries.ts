import { RE2JS } from 're2js';
import { SourceProblem } from '../sourceProblem.ts';
import { at, entriesOf, textAt } from './documents.ts';
import { PROFILE_TEXTS } from './texts.ts';

const DEFAULTS = '_default';
const GROUP_REFERENCE = /\$\{(\w+)\}|\$(\w+)/g;

export interface PeerEntry {
  readonly name: string;
  /** Entries in the format of `peers`. Each setting comes from the first entry that has it. */
  readonly layers: readonly unknown[];
}

/** Returns the entries of a section, without the entry in which the SDK for Go keeps its defaults. */
export const sectionOf = (document: unknown, name: string) =>
  entriesOf(at(document, name)).filter(([key]) => key !== DEFAULTS);

/**
 * The peers or orderers of a profile, with the `entityMatchers` and defaults of the SDK for Go.
 * @param listed the peers that organisations name. With a matcher, they need no entry of their own
 * @throws SourceProblem
 */
export function peerEntries(document: unknown, listed: readonly string[], kind = 'peer'): PeerEntry[] {
  const entryOf = (name: string) => at(document, `${kind}s`, name);
  const matchers = [at(document, 'entityMatchers', kind) ?? []]
    .flat()
    .map((rule, index) => ({ rule, pattern: patternOf(rule, index + 1) }));
  const names = [
    ...sectionOf(document, `${kind}s`).map(([name]) => name),
    ...new Set(listed.filter((name) => entryOf(name) === undefined)),
  ];
  return names.flatMap((name) => {
    const defaults =
      entryOf(DEFAULTS) === undefined ? [] : [entryOf(DEFAULTS), { url: `${name}:${kind === 'peer' ? 7051 : 7050}` }];
    const matcher = matchers.find(({ pattern }) => pattern.matcher(name).find());
    if (matcher === undefined) {
      return entryOf(name) === undefined ? [] : [{ name, layers: [entryOf(name), ...defaults] }];
    }
    const valueOf = (key: string) => substitute(matcher.pattern, name, textAt(matcher.rule, key));
    const substituted = {
      url: valueOf('urlSubstitutionExp'),
      grpcOptions: { 'ssl-target-name-override': valueOf('sslTargetOverrideUrlSubstitutionExp') },
    };
    return at(matcher.rule, 'ignoreEndpoint') === true
      ? []
      : [{ name, layers: [substituted, entryOf(valueOf('mappedHost') ?? name), ...defaults] }];
  });
}

function patternOf(rule: unknown, position: number): RE2JS {
  try {
    return RE2JS.compile(textAt(rule, 'pattern') ?? '');
  } catch {
    throw new SourceProblem(PROFILE_TEXTS.badPattern({ position }));
  }
}

/** A template with references replaces the matches, as Go's `ReplaceAllString` does. Any other template replaces the whole name. */
function substitute(pattern: RE2JS, name: string, template: string | undefined): string | undefined {
  if (template?.includes('$') !== true) {
    return template;
  }
  const match = pattern.matcher(name);
  const groupOf = (_: string, braced: string | undefined, bare: string) => {
    const group = pattern.namedGroups()[braced ?? bare] ?? Number(braced ?? bare);
    return group <= pattern.groupCount() ? (match.group(group) ?? '') : '';
  };
  let result = '';
  let end: number | undefined;
  while (match.find()) {
    // Go skips an empty match right after another match.
    if (match.end() !== end) {
      result += name.slice(end, match.start()) + template.replaceAll(GROUP_REFERENCE, groupOf);
      end = match.end();
    }
  }
  return result + name.slice(end);
}
