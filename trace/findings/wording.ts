import { excerptOf } from '#base/excerpt.ts';
import { joined, LIST_COMMA } from '../texts/phrases.ts';
import { defineTexts } from '../texts/templates.ts';
import type { Text, TextValue } from '../texts/text.ts';
import { clientIdsIn } from '../clientIds/splitAtClientIds.ts';

const TEXTS = defineTexts('wording', {
  andOthers: ['{names} and {others} others', '{names} 和另外 {others} 个'],
  reason: [': “{reason}”', '：“{reason}”'],
  invalidCreator: [
    'The transaction names {creator} as its creator, but the signature or the certificate is invalid.',
    '交易声明其创建者为 {creator}，但签名或证书无效。',
  ],
});

/**
 * A participant's display name: its host name if that is qualified (`peer0.org1.example.com`), otherwise its ID
 * (`Org1MSP/peer0`), because organisations may use the same short names.
 */
export function nameOf(id: string): string {
  const name = id.slice(id.indexOf('/') + 1);
  return name.includes('.') ? name : id;
}

/** `a`, `a and b`, `a, b and c`, `a, b and 7 others`. */
export function listOf(ids: readonly string[], most = 5): TextValue {
  return enumerate(
    ids.map((node) => ({ node })),
    most,
  );
}

/** Like `listOf`, for values that are not IDs. */
export function enumerate(names: readonly TextValue[], most = 5): TextValue {
  if (names.length > most) {
    return TEXTS.andOthers({
      names: joined(names.slice(0, most - 1), LIST_COMMA),
      others: names.length - most + 1,
    });
  }
  return { list: names };
}

/** Time of day with milliseconds, UTC: `00:20:43.511`. */
export const timeOf = (iso: string) => iso.slice(11, 23);

/** A reason from a log, on one line and shortened. */
export function quote(text: string, most = 300): string {
  // A payer's and a payee's client ID do not count, because readers see short names, and a cut ID has no name.
  const [first, second] = clientIdsIn(text);
  return excerptOf(text.replace(/\s+/g, ' ').trim(), most + (first?.id.length ?? 0) + (second?.id.length ?? 0));
}

/** @param by identity ID of the node that wrote the text */
export const quoted = (text: string, by?: string | null): TextValue =>
  by === undefined || by === null ? { quote: text } : { quote: text, by };

/** A log's reason as the end of a sentence, after a colon; empty without a reason. */
export const reasonGiven = (text: string | undefined, by?: string | null): TextValue =>
  text === undefined || text === '' ? '' : TEXTS.reason({ reason: quoted(text, by) });

/** Without duplicates, in the original order. */
export const distinct = <T>(values: readonly T[]): T[] => [...new Set(values)];

/** Returns a sentence if the creator named in the transaction did not sign it. */
export function invalidCreatorOf({ claimedCreator }: { readonly claimedCreator?: string | null }): Text[] {
  if (claimedCreator === undefined || claimedCreator === null) {
    return [];
  }
  return [TEXTS.invalidCreator({ creator: { client: claimedCreator } })];
}
