import { definePageTexts } from '../i18n/pageTexts.ts';

export const accountPageTexts = definePageTexts('accountPage', {
  noAccounts: ['Nobody has to sign in to this FTL', '此 FTL 无需登录'],
  addFirst: [
    'Once there is an account, everybody needs one. Add the first, an administrator, on the machine that runs FTL:',
    '一旦添加了账户，所有人都需要账户。请在运行 FTL 的机器上添加第一个账户（管理员）：',
  ],
  onlyAdministrators: ['Only administrators can see this page', '仅管理员可以查看此页面'],
});
