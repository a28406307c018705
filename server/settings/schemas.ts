import { z } from 'zod';
import { EFFECTS } from '#diagnosis/basics/incident.ts';
import { Translations } from '#trace/trace.ts';
import { Iso } from '../http/schemas.ts';

const Role = z.enum(['peer', 'orderer']);
const Names = z.array(z.string());
const Message = { message: z.string(), translations: Translations };
const Part = z.string().min(1).max(300);

const FILTERS = {
  node: Part.describe('A node’s ID, or a part of it').optional(),
  name: Part.describe('A part of a setting’s name, in any case, or its environment variable').optional(),
};

export const SettingsQuery = z.strictObject({
  ...FILTERS,
  at: Iso.describe('Default: now').optional(),
  all: z.enum(['true', 'false']).describe('Also the rows that do not differ. `name` implies it').optional(),
});

export const ROW_KINDS = ['different', 'own', 'partial', 'equal'] as const;

const Cell = z.object({
  value: z.string().nullable(),
  origin: z
    .enum(['stated', 'environment', 'default', 'unset', 'unknown', 'varies'])
    .describe(
      '`stated`: the node logged it. `environment`: a variable of its container. `default`: assumed from its release. The others have no value: the node lacks the setting, its value is unknown or withheld, or the column’s nodes have different ones',
    ),
  isOdd: z.literal(true).describe('More of the twins have another value').optional(),
});
export type Cell = z.infer<typeof Cell>;

const Column = z.object({
  nodes: Names.describe(
    'Among more than six twins, those that differ only in names, addresses and files share a column',
  ),
  release: z.string().nullable().describe('Null if unknown'),
  since: z.string().describe('The latest start at which FTL saw something new about these nodes'),
  hasSettings: z.boolean().describe('False if only the release is known'),
  warnings: z
    .array(
      z.object({
        ...Message,
        details: z.array(z.object({ kind: z.enum(['security', 'defect']), fixedIn: z.string(), ...Message })),
      }),
    )
    .describe('What is known against the release, with the fixes that it lacks'),
});

export const SettingsTable = z.object({
  at: z.string(),
  groups: z.array(
    z.object({
      role: Role,
      columns: z.array(Column),
      rows: z.array(
        z.object({
          name: z.string(),
          kind: z
            .enum(ROW_KINDS)
            .describe(
              '`own`: a name, address or file in which twins differ anyway. `partial`: not known for all nodes',
            ),
          cells: z.array(Cell).describe('One for each column'),
        }),
      ),
      counts: z
        .record(z.enum(ROW_KINDS), z.int())
        .describe('The rows of each kind, including those that are not listed'),
    }),
  ),
  unknownNodes: Names.describe('No start of these nodes up to that time was collected'),
  hiddenNodes: Names.describe('Nodes of other organisations, for a limited account'),
});
export type SettingsTable = z.infer<typeof SettingsTable>;

export const SettingChangesQuery = z.strictObject({
  ...FILTERS,
  from: Iso.describe('Only changes that ended at or after this time').optional(),
  to: Iso.describe('Only changes that began before this time').optional(),
  limit: z.coerce.number().int().min(1).max(200).describe('Defaults to 50').optional(),
  cursor: z
    .string()
    .max(1000)
    .regex(/^\d{4}-\S+ /)
    .describe('`next` of the previous page')
    .optional(),
});

const ValueChange = z.object({
  name: z.string(),
  before: z.string().nullable().describe('Null if it was not set'),
  after: z.string().nullable(),
  assumed: z
    .array(z.enum(['before', 'after']))
    .describe('The values that are a release’s default, and were not logged'),
  nodes: Names,
});

export const SettingChangeList = z.object({
  items: z.array(
    z.object({
      from: z.string().describe('When the first node started with the change'),
      to: z.string().describe('When the last one did'),
      kind: z.enum(['release', 'settings']),
      ...Message,
      nodes: z.array(
        z.object({
          id: z.string(),
          at: z.string(),
          releaseBefore: z.string().nullable(),
          release: z.string().nullable(),
        }),
      ),
      edits: z.array(ValueChange),
      newDefaults: z.array(ValueChange).describe('What the release added or changed by itself'),
      incidents: z
        .array(
          z.object({
            id: z.string(),
            ...Message,
            transactions: z.record(z.enum(EFFECTS), z.int()),
            isCountPartial: z.literal(true).describe('The counts are lower bounds').optional(),
          }),
        )
        .describe('The cost: the incidents of the restarts themselves, with their titles and harmed transactions'),
    }),
  ),
  total: z.int().describe('Number of items on all pages'),
  next: z.string().nullable().describe('Pass it as `cursor` to get the next page; null on the last page'),
});
export type SettingChangeList = z.infer<typeof SettingChangeList>;
