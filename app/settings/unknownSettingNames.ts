import { unknownText } from '#server/http/unknownText.ts';
import type { SettingNotice } from '#server/http/warnings.ts';
import { namesOfAll, type Search, unknownNames } from '#server/names/knownNames.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { readCompleteness } from '#trace/history/readCompleteness.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';

const TEXTS = defineTexts('unknownSettingNames', {
  unknown: [
    '{setting} has a name that matches nothing so far: {what}. Correct it, unless it will appear later',
    '{setting}中有名称目前没有任何匹配：{what}。除非它以后会出现，否则请更正',
  ],
  network: ['the configuration has no network {name}', '配置中没有网络 {name}'],
});

/** By the name of the network, which is null for the unnamed one. Null for a store that is not open. */
export type Stores = ReadonlyMap<string | null, TraceStore | null>;

/** Names that a setting uses in some networks, by default in all. */
export interface NameUse extends Pick<SettingNotice, 'isFor'> {
  readonly setting: Text;
  readonly names: Search | ((store: TraceStore) => Promise<Search>);
  readonly networks?: readonly (string | null)[] | undefined;
}

/** Returns notices for the names in a setting that exist in none of the networks that use the setting. */
export async function unknownSettingNames(uses: readonly NameUse[], stores: Stores): Promise<SettingNotice[]> {
  const ready = new Map<string | null, TraceStore>();
  for (const [name, store] of uses.length === 0 ? [] : stores) {
    // Skip a store that is empty or still backfilling its ledgers, because it may simply not have reached a name yet.
    if (store !== null && (await store.channels()).length > 0 && !(await readCompleteness(store))?.reading) {
      ready.set(name, store);
    }
  }
  const named = [...stores.keys()].filter((name) => name !== null);
  const notices: SettingNotice[] = [];
  for (const { setting, names, networks = [...stores.keys()], isFor } of uses) {
    for (const name of networks.filter((one) => !stores.has(one)).map((one) => one ?? '-')) {
      const what = unknownText(TEXTS.network({ name }), name, named);
      notices.push({ component: 'configuration', text: TEXTS.unknown({ setting, what }), isFor });
    }
    const own = networks.flatMap((name) => ready.get(name) ?? []);
    const search = own.length < networks.length ? {} : typeof names === 'function' ? await names(own[0]!) : names;
    for (const { path, message: en, translations } of await unknownNames(namesOfAll(own), search)) {
      const text = TEXTS.unknown({ setting, what: { en, zh: translations?.['zh-CN'] ?? en } });
      // An unknown function is only logged, not shown on pages, because many rules watch for a function that is never called.
      notices.push({ component: 'configuration', text, isFor: path.endsWith('function') ? () => false : isFor });
    }
  }
  return notices;
}
