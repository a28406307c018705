import { statSync } from 'node:fs';
import type { z } from 'zod';
import { tryOr } from '#base/tryOr.ts';
import type { UserAccount } from '#server/access/accounts.ts';
import type { OwnRule } from '#server/rules/ruleDefinition.ts';
import { ruleQuery } from '#server/rules/ruleSearch.ts';
import { ruleOfFile } from '#server/rules/fileRules.ts';
import { maySeeRule } from '#trace/rules/rule.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import type { Options } from '../config/options.ts';
import { ReceiverEntry } from '../config/options/receiverEntry.ts';
import { CertificateEntry, OpenIdEntry } from '../config/options/signInEntries.ts';
import { readEntries } from '../config/readEntries.ts';
import { readRuleFile } from '../serving/ruleFile.ts';
import type { NameUse } from './unknownSettingNames.ts';

const TEXTS = defineTexts('namesInSettings', {
  entry: ['the entry “{name}” of {key}', '{key} 中的条目“{name}”'],
  contents: ['the setting contents', 'contents 设置'],
  account: ['the account “{name}”', '账户“{name}”'],
});

export type Networks = readonly { readonly name: string | null; readonly options: Options }[];

/** Returns nothing for a pipe, which can be read only once, or an unreadable file, which the code that uses it reports. */
function listIn<T>(value: string | readonly unknown[], read: () => readonly T[]): readonly T[] {
  return tryOr(() => (typeof value !== 'string' || statSync(value).isFile() ? read() : []), []);
}

const entriesOf = <T extends z.ZodType>(options: Options, key: 'receivers' | 'openid' | 'certificateSignIn', type: T) =>
  listIn(options[key], () => readEntries({ key, value: options[key] }, type, 'a list'));

export const receiversOf = (options: Options) => entriesOf(options, 'receivers', ReceiverEntry);

/** Returns the names in a limit, or undefined if the limit refers to a claim instead of listing names. */
const listOf = (limit: unknown) => (Array.isArray(limit) ? (limit as string[]) : undefined);

const limitUse = (setting: Text, limits: Readonly<Record<string, unknown>> | UserAccount): NameUse => ({
  setting,
  names: { startedBy: listOf(limits.organizations), channel: listOf(limits.channels) },
  networks: listOf(limits.networks)?.map((name) => (name === '-' ? null : name)),
  isFor: ({ role }) => role === 'administrator',
});

export const accountUse = (account: UserAccount): NameUse => limitUse(TEXTS.account({ name: account.name }), account);

/** Saved rules report their unknown names themselves, and a silence with an unknown name is refused. */
export function nameUses(options: Options, networks: Networks): NameUse[] {
  const uses = networks.flatMap(({ name: network, options: own }) => [
    ...receiversOf(own).map(({ format, name = format, channels: channel }) => ({
      network,
      setting: TEXTS.entry({ name, key: 'receivers' }),
      names: { channel },
    })),
    { network, setting: TEXTS.contents(), names: { chaincode: own.contents.filter((name) => name !== '*') } },
  ]);
  const used = uses.filter(({ names }) => Object.values(names).flat().some(Boolean));
  // Check an inherited setting against all its networks together, because each may have only some of the names in it.
  const shared = Map.groupBy(used, ({ setting, names }) => JSON.stringify([setting, names])).values();
  return [
    ...Array.from(shared, (same) => ({ ...same[0]!, networks: same.map(({ network }) => network) })),
    ...networks.flatMap(({ name, options: { rules } }) =>
      listIn(rules, () => readRuleFile(rules).map(ruleOfFile)).map((rule) => ruleUse(rule, name)),
    ),
    ...entriesOf(options, 'openid', OpenIdEntry).flatMap(({ name, rights }) =>
      rights.map((rule) => limitUse(TEXTS.entry({ name, key: 'openid' }), rule)),
    ),
    ...entriesOf(options, 'certificateSignIn', CertificateEntry).map((one) =>
      limitUse(TEXTS.entry({ name: one.mspId, key: 'certificateSignIn' }), { organizations: [one.mspId], ...one }),
    ),
  ];
}

const ruleUse = (rule: OwnRule, network: string | null): NameUse => ({
  setting: TEXTS.entry({ name: rule.name, key: 'rules' }),
  names: rule.question?.from ?? rule.changes ?? ((store) => ruleQuery(store, rule, rule.usesContents)),
  networks: [network],
  isFor: (user) => maySeeRule(user, rule),
});
