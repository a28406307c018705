import type { Trace } from '../shared/api/types.ts';

/** All views of a trace share the selected step. */
export interface ViewProps {
  readonly trace: Trace;
  readonly selected: number | null;
  readonly onSelect: (seq: number | null) => void;
}

export interface SteppedViewProps extends ViewProps {
  /** In step-by-step mode, the last step that has happened; otherwise null. */
  readonly until: number | null;
}
