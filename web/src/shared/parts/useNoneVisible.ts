import { useLimits } from '../session/useSession.ts';
import { partsTexts } from './texts.ts';

/** The text for something that a limited account does not see. Null if the account sees everything, so that absence is certain. */
export function useNoneVisible(): string | null {
  const text = partsTexts.useText();
  return useLimits() === null ? null : text('noneVisible');
}
