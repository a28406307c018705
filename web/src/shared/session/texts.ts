import { definePageTexts } from '../i18n/pageTexts.ts';

export const sessionTexts = definePageTexts('session', {
  reader: ['Reader', '只读用户'],
  operator: ['Operator', '运维人员'],
  administrator: ['Administrator', '管理员'],
  seesAll: ['everything', '全部内容'],
  listed: ['{first}, {rest}', '{first}、{rest}'],
  channel: ['channel {names}', '通道 {names}'],
  networks: ['network {names}', '网络 {names}'],
  unnamedNetwork: ['unnamed', '未命名'],
  nothing: ['nothing', '无'],
  signedInAs: ['Signed in as', '已登录：'],
  sees: ['Sees {limits}', '可查看 {limits}'],
  partial: ['All figures cover only what you may see: {limits}.', '所有数字仅涵盖您可查看的内容：{limits}。'],
  ownAccount: ['My account', '我的账户'],
  accounts: ['Accounts', '账户'],
  auditTrail: ['Audit trail', '审计日志'],
  accountPages: ['Accounts', '账户'],
  signOut: ['Sign out', '退出登录'],
  signOutFailed: ['Signing out failed: {reason}', '退出登录失败：{reason}'],
  openToOthers: [
    '<b>Anyone who can reach this address can read all of FTL’s data.</b> To require sign-in, add an account on the machine that runs FTL: <code>{command}</code>',
    '<b>能访问此地址的任何人都可以读取 FTL 的全部数据。</b>如需要求登录，请在运行 FTL 的机器上添加账户：<code>{command}</code>',
  ],
});
