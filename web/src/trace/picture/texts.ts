import { definePageTexts } from '../../shared/i18n/pageTexts.ts';

export const pictureTexts = definePageTexts('picture', {
  transaction: ['Transaction {id}', '交易 {id}'],
  save: ['Save as', '保存为'],
  saveJson: [
    'Save the trace and its records as JSON. You can open the file in FTL later.',
    '将追踪及其记录保存为 JSON。FTL 可以重新打开该文件。',
  ],
  saveImage: [
    'Save the whole graph as {format}, with the same organisations folded',
    '将整个图保存为 {format}，组织的折叠状态与页面相同',
  ],
  failed: ['The browser could not create the image.', '浏览器无法生成图片。'],
});
