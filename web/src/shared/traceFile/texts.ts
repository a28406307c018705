import { definePageTexts } from '../i18n/pageTexts.ts';

export const traceFileTexts = definePageTexts('traceFile', {
  open: ['open a trace file', '打开追踪文件'],
  openHint: [
    'Shows a trace that somebody saved as JSON. You can also drop the file on this page.',
    '显示他人保存为 JSON 的追踪。也可以将文件拖放到此页面。',
  ],
  drop: ['Drop the file to open its trace', '松开鼠标以打开文件中的追踪'],
});
