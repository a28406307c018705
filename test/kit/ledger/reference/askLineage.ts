import type { LineageHead, LineageItem } from '#ledger/lineage/answers.ts';
import type { LineageFields } from '#ledger/lineage/lineageFields.ts';
import { RecordLineage } from '#ledger/lineage/lineageOf.ts';
import type { AccountNames } from '#ledger/names/accountNames.ts';
import type { OpenLedger } from '#store/ledgerIndex/ledgerIndexes.ts';
import type { Design } from './generator/supplyDesign.ts';
import { type Direction, DIRECTIONS } from './model/descent.ts';
import { type LineageSubject, type Question, shownKey } from './model/question.ts';

export interface Relative {
  readonly key: string;
  readonly depth: number;
  readonly exists: boolean;
  readonly holder: string | null;
}

export interface Link {
  readonly from: string;
  readonly to: string;
  readonly step: string | null;
  readonly txId: string;
  /** The record whose name is the evidence, and whether the transaction read it. */
  readonly named: string;
  readonly isRead: boolean | null;
  readonly quantity: string | null;
}

interface Doubts {
  readonly omissions: readonly string[];
  /** The fields whose meaning FTL cannot tell, each with the list that may lack records for that reason. */
  readonly undecided: readonly { readonly field: string; readonly direction: Direction }[];
}

export interface LineageAnswer extends Doubts, Record<Direction, readonly Relative[]> {
  readonly links: readonly Link[];
  readonly recall: Doubts & { readonly items: readonly Relative[] };
  /** All fields that FTL does not follow because it cannot tell their meaning, wherever they lead. */
  readonly undecidedFields: readonly string[];
  /** FTL's judgement of each field, which helps to understand a failure. */
  readonly meanings: readonly string[];
}

const LIMIT = 5000;

const doubtsOf = ({ omissions, undecided }: LineageHead): Doubts => ({
  omissions: omissions.map(({ kind }) => kind),
  undecided,
});

const relativesIn = (items: readonly LineageItem[]): Relative[] =>
  items.map(({ key, depth, exists, holder }) => ({ key, depth, exists, holder: holder?.account.id ?? null }));

/** The choice of a user who knows the application: the true fields, and all other fields that FTL offers as mere references. */
function trueChoice({ shape, fields }: Design, offered: LineageHead['linkingFields']): LineageFields {
  const { links, part, id, outputs } = fields;
  const madeFrom = {
    scalar: [links],
    array: [links],
    objects: [`${links}.${part}`],
    members: [`${links}.*`],
    embedded: [`${links}.${id}`],
    children: [],
    activity: [`${links}.${part}`],
  }[shape];
  const wentInto = shape === 'children' ? [links] : shape === 'activity' ? [outputs] : [];
  const references = offered.flatMap((field) => ([...madeFrom, ...wentInto].includes(field.path) ? [] : field.id));
  return { madeFrom, wentInto, references, holder: [fields.holder], quantity: [fields.quantity] };
}

export async function askLineage(
  ledger: OpenLedger,
  names: AccountNames,
  question: Question<LineageSubject>,
): Promise<LineageAnswer> {
  const { application, key, isChosen } = question;
  const reader = await ledger.links(application.name);
  const open = (choice: LineageFields) => new RecordLineage({ reader, names, choice, holdings: [] }, shownKey(key));
  const record = open(
    isChosen ? trueChoice(application.design!, (await open({}).graph([], { limit: 1 })).linkingFields) : {},
  );
  const [lineage, recall] = [await record.graph(DIRECTIONS, { limit: LIMIT }), await record.recallList(LIMIT)];
  return {
    ...doubtsOf(lineage),
    madeFrom: relativesIn(lineage.madeFrom),
    wentInto: relativesIn(lineage.wentInto),
    links: lineage.links.map(({ from, to, step, txId, named, isRead, quantity }) => ({
      from,
      to,
      step,
      txId,
      named,
      isRead,
      quantity: quantity?.amount ?? null,
    })),
    recall: { ...doubtsOf(recall), items: relativesIn(recall.items) },
    undecidedFields: lineage.linkingFields.filter(({ meaning }) => meaning === 'undecided').map(({ id }) => id),
    meanings: lineage.linkingFields.map(({ id, meaning, reason }) => `${id} ${meaning} (${reason})`),
  };
}
