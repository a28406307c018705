import { definePageTexts } from '../../shared/i18n/pageTexts.ts';

export const stepTexts = definePageTexts('steps', {
  steps: ['Step by step', '逐步查看'],
  first: ['First step', '第一步'],
  previous: ['Previous step (left arrow)', '上一步（左方向键）'],
  next: ['Next step (right arrow)', '下一步（右方向键）'],
  play: ['Play', '播放'],
  pause: ['Pause', '暂停'],
  playHint: [
    'Space plays and pauses, the arrow keys go through the steps, Escape exits.',
    '空格键播放和暂停，方向键切换步骤，Esc 键结束。',
  ],
  showAll: ['Show all', '显示全部'],
  place: ['Step {place} of {count}', '第 {place}/{count} 步'],
  scale: [
    '1 s of playback represents {duration}. Each step is shown for {least} to {most} s.',
    '1 秒表示 {duration}。每步显示 {least} 至 {most} 秒。',
  ],
  noScale: ['The times of these steps are unknown, so they are played evenly.', '这些步骤的时间未知，因此匀速播放。'],
});
