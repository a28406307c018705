import { defineTexts } from '#trace/texts/templates.ts';
import type { Standstill } from '../basics/standstill.ts';
import { durationValue } from '../signals/time.ts';
import type { Text } from '#trace/texts/text.ts';

const TEXTS = defineTexts('incident.consequence', {
  noLeader: [
    'The channel {channel} has no leader, so nothing can be ordered.',
    '通道 {channel} 没有领导者，因此无法排序。',
  ],
  hadNoLeader: ['The channel {channel} had no leader for {time}.', '通道 {channel} 曾有 {time} 没有领导者。'],
  never: ['The channel has never had a leader, so nothing can be ordered.', '该通道从未有过领导者，因此无法排序。'],
  none: ['No orderer of {channel} could order at that time.', '当时通道 {channel} 没有任何排序节点能够排序。'],
  only: [
    'It is the only orderer of {channel}, so nothing can be ordered without it.',
    '它是通道 {channel} 唯一的排序节点，没有它就无法排序。',
  ],
});
const STALL = defineTexts('incident.stall', {
  unseen: ['FTL saw no new block of {channel} for {time}.', 'FTL 曾有 {time} 未看到通道 {channel} 的新区块。'],
  stood: ['The channel {channel} ordered no transactions for {time}.', '通道 {channel} 曾有 {time} 未对任何交易排序。'],
});

const BY_STATE = {
  never_led: TEXTS.never,
  leaderless: TEXTS.noLeader,
  alone: TEXTS.only,
  all_away: TEXTS.none,
  was_leaderless: TEXTS.hadNoLeader,
  ordered_nothing: STALL.stood,
  saw_no_block: STALL.unseen,
};

export function standstillText(standstill: Standstill): Text {
  const { channel, state } = standstill;
  return 'ms' in standstill
    ? BY_STATE[state]({ channel, time: durationValue(standstill.ms) })
    : BY_STATE[standstill.state]({ channel });
}
