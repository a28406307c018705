import { definePageTexts } from '../i18n/pageTexts.ts';

export const accountPageTexts = definePageTexts('accountPage', {
  noAccounts: ['This FTL does not require sign-in', '此 FTL 无需登录'],
  addFirst: [
    'Once an account exists, everyone must sign in. Add the first account, an administrator, on the machine that runs FTL:',
    '一旦添加了账户，所有人都需要账户。请在运行 FTL 的机器上添加第一个账户（管理员）：',
  ],
  onlyAdministrators: ['Only administrators can see this page', '仅管理员可以查看此页面'],
});
