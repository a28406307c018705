import { ENCODED_START, PLAIN_START } from '#trace/clientIds/clientId.ts';
import { keptName } from '#trace/contents/places.ts';
import type { ContentValue } from '#trace/record/contents.ts';
import { hiddenParts, membersOf } from './parsedValue.ts';
import { type Alias, plainName, RANK } from './recordNames.ts';
import { count, type Statistics } from './statistics.ts';
import type { ValueChange } from './valueChange.ts';

/** Whether a text is a client ID, or the name or the organisation of a signer such as `Org1MSP/ann`. */
export const isSigner = (text: string, signer: string | null): boolean =>
  text.startsWith(PLAIN_START) ||
  text.startsWith(ENCODED_START) ||
  (signer !== null &&
    ((signer.startsWith(text) && (signer[text.length] ?? '/') === '/') ||
      (signer.endsWith(text) && signer.at(-text.length - 1) === '/')));

/** A holder can be a site of the signer's organisation, such as `Org1MSP:mill`. The ID of a lot can begin like that too. */
const isOfSigner = (text: string, signer: string | null): boolean =>
  isSigner(text, signer) || (signer?.includes('/') === true && text.startsWith(signer.slice(0, signer.indexOf('/'))));

interface CountedWrite {
  readonly value: ContentValue | null;
  readonly parsed: unknown;
  /** Null unless it replaced a known value. */
  readonly change: ValueChange | null;
  readonly signer: string | null;
  /** The names of a new key. */
  readonly aliases: readonly Alias[];
}

/** Counts what a write shows about its kind of record. */
export function countWrite({ variants, omitted }: Statistics, of: number, write: CountedWrite): void {
  const { value, change, signer, aliases } = write;
  const variant = variants[of]!;
  if (value === null) {
    variant.deleted++;
    return;
  }
  for (const hidden of hiddenParts(value)) {
    count(omitted, hidden);
  }
  const members = membersOf(write.parsed);
  for (const name of change?.changed ?? Object.keys(members)) {
    const text = members[name];
    if (typeof text === 'string' && text !== '' && isOfSigner(text, signer)) {
      count(variant.signed, keptName(name));
    }
  }
  if (change === null) {
    const name = signer === null ? null : plainName(signer.slice(signer.indexOf('/') + 1));
    variant.ofSigner += Number(aliases.some(({ text, rank }) => rank < RANK.part && text === name));
    variant.withNumbers += Number(Object.values(members).some((one) => typeof one === 'number'));
  } else {
    variant.rewritten++;
    change.reduced.forEach((path) => count(variant.reduced, path));
    change.grown.forEach((path) => count(variant.grown, path));
    change.counted.forEach((path) => count(variant.counted, path));
    change.changed.forEach((path) => count(variant.changed, path));
  }
}
