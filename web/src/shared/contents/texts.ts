import { defineTexts } from '../i18n/defineTexts.ts';

export const contentsTexts = defineTexts('contents', {
  en: {
    bytes_one: '{{size}} byte',
    bytes_other: '{{size}} bytes',
    hex: 'hex, {{bytes}}',
    cut: 'cut, {{bytes}} in all',
    cutHint: 'FTL stores only the beginning of large values. The ledger has the whole value.',
    masked: 'masked',
    maskedValue: 'masked, {{bytes}}',
    maskedHint: 'A mask in the configuration keeps this out of FTL. The ledger has it.',
    empty: 'empty',
    showAll: 'Show all',
    showLess: 'Show less',

    field: 'Field',
    before: 'Before',
    after: 'After',
    absent: 'none',
    unknown: 'unknown',
    deleted: 'deleted',
    unchanged: 'same value as before',
    sameFields: 'same fields, written differently',
    sameUnmasked: 'no change outside the masked fields',
    moreChanges_one: 'and {{count}} more field',
    moreChanges_other: 'and {{count}} more fields',
    showFields_one: 'Show {{count}} more field',
    showFields_other: 'Show {{count}} more fields',

    no_right:
      'You do not have the right to see contents, such as arguments and written values. An administrator can give it on the page Accounts.',
    hidden: 'Another organisation started this transaction, so its contents are hidden.',
    not_stored:
      'Arguments and values are not stored: contents are off for this chaincode, not read yet, or past their retention. To collect them, also from earlier blocks, start FTL with <flag/>.',
  },
  zh: {
    bytes_other: '{{size}} 字节',
    hex: '十六进制，{{bytes}}',
    cut: '已截断，共 {{bytes}}',
    cutHint: '对于较大的值，FTL 只保存开头部分。完整的值在账本中。',
    masked: '已脱敏',
    maskedValue: '已脱敏，{{bytes}}',
    maskedHint: '配置中的脱敏规则使 FTL 不保存此内容。账本中仍有该内容。',
    empty: '空',
    showAll: '显示全部',
    showLess: '收起',

    field: '字段',
    before: '之前',
    after: '之后',
    absent: '无',
    unknown: '未知',
    deleted: '已删除',
    unchanged: '与之前的值相同',
    sameFields: '字段相同，仅写法不同',
    sameUnmasked: '脱敏字段之外没有变化',
    moreChanges_other: '及另外 {{count}} 个字段',
    showFields_other: '显示另外 {{count}} 个字段',

    no_right: '您没有查看交易内容（如参数和写入的值）的权限。管理员可以在“账户”页面授予该权限。',
    hidden: '此交易由其他组织发起，因此其内容已隐藏。',
    not_stored:
      '未保存参数和值：该链码未启用内容收集、尚未读取，或已超过保留期。如需收集（包括之前的区块），请使用 <flag/> 启动 FTL。',
  },
});
