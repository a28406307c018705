// Recognises amounts that a chaincode stores as text. Equal prices and weights are ordinary, so they must not count as identifiers.

/** With separators of thousands, or with a decimal comma. Leading zeros mark a serial number. */
const NUMBER = String.raw`[-+−]?(?:[1-9]\d{0,2}(?:[,.'’\s]\d{2,3}){0,5}|[1-9]\d{0,14}|0)(?:[.,]\d{1,18})?`;
const SCALE = '(?:[kKmMB]|bn|[万亿千百])?';
const SIGN = String.raw`(?:[A-Z]{0,3}\p{Sc}|Rs\.?|Rp\.?|RM(?=\s)|Fr\.|人民币)`;
/** Codes such as `BOB` and `PEN` are words too, so `BOB12` is an ID. Only these codes count without a space before the number. */
const COMMON_CODE = '(?:USD|EUR|GBP|CNY|RMB|JPY|CHF|INR|HKD|SGD|AUD|BTC|ETH|USDT|USDC)';
const CODE = `(?:${COMMON_CODE}|${Intl.supportedValuesOf('currency').join('|')})`;
const UNIT = [
  '[%‰]|°[CF]?|[℃℉]',
  '[mkK]?g|K[Gg]s?|kgs|t|MT|lbs?|oz',
  '[mck]?m[23²³]?|[mk]?l|m?L|ha|ft|pcs',
  '[kKMG]?Wh?|[kKMGT]B|ms|min|h',
  '[美欧日港]?元|円|块|[公市]?斤|[千毫]?克|吨|[千厘毫]?米|公里|[平立]方米|毫?升|亩|[个件箱袋天]',
].join('|');
/** After a space, any word in lower case is a unit: `3 sacks`. */
const WORD = String.raw`\s\p{Ll}{2,12}`;
const RATE = String.raw`(?:(?:\s?/\s?|\sper\s)\p{L}{1,12})?`;

const AMOUNT = new RegExp(
  `^(?:${[
    String.raw`[-+−]?(?:${SIGN}\s?|${COMMON_CODE}|${CODE}\s)${NUMBER}${SCALE}(?:\s?(?:${CODE}|元))?`,
    String.raw`${NUMBER}(?:${SCALE}\s?(?:${SIGN}|${CODE}|${UNIT})|${WORD}|[万亿])`,
    // A bare number must be grouped strictly, because phone numbers and IP addresses have groups of digits too.
    String.raw`[-+−]?(?:[1-9]\d{0,2}(?:,\d{3})+(?:\.\d+)?|(?:[1-9]\d{0,2}(?:[.\s]\d{3})+|[1-9]\d*|0),\d\d?)`,
  ].join('|')})${RATE}$`,
  'u',
);
const MAX_LENGTH = 40;

/** Whether a text is a number with a currency, a unit or separators, such as `$200`, `USD 580.00`, `200 kg` or `1,200.50`. */
export const isWrittenAmount = (text: string): boolean => text.length <= MAX_LENGTH && AMOUNT.test(text);
