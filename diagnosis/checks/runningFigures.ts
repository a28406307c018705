import type { Text } from '#trace/texts/text.ts';

/**
 * A value of a text that changes while its incident lasts. A `total` is the sum over the parts of the incident, like its restarts and
 * unlike its number of nodes. A `pace` may be taken from the latest part alone.
 */
type RunningFigure = 'total' | 'pace';
type RunningFigures = Readonly<Record<string, RunningFigure | undefined>>;

const BY_TEXT = new Map<string, RunningFigures>();

/** Lets the horizon pass the start of an incident with these texts. If another value changes, all evidence is read. */
export function declareFigures(figures: RunningFigures, ...writers: readonly ((values: never) => Text)[]): void {
  for (const write of writers) {
    BY_TEXT.set(write({} as never).id, figures);
  }
}

/** By the name of the value. */
export const runningFigures = (textId: string): RunningFigures => BY_TEXT.get(textId) ?? {};
