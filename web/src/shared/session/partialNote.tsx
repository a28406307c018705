import { sessionTexts } from './texts.ts';
import { useLimits } from './useSession.ts';

/** A note above totals. It tells a limited account that the totals do not cover the whole network. */
export function PartialNote() {
  const text = sessionTexts.useText();
  const limits = useLimits();
  return limits === null ? null : <p className="muted">{text('partial', { limits })}</p>;
}
