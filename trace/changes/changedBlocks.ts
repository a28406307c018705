import { isText, valuesIn } from '../texts/mapValues.ts';
import type { Text } from '../texts/text.ts';

/** The blocks of the changes that a text describes with the sentences of networkChanges.ts. */
export const changedBlocks = (text: Text): number[] =>
  [text, ...valuesIn(text)].flatMap((one) =>
    isText(one) && one.id.startsWith('networkChanges.by') ? Number(one.values['block']) : [],
  );
