import { z } from 'zod';
import { getOrMake } from '#base/getOrMake.ts';
import { NOTHING_SAVED, type SavedChoices, SavedLineageFields, SavedMapping } from '#ledger/assets/savedMapping.ts';
import { TableDefinition } from '#ledger/questions/savedTable.ts';
import { selectorId } from '#ledger/tables/selector.ts';
import { EVERYTHING } from '#trace/rules/rule.ts';
import type { Visibility } from '#trace/visibility.ts';
import type { JournalEntry } from './journal.ts';
import { JournalEntries, type JournalReader } from './journalEntries.ts';

// Reads what users have saved about a chaincode, called choices: its asset mappings, the fields that lineage follows, and its tables. Each
// change is an entry of the journal, and the current choices result from applying these entries in order.

/** The kind of the journal entries that change the choices of a chaincode. */
export const CHOICES_CHANGED = 'choices.changed';

const Names = z.array(z.string()).nullable();

/**
 * The content of a `CHOICES_CHANGED` entry. A single entry can remove one mapping and add another, so that replacing a mapping is atomic.
 */
const ChoiceChange = z.object({
  channel: z.string(),
  chaincode: z.string(),
  /** The visibility of its author. */
  scope: z.object({ organizations: Names, channels: Names }),
  removes: z.string().optional(),
  mapping: SavedMapping.omit({ saved: true }).optional(),
  /** Null removes the choice. */
  lineage: SavedLineageFields.shape.fields.nullable().optional(),
  removesTables: z.array(TableDefinition.pick({ of: true, name: true })).optional(),
  tables: z.array(TableDefinition).optional(),
});
export type ChoiceChange = Omit<z.infer<typeof ChoiceChange>, 'scope'>;

/** Gives what was saved about each chaincode of one channel. */
export type ChannelChoices = (chaincode: string) => SavedChoices;

/** The choices that result from the first `count` entries of a journal. */
interface Folded {
  readonly journal: JournalEntries;
  entries: readonly JournalEntry[];
  count: number;
  /** By `labelOf`. It is replaced instead of changed, so that a running question keeps its mappings. */
  choices: ReadonlyMap<string, SavedChoices>;
}

const FOLDED = new WeakMap<JournalReader, Folded>();

const labelOf = ({ organizations, channels }: Visibility, channel: string, chaincode: string): string =>
  JSON.stringify([organizations?.toSorted(), channels?.toSorted(), channel, chaincode]);

/** Returns the choices that accounts with exactly this visibility have saved. @param store the whole store */
export async function choicesSavedBy(
  store: JournalReader,
  scope: Visibility,
  channel: string,
): Promise<ChannelChoices> {
  const folded = getOrMake(
    FOLDED,
    store,
    (): Folded => ({ journal: new JournalEntries(store), entries: [], count: 0, choices: new Map() }),
  );
  const entries = await folded.journal.read();
  if (entries !== folded.entries || entries.length !== folded.count) {
    Object.assign(folded, { entries, count: entries.length, choices: fold(entries) });
  }
  const { choices } = folded;
  return (chaincode) => choices.get(labelOf(scope, channel, chaincode)) ?? NOTHING_SAVED;
}

/**
 * Returns the choices that apply to accounts with this visibility. A limited account's choices apply only to accounts with the same limits.
 * The choices of unlimited accounts also apply to accounts that see the whole channel. Other accounts do not get them, because a mapping's
 * names and rules can repeat the contents of any transaction.
 */
export async function choicesFor(store: JournalReader, viewer: Visibility, channel: string): Promise<ChannelChoices> {
  const own = await choicesSavedBy(store, viewer, channel);
  if (viewer.organizations !== null || viewer.channels?.includes(channel) !== true) {
    return own;
  }
  const shared = await choicesSavedBy(store, EVERYTHING, channel);
  return (chaincode) => {
    const [{ mappings, lineage, tables }, others] = [own(chaincode), shared(chaincode)];
    const kept = others.mappings.filter(({ name }) => !mappings.some((one) => one.name === name));
    return {
      mappings: [...kept, ...mappings],
      lineage: lineage ?? others.lineage,
      tables: withTables(others.tables, tables),
    };
  };
}

/** A table takes the place of one with the same name or the same rows. */
function withTables<Table extends TableDefinition>(earlier: readonly Table[], added: readonly Table[]): Table[] {
  const replaces = (a: Table, b: Table) =>
    a.of === b.of && (a.name === b.name || selectorId(a.select) === selectorId(b.select));
  return [...earlier.filter((one) => !added.some((other) => replaces(other, one))), ...added];
}

function fold(entries: readonly JournalEntry[]): Map<string, SavedChoices> {
  const all = new Map<string, SavedChoices>();
  for (const { kind, content, at, by, verified } of entries) {
    const change = kind === CHOICES_CHANGED ? ChoiceChange.safeParse(content).data : undefined;
    if (change !== undefined) {
      const {
        scope,
        channel,
        chaincode,
        removes,
        mapping,
        lineage: fields,
        removesTables = [],
        tables: added = [],
      } = change;
      const [label, saved] = [labelOf(scope, channel, chaincode), { at, by, verified }];
      const { mappings, lineage, tables } = all.get(label) ?? NOTHING_SAVED;
      const kept = mappings.filter(({ name }) => name !== removes && name !== mapping?.name);
      all.set(label, {
        mappings: mapping === undefined ? kept : [...kept, { ...mapping, saved }],
        lineage: fields === undefined ? lineage : fields && { fields, saved },
        tables: withTables(
          tables.filter(({ of, name }) => !removesTables.some((one) => one.of === of && one.name === name)),
          added.map((one) => Object.assign({ saved }, one)),
        ),
      });
    }
  }
  return all;
}
