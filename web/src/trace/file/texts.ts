import { definePageTexts } from '../../shared/i18n/pageTexts.ts';

export const fileTexts = definePageTexts('file', {
  pageTitle: ['FTL: trace from a file', 'FTL：文件中的追踪'],
  title: ['Open a trace from a file', '从文件打开追踪'],
  what: [
    'Somebody sent you a trace? Choose the JSON file, or drop it here. FTL saves such files with <b>JSON</b> on the page of a transaction, and with <c>ftl trace ID --json</c>.',
    '有人给您发送了追踪？请选择 JSON 文件，或将其拖放到此处。在交易页面点击 <b>JSON</b>，或使用 <c>ftl trace ID --json</c>，即可保存此类文件。',
  ],
  stays: ['The file stays in this browser. It is not sent to the server.', '文件保留在此浏览器中，不会发送到服务器。'],
  choose: ['Choose a file', '选择文件'],
  another: ['Open another file', '打开其他文件'],
  reading: ['Reading the file', '正在读取文件'],
  source: [
    'From the file <b>{name}</b>: not checked against this FTL’s records.',
    '来自文件 <b>{name}</b>：未与此 FTL 的记录核对。',
  ],
  withoutRecords: [
    'The file contains no records, so the steps have no evidence here.',
    '该文件不包含记录，因此此处的步骤没有证据。',
  ],
  lostCharacters: [
    'Characters shown as � were lost. Ask for the original file, or save it as UTF-8.',
    '显示为 � 的字符已丢失。请索取原始文件，或将其另存为 UTF-8。',
  ],
  known: ['This FTL has the transaction too.', '此 FTL 也有这笔交易。'],
  openHere: ['Open the stored trace', '打开其自身的追踪'],
  cannot: ['This file cannot be shown: {name}', '无法显示此文件：{name}'],
  problem_empty: ['The file is empty.', '文件为空。'],
  problem_tooLarge: ['The file is larger than 200 MB.', '文件大于 200 MB。'],
  problem_unreadable: [
    'The browser could not read the file. It may have been moved or changed. Choose it again.',
    '浏览器无法读取该文件。它可能已被移动或更改。请重新选择。',
  ],
  problem_notJson: [
    'It is not JSON, or only a part of a file. Send it again as an attachment.',
    '它不是 JSON，或只是文件的一部分。请作为附件重新发送。',
  ],
  problem_newer: [
    'It was saved by a newer FTL. Upgrade this FTL to open it.',
    '它由更新版本的 FTL 保存。请升级此 FTL 后再打开。',
  ],
  problem_manyTraces: [
    'It is a list of transactions. Open one transaction there and save it as JSON.',
    '它是交易列表。请在原处打开一笔交易并保存为 JSON。',
  ],
  problem_onlyRecords: [
    'It contains the records of a transaction, but not its trace. To show them, import the logs and blocks with “ftl import”.',
    '它包含交易的记录，但不包含其追踪。如需显示，请使用“ftl import”导入日志和区块。',
  ],
  problem_problem: ['It is an error message of an FTL server, not a trace.', '它是 FTL 服务器的错误消息，不是追踪。'],
  problem_summary: [
    'It is one line of a list of transactions, without the steps. Open the transaction there and save it as JSON.',
    '它是交易列表中的一行，不包含步骤。请在原处打开该交易并保存为 JSON。',
  ],
  problem_notTrace: ['It is JSON, but not an FTL trace.', '它是 JSON，但不是 FTL 的追踪。'],
  problem_damaged: ['It is a trace, but this part is missing or damaged:', '它是追踪，但以下部分缺失或损坏：'],
});
