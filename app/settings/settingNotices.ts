import type { Logger } from 'pino';
import { repeatEvery } from '#base/repeatEvery.ts';
import { doubtfulMinutes } from '#base/settings/durations.ts';
import { surprisingZone } from '#base/timeZone.ts';
import type { UserAccount } from '#server/access/accounts.ts';
import { isBound } from '#server/access/rights.ts';
import type { SettingNotice } from '#server/http/warnings.ts';
import { english } from '#trace/texts/render.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import type { Options } from '../config/options.ts';
import { accountUse, nameUses, type Networks, receiversOf } from './namesInSettings.ts';
import { type Stores, unknownSettingNames } from './unknownSettingNames.ts';

const TEXTS = defineTexts('settingNotices', {
  minutes: [
    '{setting} is {minutes}m, which means {minutes} min. Write {minutes}mo for months, or {minutes}min for minutes',
    '{setting} 为 {minutes}m，表示 {minutes} 分钟。表示月请写 {minutes}mo，表示分钟请写 {minutes}min',
  ],
  zone: [
    'the timeZone {name} of a receiver means {zone}. Write a name with a city, such as Asia/Shanghai',
    '接收方的 timeZone {name} 表示 {zone}。请使用带城市的名称，例如 Asia/Shanghai',
  ],
});

/** Matches the settings in which a user may have meant `m` as months rather than minutes. None of them deletes data. */
const LONG_DURATION = /RolloverAge$|^since$|^hsts$/;
const EVERY_MS = 30_000;

/** Settings that are valid, but often mean something other than their author thinks. */
const doubtfulSettings = (options: Options): Text[] => [
  ...Object.entries(options).flatMap(([setting, value]) => {
    const minutes = LONG_DURATION.test(setting) ? doubtfulMinutes(value as string) : null;
    return minutes === null ? [] : TEXTS.minutes({ setting, minutes });
  }),
  ...receiversOf(options).flatMap((receiver) => {
    const name = ('timeZone' in receiver && receiver.timeZone) || 'UTC';
    const zone = surprisingZone(name);
    return zone === null ? [] : TEXTS.zone({ name, zone });
  }),
];

/** Reads the files of the settings once, as the running process does. @returns a function that compares them with the stores */
export function checkSettings(options: Options, networks: Networks) {
  const doubts = networks.flatMap((one) => doubtfulSettings(one.options));
  const uses = nameUses(options, networks);
  return async (stores: Stores, accounts: readonly UserAccount[] = []): Promise<SettingNotice[]> => {
    const notices = doubts.map((text): SettingNotice => ({ component: 'configuration', text }));
    const limits = accounts.filter((one) => isBound(one) && !one.isDisabled).map(accountUse);
    notices.push(...(await unknownSettingNames([...uses, ...limits], stores).catch(() => [])));
    return [...new Map(notices.map((one) => [english(one.text), one])).values()];
  };
}

/** Checks until the signal aborts, and logs each notice once. @returns a function that returns the current ones */
export function watchSettings(check: () => Promise<SettingNotice[]>, logger: Logger, signal: AbortSignal) {
  let notices: readonly SettingNotice[] = [];
  let logged = new Set<string>();
  const look = async (): Promise<void> => {
    notices = await check();
    const texts = new Set(notices.map(({ text }) => english(text)));
    texts.difference(logged).forEach((text) => logger.warn(text));
    logged = logged.union(texts);
  };
  void repeatEvery(EVERY_MS, signal, look, (err) => logger.debug({ err }, 'failed to check the settings'));
  return () => notices;
}
