import { useSearchParams } from 'react-router';
import { isoOf } from '../shared/model/time.ts';
import { useNow } from '../shared/parts/useNow.ts';
import { chosenWindow } from '../shared/range/pageRange.ts';
import { readChoice } from '../shared/range/rangeAddress.ts';

/** The page's time range, which is open at both ends unless one was chosen. */
export function useChosenRange(): { readonly from?: string; readonly to?: string } {
  const [params] = useSearchParams();
  const choice = readChoice(params);
  const window = chosenWindow(choice, useNow(60_000));
  return {
    ...(window !== null && { from: isoOf(window.from) }),
    ...(choice.own !== null && { to: isoOf(choice.own.to) }),
  };
}
