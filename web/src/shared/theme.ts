import { useSyncExternalStore } from 'react';
import type { TxState } from './api/types.ts';

const DARK = '(prefers-color-scheme: dark)';
/** Chromium omits the event of a change if `matches` is read first, so the listeners have their own object. */
const [dark, watched] = [window.matchMedia(DARK), window.matchMedia(DARK)];

/** Whether the user's system prefers dark mode, including later changes. */
export function useDark(): boolean {
  return useSyncExternalStore(
    (changed) => {
      watched.addEventListener('change', changed);
      return () => watched.removeEventListener('change', changed);
    },
    () => dark.matches,
  );
}

/** Colours that a canvas needs as values. They match the custom properties in styles.css. */
export interface Palette {
  readonly panel: string;
  readonly text: string;
  readonly muted: string;
  readonly line: string;
  readonly good: string;
  /** For warnings. */
  readonly warn: string;
  readonly bad: string;
  readonly unknown: string;
  readonly accent: string;
  readonly rejected: string;
  readonly query: string;
  readonly lost: string;
  readonly inProgress: string;
  readonly highlight: string;
  /** Grid lines of a chart. */
  readonly grid: string;
  /** Line colours of a chart, in order. Each has a contrast of 3:1 with the panel. */
  readonly lines: readonly string[];
}
export const PALETTES: Readonly<Record<'light' | 'dark', Palette>> = {
  light: {
    panel: '#ffffff',
    text: '#1c2430',
    muted: '#596474',
    line: '#aab4c2',
    good: '#187a48',
    warn: '#8a5a00',
    bad: '#c42b2b',
    unknown: '#5f6a79',
    accent: '#2257c9',
    rejected: '#7d1f3c',
    query: '#24365e',
    lost: '#8a3fc0',
    inProgress: '#0b7285',
    highlight: '#e9effb',
    grid: '#e8ecf1',
    lines: ['#2257c9', '#b4501a', '#187a60', '#8a3fc0', '#a06a00', '#b8336f'],
  },
  dark: {
    panel: '#18202b',
    text: '#e7ecf3',
    muted: '#9ca8b8',
    line: '#536071',
    good: '#4fc58d',
    warn: '#e2b04a',
    bad: '#ff7f77',
    unknown: '#9ca8b8',
    accent: '#82adff',
    rejected: '#f9c2d0',
    query: '#c9d8f7',
    lost: '#c69bf5',
    inProgress: '#5ccfe0',
    highlight: '#1c2740',
    grid: '#263140',
    lines: ['#82adff', '#f29a62', '#4fc5a2', '#c69bf5', '#e2b04a', '#f58ab8'],
  },
};

/** The colour of each state of a transaction. */
export const stateColours = (palette: Palette): Readonly<Record<TxState, string>> => ({
  valid: palette.good,
  invalid: palette.bad,
  rejected: palette.rejected,
  lost: palette.lost,
  canary: palette.query,
  reported: palette.unknown,
  query: palette.query,
  in_progress: palette.inProgress,
  unknown: palette.unknown,
});
