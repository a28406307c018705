import { appendTo } from '#base/getOrMake.ts';
import { goSettingsOf } from '#trace/releases/goSettings.ts';
import { isBefore } from '#trace/releases/release.ts';
import type { TextValue } from '#trace/texts/text.ts';
import { finding, type PreflightFinding } from '../finding.ts';
import { TEXTS } from './texts.ts';
import { type GoNode, named, type Upgrade } from './upgrade.ts';

/** What can happen to a setting, with the severity and the code of its finding. */
const EFFECTS = {
  refusedKeys: ['warning', 'setting_refused'],
  perhapsRefusedKeys: ['warning', 'setting_refused'],
  ignoredKeys: ['warning', 'setting_ignored'],
  awakenedKeys: ['warning', 'setting_effective'],
  newDefaults: ['info', 'new_default'],
  changedDefaults: ['info', 'new_default'],
  changedSamples: ['info', 'new_default'],
} as const;
type Effect = keyof typeof EFFECTS;

/** Sections that come and go as a whole. */
const SECTION = /^(?:Kafka|Admin|ChannelParticipation|General\.(?:Limits|Backoff|Throttling))(?=\.)/;

/** Compares a node's settings with the keys and defaults of both releases. */
function effectsOn({ role, release, settings }: GoNode, target: string): Map<Effect, TextValue[]> {
  const [before, after] = [goSettingsOf(role, release), goSettingsOf(role, target)];
  const effects = new Map<Effect, TextValue[]>();
  const add = (effect: Effect, item: TextValue) => appendTo(effects, effect, item);
  for (const key of new Set([...before.keys(), ...after.keys()])) {
    const [old, next, own] = [before.get(key), after.get(key), settings?.get(key)];
    const { name } = (old ?? next)!;
    // An orderer states every key, so only a value other than the default shows that its file or a variable has the key.
    const isSet = own !== undefined && own.origin !== 'default' && (role === 'peer' || own.value !== old?.fallback);
    if (next === undefined && role === 'orderer') {
      const section = SECTION.exec(name)?.[0] ?? name;
      const effect = own?.origin === 'environment' ? 'ignoredKeys' : isSet ? 'refusedKeys' : 'perhapsRefusedKeys';
      // Few files have a key that the sample file lacks.
      if (isSet || old!.sample !== undefined) {
        add(effect, section);
      }
    } else if (next === undefined) {
      if (isSet && own.value !== old!.sample) {
        add('ignoredKeys', name);
      }
    } else if (old === undefined) {
      if (isSet && own.value !== next.fallback) {
        add('awakenedKeys', TEXTS.withValue({ name, value: own.value }));
      } else if (isBefore(release, target) && !['0', '0s', '-1', '', 'false', undefined].includes(next.fallback)) {
        add('newDefaults', TEXTS.withValue({ name, value: next.fallback! }));
      }
    } else if (old.sample !== next.sample && own?.value === old.sample && old.sample && next.sample) {
      add('changedSamples', TEXTS.fromTo({ name, before: old.sample, after: next.sample }));
    } else if (!isSet && old.fallback !== next.fallback && old.fallback && next.fallback) {
      add('changedDefaults', TEXTS.fromTo({ name, before: old.fallback, after: next.fallback }));
    }
  }
  const refused = effects.get('refusedKeys') ?? [];
  const perhaps = effects.get('perhapsRefusedKeys')?.filter((one) => !refused.includes(one)) ?? [];
  return effects.set('perhapsRefusedKeys', perhaps);
}

/** One finding for each effect and group of nodes that share it. */
export function* settingChanges({ nodes, target }: Upgrade): Generator<PreflightFinding> {
  const all = nodes
    .filter(({ release }) => release !== undefined)
    .flatMap((node) =>
      Array.from(effectsOn(node, target), ([effect, items]) => ({ node, effect, items: [...new Set(items)] })),
    )
    .filter(({ items }) => items.length > 0);
  for (const alike of Map.groupBy(all, ({ effect, items }) => JSON.stringify([effect, items])).values()) {
    const { effect, items } = alike[0]!;
    const values = { nodes: named(alike.map(({ node }) => node)), keys: { list: items }, release: target };
    const [severity, code] = EFFECTS[effect];
    yield finding(severity, code, TEXTS[effect](values));
  }
}
