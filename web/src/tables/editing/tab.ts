import type { ReactNode } from 'react';
import type { OfferedColumn } from '../tableQueries.ts';
import type { Change, EditedTable } from './changes.ts';
import type { Refusal } from './useTableChange.ts';

export interface TabInput {
  readonly table: EditedTable;
  /** Its fields, its arguments and the parts of its key. */
  readonly columns: readonly OfferedColumn[];
  readonly refusal: Refusal | undefined;
}

/** One action of the dialog. Each is a hook, so that what was typed stays while another tab is shown. */
export interface Tab {
  readonly fields: ReactNode;
  /** Null until the fields are complete. */
  readonly change: Change | null;
  /** Whether the fields show the refusal. */
  readonly showsRefusal: boolean;
}

export const messageAt = (refusal: Refusal | undefined, at: Refusal['at']): string | undefined =>
  JSON.stringify(refusal?.at) === JSON.stringify(at) ? refusal?.message : undefined;
