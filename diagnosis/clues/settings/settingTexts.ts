import { mspIdOf } from '#trace/organizationOf.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import { uniqueIds } from '../../basics/distinct.ts';
import { rolloutsIn } from '../../signals/nodeSettings.ts';
import { nodeList } from '../../signals/seen.ts';
import { groupedBy, timeValue } from '../../signals/time.ts';
import type { Timeline } from '../../signals/timeline.ts';
import type { Candidate } from '../../checks/candidate.ts';
import type { OtherValue, Standing } from './standing.ts';

export const SETTING_TEXTS = defineTexts('clue.setting', {
  ofError: [
    'The error points to {name}, which is {value} on {nodes}.',
    '该错误指向 {name}，它在 {nodes} 上的值为 {value}。',
  ],
  ofLine: [
    'A message of {writers} at that time points to {name}, which is {value} on {nodes}.',
    '{writers} 当时的一条消息指向 {name}，它在 {nodes} 上的值为 {value}。',
  ],
  unstated: [
    'A message of {writers} points to {name}. The log of {nodes} does not state its value, which a variable may have set.',
    '{writers} 的一条消息指向 {name}。{nodes} 的日志未给出它的值，该值可能由环境变量设置。',
  ],
  differs: ['{name} is {value} on {nodes}, but {others}.', '{name} 在 {nodes} 上为 {value}，而{others}。'],
  twins: ['It is {others}.', '它{others}。'],
  other: ['{value} on {nodes}', '在 {nodes} 上为 {value}'],
  presumed: ['presumably {value}', '推定的 {value}'],
  unset: ['not set on {nodes}', '在 {nodes} 上未设置'],
  usual: ['The default is {value}.', '默认值为 {value}。'],
  isUsual: ['That is the default.', '这是默认值。'],
  edited: ['It was changed from {before} at {time}.', '它于 {time} 从 {before} 改为此值。'],
  set: ['It was set at {time}.', '它于 {time} 被设置。'],
  released: ['It came with the release {release} at {time}.', '它随版本 {release} 于 {time} 生效。'],
  release: ['The release is {value} on {nodes}, but {others}.', '{nodes} 的版本为 {value}，而{others}。'],
  suspect: ['The setting {name} of {nodes}', '{nodes} 的设置 {name}'],
  test: [
    'Check whether {name} on {nodes} is right for this network. `ftl settings` shows it beside the other nodes.',
    '请检查 {nodes} 上的 {name} 是否适合此网络。`ftl settings` 会将它与其他节点并列显示。',
  ],
  remedy: [
    'Correct {name} where it is set, in a variable or in the configuration file, and restart {nodes}. Or adapt the calls to it.',
    '请在设置 {name} 的位置（环境变量或配置文件）更正它并重启 {nodes}，或相应调整调用。',
  ],
});

/** Only the organisation of a node may see its settings, so each value is a quote of that node. */
export const quoteOf = (node: string, quote: string) => ({ quote, by: node });

export const valueText = (node: string, value: string, isAssumed: boolean) =>
  isAssumed ? SETTING_TEXTS.presumed({ value: quoteOf(node, value) }) : quoteOf(node, value);

const MAX_CLAUSES = 3;

/** Organisations share no clause, because they must not see each other's values. The node's own organisation comes first. */
export function othersText(node: string, others: readonly OtherValue[]) {
  const isOwn = (one: string) => Number(mspIdOf(one) === mspIdOf(node));
  const clauses = groupedBy(
    others.toSorted((a, b) => isOwn(b.node) - isOwn(a.node)),
    (one) => `${mspIdOf(one.node)} ${one.isAssumed} ${one.value}`,
  ).map((alike) => {
    const [{ node: first, value, isAssumed }, nodes] = [alike[0]!, nodeList(alike.map((one) => one.node))];
    return value === null
      ? SETTING_TEXTS.unset({ nodes })
      : SETTING_TEXTS.other({ nodes, value: valueText(first, value, isAssumed === true) });
  });
  return { list: clauses.slice(0, MAX_CLAUSES) };
}

export function defaultText({ usual, isDefault }: Standing): Text | null {
  return isDefault ? SETTING_TEXTS.isUsual() : usual ? SETTING_TEXTS.usual({ value: usual }) : null;
}

/** When the setting got its value, however long ago. Null if it had it at the node's first known start. */
export function originText(timeline: Timeline, { state, key }: Standing): Text | null {
  const isOfKey = (one: { readonly key: string }) => one.key === key;
  const last = rolloutsIn(timeline)
    .flatMap(({ transitions }) => transitions)
    .filter(({ node, at }) => node === state.node && at <= state.from)
    .toSorted((a, b) => a.at - b.at)
    .findLast(({ edits, newDefaults }) => edits.some(isOfKey) || newDefaults.some(isOfKey));
  if (last === undefined) {
    return null;
  }
  const [edit, time] = [last.edits.find(isOfKey), timeValue(last.at)];
  if (edit === undefined) {
    return SETTING_TEXTS.released({ release: quoteOf(state.node, last.after.release!), time });
  }
  return edit.before
    ? SETTING_TEXTS.edited({ before: quoteOf(state.node, edit.before), time })
    : SETTING_TEXTS.set({ time });
}

/** @param standings of one setting on the suspected nodes, or of several settings on one node */
export function suspicionOf(standings: readonly Standing[], reason: Text): Candidate & { readonly id: string } {
  const suspects = uniqueIds(standings.map(({ state }) => state.node));
  const names = [...new Set(standings.map(({ setting }) => setting.name))];
  const values = { name: { list: names.map((name) => quoteOf(suspects[0]!, name)) }, nodes: nodeList(suspects) };
  return {
    id: `setting ${names.join()}`,
    name: SETTING_TEXTS.suspect(values),
    suspects,
    reasons: [reason],
    test: SETTING_TEXTS.test(values),
    remedy: SETTING_TEXTS.remedy(values),
  };
}
