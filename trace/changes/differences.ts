import { defineTexts } from '../texts/templates.ts';
import type { Text, TextValue } from '../texts/text.ts';

export const VERBS = defineTexts('difference', {
  changed: ['changed {name} from {before} to {after}', '将 {name} 从 {before} 改为 {after}'],
  set: ['set {name} to {after}', '将 {name} 设为 {after}'],
  unset: ['stopped setting {name} to {before}', '不再将 {name} 设为 {before}'],
  rewritten: ['changed {name}', '变更了 {name}'],
  added: ['added {name}', '新增了 {name}'],
  removed: ['removed {name}', '删除了 {name}'],
  more: ['changed {count} more', '另外变更了 {count} 项'],
});

export type Fields = Readonly<Record<string, string | undefined>>;

const MAX_SHOWN = 4;
/** Addresses, paths, large numbers and hosts, which do not appear in an error by chance. */
const DISTINCTIVE = [/[\w.-]+:\d+|(?:\/[\w.-]+){2,}|(?<![#\w])\d{4,}\b/g, /[\w.-]+(?=:\d)/g];
const distinctiveIn = (fields: Fields) =>
  new Set(DISTINCTIVE.flatMap((pattern) => Object.values(fields).join().match(pattern) ?? []));

/** Compares two sets of named values. `did` is the predicate of a sentence. */
export function differences(old: Fields, now: Fields, show = (text: string): TextValue => text) {
  const names = Object.keys({ ...old, ...now }).filter((name) => (old[name] ?? '') !== (now[name] ?? ''));
  const list = names.slice(0, MAX_SHOWN).map((name): Text => {
    const [before = '', after = ''] = [old[name], now[name]];
    const say = after === '' ? VERBS.unset : before === '' ? VERBS.set : VERBS.changed;
    return say({ name: show(name), before: before && show(before), after: after && show(after) });
  });
  const [before, after] = [old, now].map((fields) => names.map((name) => `${name}=${fields[name]}`).join());
  const did = { list: list.concat(names.length > MAX_SHOWN ? VERBS.more({ count: names.length - MAX_SHOWN }) : []) };
  return { names, did, before, after, words: [...distinctiveIn(now).difference(distinctiveIn(old))] };
}
