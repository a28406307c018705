import { render } from '#trace/texts/render.ts';
import type { Bilingual } from '#trace/texts/text.ts';
import { cannotTell } from '../wording/certainty.ts';
import { periodText } from '../wording/periodText.ts';
import { formatDecimal } from './decimal.ts';
import type { OmissionKind } from './omission.ts';
import type { Sums, SumScope, SumTable } from './sumAnswers.ts';

/** What an answer without groups says instead of a count of 0. Null if it has groups, or if nothing is missing. */
export function unknownSumsText({ tables, omissions, periods = [] }: Sums): Bilingual | null {
  const unproven = periods.find((period) => cannotTell({ ...period, omissions: [] }) !== null);
  const text = tables.length === 0 ? cannotTell({ ...unproven, omissions }) : null;
  return text && render(text);
}

/** Names the blocks of each channel. */
export const periodTexts = ({ periods = [] }: Sums, formatTime: (iso: string) => string): Bilingual[] =>
  periods.map((period) => {
    const { en, zh } = render(periodText(period, formatTime));
    return { en: `Channel ${period.channel}: ${en}.`, zh: `通道 ${period.channel}：${zh}。` };
  });

export const hasRepeats = ({ groups }: SumTable): boolean => groups[0]?.sumOnce !== undefined;

/** Says which transactions were counted. */
export function countedText(sums: Sums, isOfEvents = false): Bilingual {
  const [counted, notValid, without, checked] = [sums.counted, sums.notValid, sums.withoutField, sums.checkedOnly].map(
    (count = 0) => formatDecimal(String(count)),
  );
  const sentences: (readonly [en: string, zh: string])[] = [];
  const unknown = unknownSumsText(sums);
  if (unknown !== null) {
    sentences.push([unknown.en, unknown.zh]);
  } else if (isOfEvents) {
    sentences.push([
      `Events emitted: ${counted}. Left out, because invalid transactions emit none: ${notValid}.`,
      `已发出的事件：${counted} 个。因无效交易不发出事件而未计入：${notValid} 个。`,
    ]);
  } else if (sums.isValidOnly) {
    sentences.push([
      `Valid transactions counted: ${counted}. Invalid transactions left out: ${notValid}.`,
      `已计入有效交易：${counted} 笔。未计入无效交易：${notValid} 笔。`,
    ]);
  } else {
    sentences.push([
      `Transactions counted: ${counted}, including ${notValid} without the code VALID.`,
      `已计入交易：${counted} 笔，其中 ${notValid} 笔的验证码不是 VALID。`,
    ]);
  }
  if (sums.withoutField > 0 && !isOfEvents) {
    sentences.push([`Transactions without the field: ${without}.`, `没有该字段的交易：${without} 笔。`]);
  }
  if (sums.unselected !== undefined) {
    const count = formatDecimal(String(sums.unselected));
    sentences.push([
      `Values left out, because only other values of their transactions match the search: ${count}.`,
      `因所在交易中只有其他值符合搜索条件而未计入的值：${count} 个。`,
    ]);
  }
  if (sums.checkedOnly !== undefined) {
    sentences.push([
      `The search cannot find missing, masked or cut values. FTL looked for such values only in the oldest ${checked} transactions.`,
      `搜索无法找到缺失、已脱敏或已截断的值。FTL 只在最早的 ${checked} 笔交易中检查了此类值。`,
    ]);
  }
  return { en: sentences.map(([en]) => en).join(' '), zh: sentences.map(([, zh]) => zh).join('') };
}

/** The title of a table, such as `token on mychannel, event Transfer`. Empty for a table that spans all chaincodes. */
export function scopeText({ channel, chaincode, function: called, event }: SumScope): Bilingual {
  const name = [chaincode, called].filter(Boolean).join('.');
  return {
    en: [name, channel].filter(Boolean).join(' on ') + (event === null ? '' : `, event ${event}`),
    zh: [channel, name].filter(Boolean).join(' 上的 ') + (event === null ? '' : `，事件 ${event}`),
  };
}

const MARKS: Partial<Record<OmissionKind, Bilingual>> = {
  contents: { en: '(not stored)', zh: '（未保存）' },
  hidden: { en: '(hidden)', zh: '（已隐藏）' },
  masked: { en: '(masked)', zh: '（已脱敏）' },
  binary: { en: '(binary)', zh: '（二进制）' },
  cut: { en: '(cut)', zh: '（已截断）' },
};

/** Stands in a cell for the values that it lacks. */
export const omittedMark = (kind: OmissionKind): Bilingual => MARKS[kind] ?? { en: '(incomplete)', zh: '（不完整）' };
