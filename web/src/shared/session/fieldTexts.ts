import { definePageTexts } from '../i18n/pageTexts.ts';

export const fieldTexts = definePageTexts('accountFields', {
  name: ['Name', '用户名'],
  nameRule: ['Letters, digits and . _ @ + -', '字母、数字以及 . _ @ + -'],
  password: ['Password', '密码'],
  newPassword: ['New password', '新密码'],
  show: ['Show', '显示'],
  passwordRule: [
    'At least 12 characters, and not easy to guess. Several unrelated words are good.',
    '至少 12 个字符，且不易猜到。建议使用几个互不相关的词。',
  ],
  badName: [
    'This name cannot be used. Use up to 64 letters, digits and . _ @ + -',
    '此用户名不可用。请使用最多 64 个字母、数字以及 . _ @ + -',
  ],
  badPassword: ['This password cannot be used: it is too short, or easy to guess.', '此密码不可用：过短，或容易猜到。'],
  tooManyAttempts: ['Too many failed attempts.', '失败次数过多。'],
  wait: ['You can try again in {count} seconds.', '{count} 秒后可以重试。', 'You can try again in {count} second.'],
  again: ['You can try again.', '现在可以重试。'],
});
