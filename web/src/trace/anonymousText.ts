import type { Trace } from '../shared/api/types.ts';
import { userText } from '../shared/model/userText.ts';
import { traceTexts } from './texts.ts';

/** Describes a creator with an anonymous credential; null for any other. */
export function anonymousText({ anonymousCreator: creator }: Trace): string | null {
  return creator === undefined
    ? null
    : traceTexts.text('anonymousMember', {
        organisation: userText(creator.msp),
        role: userText(creator.role),
        unit: userText(creator.unit || '–'),
      });
}
