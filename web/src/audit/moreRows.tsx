import { useState } from 'react';
import { LinkButton } from '../shared/parts/linkButton.tsx';
import { auditTexts } from './texts.ts';

/** Longer lists are shown on request, because they take long to draw. */
const MAX_ROWS = 100;

export function useShownRows<T>(rows: readonly T[]) {
  const [all, setAll] = useState(false);
  return {
    shown: all ? rows : rows.slice(0, MAX_ROWS),
    isPart: !all && rows.length > MAX_ROWS,
    showAll: () => setAll(true),
  };
}

export function MoreRows({ count, onShowAll }: { readonly count: number; readonly onShowAll: () => void }) {
  const text = auditTexts.useText();
  return (
    <p className="pad">
      <LinkButton onClick={onShowAll}>{text('showAll', { count })}</LinkButton>
    </p>
  );
}
