import { definePageTexts } from '../i18n/pageTexts.ts';

export const networksTexts = definePageTexts('networksShared', {
  unnamed: ['Unnamed network', '未命名网络'],
  change: ['Network: {name}. Change', '网络：{name}。切换'],
  all: ['All networks', '所有网络'],
  compare: ['Compare all networks', '对比所有网络'],
  networkIs: ['Network: {name}', '网络：{name}'],
  failed: ['failed', '故障'],
  choose: ['Choose a network:', '请选择网络：'],
  elsewhere: ['Found in other networks:', '其他网络中有：'],
  organisation: ['organisation {name}', '组织 {name}'],
  inChannel: ['in channel {channel}', '通道 {channel}'],
});
