import { definePageTexts } from '../i18n/pageTexts.ts';

export const reportPartsTexts = definePageTexts('reportParts', {
  print: ['Print or save as PDF', '打印或保存为 PDF'],
  preparedBy: ['Prepared by', '编制人'],
  name: ['Name', '姓名'],
  made: ['Created on {time} with FTL {version}.', '由 FTL {version} 于 {time} 生成。'],
  times: ['All times are in {zone} ({offset}).', '所有时间均为 {zone}（{offset}）。'],
  timesUtc: ['All times are in UTC.', '所有时间均为 UTC。'],
  notLoaded: [
    'This part is missing: it was still loading when the report was printed. Print the report again.',
    '缺少此部分：打印报告时仍在加载。请重新打印报告。',
  ],
  since: ['{offset} since {time}', '自 {time} 起 {offset}'],
  limited: [
    'This report contains only what the account that created it may see: {limits}. The rest is neither shown nor counted.',
    '本报告仅包含生成它的账户可查看的内容：{limits}。其余内容既未显示，也未计入。',
  ],
});
