/**
 * How well the rules of unusual behaviour find planted anomalies in generated months.
 *
 *     node test/perf/unusual.ts [FIRST_SEED [MONTHS]]
 *
 * The thresholds were tuned on the seeds 1 to 40. The manual's figures are those of the default seeds.
 */
import { JUDGED_WEEKS, scoredMonth } from '#test/kit/behaviour/scoredMonth.ts';

const [first = 2001, count = 50] = process.argv.slice(2).map(Number);
const months = Array.from({ length: count }, (_, n) => scoredMonth(first + n));
type Month = (typeof months)[number];

function spread(of: (month: Month) => number): string {
  const values = months.map(of);
  const mean = values.reduce((sum, value) => sum + value, 0) / count;
  return `mean ${mean.toFixed(2)}, ${Math.min(...values)} to ${Math.max(...values)}`;
}

const byKind = (items: readonly { readonly kind: string }[]) =>
  [...Map.groupBy(items, ({ kind }) => kind)].map(([kind, same]) => `${kind} ${same.length}`).join(', ');
const share = (isMet: (month: Month) => boolean) => `${months.filter(isMet).length} of ${count} months`;
const isFound = ({ found }: Month) => found >= 18;
const isQuiet = ({ falseAlarms }: Month) => falseAlarms.length <= JUDGED_WEEKS;
const falseAlarms = months.flatMap((month) => month.falseAlarms);

console.log(`seeds ${first} to ${first + count - 1}
transactions a month: ${spread(({ transactions }) => transactions)}
found of 20: ${spread(({ found }) => found)}; at least 18 in ${share(isFound)}
missed: ${byKind(months.flatMap(({ missed }) => missed))}
false alarms a month: ${spread((month) => month.falseAlarms.length)}
false alarms a week, over the days that are judged: ${(falseAlarms.length / count / JUDGED_WEEKS).toFixed(2)}; at most 1 in ${share(isQuiet)}
both goals: ${share((month) => isFound(month) && isQuiet(month))}
false alarms: ${byKind(falseAlarms)}
first month: ${months[0]?.found} found, ${months[0]?.falseAlarms.length} false alarms`);
