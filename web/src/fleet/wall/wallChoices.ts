const USUAL_SECONDS = 20;
const MIN_INTERVAL_SECONDS = 5;
const USUAL_MINUTES = 15;

export interface WallChoices {
  /** Milliseconds for each network; null to stay with one. */
  readonly everyMs: number | null;
  /** Milliseconds after which the newest record counts as outdated. */
  readonly oldMs: number;
}

/** From the page's URL: `?wall=1&every=20&old=15`, in seconds and minutes. */
export function readWallChoices(params: { get(name: string): string | null }): WallChoices {
  const number = (name: string, usual: number) => {
    const text = params.get(name) ?? '';
    return /^\d{1,5}$/.test(text) ? Number(text) : usual;
  };
  const every = number('every', USUAL_SECONDS);
  return {
    everyMs: every === 0 ? null : Math.max(MIN_INTERVAL_SECONDS, every) * 1000,
    oldMs: Math.max(1, number('old', USUAL_MINUTES)) * 60_000,
  };
}
