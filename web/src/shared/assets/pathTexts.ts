import { definePageTexts } from '../i18n/pageTexts.ts';

export const pathTexts = definePageTexts('transferPath', {
  oneBlock: ['block {block}', '区块 {block}'],
  signedBy: ['signed by <account/>', '由 <account/> 签名'],
  mint: ['(mint)', '（铸造）'],
  burn: ['(burn)', '（销毁）'],
  anonymous: ['anonymous', '匿名'],
  clientTime: ['counts at its block’s time; the client dated it {time}', '按所在区块的时间计入；客户端标注为 {time}'],
});
