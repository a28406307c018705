import { getOrMake } from '#base/getOrMake.ts';
import { clientIdsIn } from '#trace/clientIds/splitAtClientIds.ts';
import { MASK } from '#trace/contents/flatten.ts';
import { unescapedKey } from '#trace/keys/keyParts.ts';
import { holdingRows, meets } from '../assets/applyMapping.ts';
import { chosenKey } from '../assets/fields.ts';
import type { HoldingRule } from '../assets/mapping.ts';
import type { AccountNames } from '../names/accountNames.ts';
import { compareDecimals, parseDecimal } from '../tables/decimal.ts';
import { isKeyColumn, StateRow } from '../tables/stateRow.ts';
import type { LineageRecord, Quantity, RecordHolder } from './answers.ts';
import { NO_FIELD } from './guesses.ts';
import type { Kind } from './kindFacts.ts';
import { likelyHolder, usesUp } from './kindRoles.ts';
import type { LineageFields } from './lineageFields.ts';
import type { LineageModel } from './lineageModel.ts';
import type { LinkReader } from './linkReader.ts';
import type { KnownRecord } from './linkStore.ts';
import { TOUCHED } from './linkTraits.ts';

const MAX_FIELDS = 40;
const MAX_TEXT = 500;

export interface Holding {
  readonly rule: HoldingRule;
  /** Whether FTL guessed the mapping, and nobody has confirmed it. */
  readonly isGuessed: boolean;
}

/** What an answer needs besides the links. */
export interface LineageSources {
  readonly reader: LinkReader;
  readonly names: AccountNames;
  readonly choice: LineageFields;
  /** The rules of the chaincode's asset mappings that say who holds a record. */
  readonly holdings: readonly Holding[];
}

/** An ID of digits that a smaller ID replaces is not reduced. A field has IDs if the transactions used the records that it names. */
const reducedAmounts = (kind: Kind): string[] =>
  [...kind.counts('reduced').keys()].filter(
    (path) => !kind.fields.some((field) => field.path === path && field.isMostly(TOUCHED)),
  );

/** Gives records their present state, their holder and their quantity. */
export class RecordDescriber {
  readonly #sources: LineageSources;
  readonly #model: LineageModel;
  readonly #quantityFields = new Map<Kind, string[]>();

  constructor(sources: LineageSources, model: LineageModel) {
    this.#sources = sources;
    this.#model = model;
  }

  /** The chosen fields, and then the field that transactions reduce most often in this kind, or else in the kinds that it is made from. */
  quantityFields({ variant }: KnownRecord): string[] {
    const kind = this.#model.kinds[variant]!;
    const { quantity = [] } = this.#sources.choice;
    return getOrMake(this.#quantityFields, kind, () => {
      const kinds = [kind, ...kind.fields.filter(usesUp).map(({ named }) => named)];
      return [...pathsFor(quantity, kind), ...kinds.flatMap(reducedAmounts).slice(0, 1)];
    });
  }

  chosenQuantities({ variant }: KnownRecord): string[] {
    return pathsFor(this.#sources.choice.quantity ?? [], this.#model.kinds[variant]!);
  }

  record(record: KnownRecord): LineageRecord {
    const { reader, names } = this.#sources;
    const { key, variant, life } = record;
    const latest = reader.version(record)!;
    const last = reader.transaction(latest.place);
    const value = latest.value ?? reader.version(record, latest.place - 1)?.value;
    const row = value ? new StateRow({ key, value, ...last, creator: last.signer }) : null;
    const fields = [...(row?.fields ?? [])]
      .filter(([name, texts]) => texts.length === 1 && !name.includes('.') && !isKeyColumn(name))
      .filter(([, [text]]) => text!.length <= MAX_TEXT && text !== '[]' && text !== '{}')
      .slice(0, MAX_FIELDS)
      .map(([name, [text]]): [string, string] => [name, text!]);
    const ids = [...clientIdsIn(key, true), ...fields.flatMap(([, text]) => clientIdsIn(text, false))];
    const isStep = this.#model.isStep(variant);
    const quantity = row && this.#quantity(record, row);
    const initialAmount = quantity && latest.place > record.since ? this.#initialAmount(record, quantity) : null;
    return {
      key,
      ...(life && {
        life: {
          number: life.number,
          firstBlock: reader.transaction(record.since).block,
          isLast: life.until === null,
          isOverwritten: life.until === latest.place,
          ...(this.#isOverwriting(record) && { isOverwriting: true }),
        },
      }),
      kind: this.#model.kinds[variant]!.name,
      isStep,
      exists: latest.value !== null,
      holder: row && !isStep ? this.#holder(record, row) : null,
      quantity,
      ...(initialAmount !== null && { initialAmount }),
      fields,
      accounts: [...new Set(ids.map(({ id }) => id))].map((id) => names.account(id)),
      last,
    };
  }

  #isOverwriting({ key, life, since }: KnownRecord): boolean {
    const { reader } = this.#sources;
    const previous = life && life.number > 1 ? reader.record(key, life.number - 1) : null;
    return previous !== null && reader.version(previous)?.place === since;
  }

  #holder({ key, variant }: KnownRecord, row: StateRow): RecordHolder | null {
    const { choice, holdings, names } = this.#sources;
    const kind = this.#model.kinds[variant]!;
    const holder = (field: string, text: string | undefined, source: RecordHolder['source']) =>
      text === undefined || ['', MASK, 'null'].includes(text) ? [] : [{ account: names.account(text), field, source }];
    const chosen = pathsFor(choice.holder ?? [], kind).filter((path) => path === NO_FIELD || row.cell(path).length > 0);
    if (chosen.length > 0) {
      return chosen.flatMap((path) => holder(path, singleText(row, path), 'chosen'))[0] ?? null;
    }
    const mapped = holdings.flatMap(({ rule, isGuessed }) => {
      const own = chosenKey(rule, key);
      const source = own && { chaincode: '', key: own, value: row.entry.value };
      const rows =
        source &&
        meets(rule.where ?? {}, source) === true &&
        holdingRows({ account: rule.account, orElse: rule.orElse }, source);
      const field = [rule.account, rule.orElse ?? []]
        .flat()
        .find((name) => ![undefined, '', 'null'].includes(singleText(row, name.replace(/^value\./, ''))));
      return Array.isArray(rows) && rows.length === 1
        ? holder((field ?? 'value').replace(/^value\./, ''), rows[0]![0], isGuessed ? 'guessed' : 'mapping')
        : [];
    });
    const guess = likelyHolder(kind);
    return mapped[0] ?? (guess === null ? null : (holder(guess, singleText(row, guess), 'guessed')[0] ?? null));
  }

  /** Null unless it is known and differs. The last quantity alone would hide that more was created than went in. */
  #initialAmount(record: KnownRecord, { field, amount }: Quantity): string | null {
    const { reader } = this.#sources;
    const value = reader.isCompleteUntil(record.since) ? reader.version(record, record.since)?.value : null;
    if (!value) {
      return null;
    }
    const first = reader.transaction(record.since);
    const row = new StateRow({ key: record.key, value, ...first, creator: first.signer });
    const initial = parseDecimal(singleText(row, field) ?? '');
    return initial === null || compareDecimals(initial, amount) === 0 ? null : initial;
  }

  #quantity(record: KnownRecord, row: StateRow): LineageRecord['quantity'] {
    const chosen = this.chosenQuantities(record);
    for (const field of chosen.includes(NO_FIELD) ? chosen : this.quantityFields(record)) {
      const amount = parseDecimal(singleText(row, field) ?? '');
      if (amount !== null) {
        return { amount, field, source: 'record', isGuessed: !chosen.includes(field) };
      }
    }
    return null;
  }
}

/** A chosen name is a path, or a kind and a path. */
const pathsFor = (names: readonly string[], kind: Kind): string[] =>
  names.map((name) => (name.startsWith(`${kind.name}:`) ? name.slice(kind.name.length + 1) : name));

function singleText(row: StateRow, column: string): string | undefined {
  const [text, ...others] = row.cell(column);
  return text === undefined || others.length > 0 ? undefined : isKeyColumn(column) ? unescapedKey(text) : text;
}
