import { DAY_MS, HOUR_MS, MINUTE_MS } from '#base/timeUnits.ts';
import { defineTexts, paragraph } from '../texts/templates.ts';
import type { Text } from '../texts/text.ts';
import type { Observation } from './observation.ts';

const TEXTS = defineTexts('observation', {
  firstCallDid: ['Called {call} for the first time', '首次调用 {call}'],
  firstCallBefore: [
    'Its {calls} earlier calls went to {count} other functions.',
    '此前的 {calls} 次调用属于另外 {count} 个函数。',
    'Its {calls} earlier calls all went to one other function.',
  ],
  unknownCalls: ['The function of another {n} is unknown.', '另有 {n} 次调用的函数未知。'],
  burstDid: ['Started {n} transactions in one hour', '一小时内发起 {n} 笔交易'],
  burstBefore: [
    'Up to one day earlier, its busiest hour had {most}, and an average active hour {mean}.',
    '截至一天前，一小时最多 {most} 笔，活跃的小时平均 {mean} 笔。',
  ],
  oddHourDid: [
    'Active at {time}, with {n} transactions in that hour',
    '在 {time} 活动，该小时内有 {n} 笔交易',
    'Active at {time}, with 1 transaction in that hour',
  ],
  oddHourBefore: [
    'On {days} active days up to one day earlier, it was never active between {from} and {to}.',
    '在截至一天前的 {days} 个活跃日中，从未在 {from} 至 {to} 之间活动。',
  ],
  nextDay: ['{time} of the next day', '次日 {time}'],
  failuresDid: ['{n} of its {decided} transactions failed in one hour', '一小时内 {decided} 笔交易中有 {n} 笔失败'],
  failuresBefore: [
    'Up to one day earlier, excluding outages, {share} % failed, and at most {most} in one hour.',
    '截至一天前（不含全网故障），失败率为 {share}%，一小时最多失败 {most} 笔。',
  ],
  deletionsDid: ['Deleted {n} keys in one hour', '一小时内删除 {n} 个键'],
  deletionsBefore: [
    'Up to one day earlier, it deleted at most {most} in one hour, and {all} in total.',
    '截至一天前，一小时最多删除 {most} 个，共 {all} 个。',
  ],
  deletionsNever: ['Up to one day earlier, it is not known to have deleted any.', '截至一天前，没有已知的删除。'],
  valueDid: ['{field} was {value} in {call}', '{call} 中 {field} 为 {value}'],
  valueBefore: [
    'Up to one day earlier, its {n} values were between {min} and {max}.',
    '截至一天前的 {n} 个值介于 {min} 和 {max} 之间。',
  ],
  argument: ['Argument {position}', '第 {position} 个参数'],
  ofArgument: ['{path} of argument {position}', '第 {position} 个参数的 {path}'],
  writtenValue: ['The written value', '写入的值'],
  returnDid: ['Returned after {pause} without a transaction', '在 {pause}没有交易后重新活跃'],
  returnBefore: ['Its longest earlier pause was {longest}.', '此前最长的间隔为 {longest}。'],
  days: ['{count} days', '{count} 天', '{count} day'],
  hours: ['{count} hours', '{count} 小时', '{count} hour'],
  seconds: ['{count} s', '{count} 秒'],
  minutes: ['{count} min', '{count} 分钟'],
});

export const formatCount = (count: number): string => count.toLocaleString('en', { maximumFractionDigits: 1 });
const formatValue = (value: number) => value.toLocaleString('en', { maximumSignificantDigits: 15 });

/** A duration in the largest unit that fits. */
export function lengthText(ms: number): Text {
  const inUnits = (unit: number) => ({ count: Math.round((10 * ms) / unit) / 10 });
  if (ms >= HOUR_MS) {
    return ms >= DAY_MS ? TEXTS.days(inUnits(DAY_MS)) : TEXTS.hours(inUnits(HOUR_MS));
  }
  return ms >= MINUTE_MS ? TEXTS.minutes(inUnits(MINUTE_MS)) : TEXTS.seconds(inUnits(1000));
}

/** See `numbersOf` in acts.ts. */
function fieldText(field: string): Text | string {
  const [, position, path] = /^#(\d+)(?:\.(.+))?$/s.exec(field) ?? [];
  if (position === undefined) {
    return field === '=' ? TEXTS.writtenValue() : field;
  }
  return path === undefined ? TEXTS.argument({ position }) : TEXTS.ofArgument({ position, path });
}

/**
 * What the client did, without a full stop, and what it had done before. Both contain users' text.
 * @param timeOfDay writes hours and minutes in the reader's zone
 */
export function observationTexts(
  seen: Observation,
  timeOfDay: (iso: string) => string,
): readonly [did: Text, before: Text] {
  const n = 'count' in seen ? formatCount(seen.count) : '';
  const most = 'most' in seen ? formatCount(seen.most) : '';
  switch (seen.kind) {
    case 'first_call': {
      const before = TEXTS.firstCallBefore({ calls: formatCount(seen.earlierCalls), count: seen.earlierFunctions });
      const unknown = seen.history.transactions - seen.earlierCalls;
      return [
        TEXTS.firstCallDid({ call: seen.call }),
        paragraph(before, unknown === 0 ? null : TEXTS.unknownCalls({ n: formatCount(unknown) })),
      ];
    }
    case 'burst':
      return [TEXTS.burstDid({ n }), TEXTS.burstBefore({ most, mean: formatCount(seen.mean) })];
    case 'odd_hour': {
      const [from, to] = [timeOfDay(seen.quietFrom), timeOfDay(seen.quietTo)];
      // The count chooses the singular.
      const did = { time: timeOfDay(seen.at), count: seen.count, n };
      return [
        TEXTS.oddHourDid(did),
        TEXTS.oddHourBefore({ days: seen.activeDays, from, to: to > from ? to : TEXTS.nextDay({ time: to }) }),
      ];
    }
    case 'failures':
      return [
        TEXTS.failuresDid({ n, decided: formatCount(seen.decided) }),
        TEXTS.failuresBefore({ share: formatCount(100 * seen.earlierShare), most }),
      ];
    case 'deletions':
      return [
        TEXTS.deletionsDid({ n }),
        seen.most === 0
          ? TEXTS.deletionsNever()
          : TEXTS.deletionsBefore({ most, all: formatCount(seen.earlierDeletions) }),
      ];
    case 'value':
      return [
        TEXTS.valueDid({ field: fieldText(seen.field), value: formatValue(seen.value), call: seen.call }),
        TEXTS.valueBefore({
          n: formatCount(seen.earlierValues),
          min: formatValue(seen.min),
          max: formatValue(seen.max),
        }),
      ];
    default:
      return [
        TEXTS.returnDid({ pause: lengthText(seen.pauseMs) }),
        TEXTS.returnBefore({ longest: lengthText(seen.longestPauseMs) }),
      ];
  }
}
