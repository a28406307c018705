import { definePageTexts } from '../shared/i18n/pageTexts.ts';

export const signInTexts = definePageTexts('signIn', {
  pageTitle: ['Sign in · FTL', '登录 · FTL'],
  title: ['Sign in', '登录'],
  signIn: ['Sign in', '登录'],
  signedOut: [
    'You are signed out. Once you sign in, this page opens again.',
    '您已退出登录。重新登录后，将再次打开此页面。',
  ],
  signInWith: ['Sign in with {title}', '使用 {title} 登录'],
  openid: ['OpenID Connect', 'OpenID Connect'],
  certificate: ['a certificate', '证书'],
  or: ['or', '或'],
  firstTitle: ['Create the first account', '创建第一个账户'],
  firstHint: ['This administrator account can add other accounts.', '该账户是管理员，可以为其他人添加账户。'],
  create: ['Create account', '创建账户'],
  firstMissing: ['FTL has no account yet', 'FTL 还没有账户'],
  firstCommand: [
    'The store requires sign-in. The administrator of this server can create an account with <code/>. Then reload this page.',
    '该存储要求登录。此服务器的管理员可以使用 <code/> 创建账户。之后请重新加载此页面。',
  ],
  firstLink: [
    'Open the link that FTL printed when it started. It ends with <code/>',
    '请打开 FTL 启动时输出的链接。该链接以 <code/> 结尾',
  ],
  help: ['No account, or forgot your password? Ask your FTL administrator.', '没有账户或忘记密码？请联系 FTL 管理员。'],
  notNeeded: ['You do not need to sign in', '您无需登录'],
  signedInAs: ['You are signed in as {name}', '您已登录为 {name}'],
  open: ['Open FTL', '打开 FTL'],
});
