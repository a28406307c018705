import { definePageTexts } from '../shared/i18n/pageTexts.ts';

/** The texts about keeping a question: as a saved question, or as a rule. */
export const keepingTexts = definePageTexts('keepingQuestions', {
  save: ['Save', '保存'],
  isSaved: ['Saved', '已保存'],
  saved: ['My saved questions', '我保存的问题'],
  shared: ['Saved questions of everybody on this server', '此服务器上所有人共用的已保存问题'],
  remove: ['Remove', '移除'],
  alertMe: ['Alert me', '设置告警'],
});
