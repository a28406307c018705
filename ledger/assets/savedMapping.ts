import { z } from 'zod';
import { LineageFields } from '../lineage/lineageFields.ts';
import type { SavedTable } from '../questions/savedTable.ts';
import { Saved } from './answers.ts';
import { MappingName, MappingRules } from './mapping.ts';

export const SavedMapping = z.object({
  name: MappingName,
  isDefault: z.boolean().describe("Whether it takes the place of FTL's guess in questions that name no mapping"),
  rules: MappingRules,
  saved: Saved,
});
export type SavedMapping = z.infer<typeof SavedMapping>;

export const SavedLineageFields = z.object({ fields: LineageFields, saved: Saved });
export type SavedLineageFields = z.infer<typeof SavedLineageFields>;

/** What people have saved about one chaincode of one channel. */
export interface SavedChoices {
  /** The latest comes last. */
  readonly mappings: readonly SavedMapping[];
  readonly lineage: SavedLineageFields | null;
  readonly tables: readonly SavedTable[];
}

export const NOTHING_SAVED: SavedChoices = { mappings: [], lineage: null, tables: [] };
