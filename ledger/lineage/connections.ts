import { getOrMake } from '#base/getOrMake.ts';
import { giveWayIfDue } from '#base/priority.ts';
import type { ConnectedGroup, Direction } from './answers.ts';
import { type Descent, otherEnd } from './descent.ts';
import type { Kind } from './kindFacts.ts';
import { isAccount, isParty } from './kindRoles.ts';
import type { LineageFields } from './lineageFields.ts';
import type { JudgedField, LineageModel } from './lineageModel.ts';
import type { Side } from './linkReader.ts';
import type { KnownRecord } from './linkStore.ts';
import { isUnnamed, SAME_KEY, SAME_TRANSACTION } from './unnamedLinks.ts';

/** Many rows lead to records that are known already. A group may read this many rows for each record that it knows or may still find. */
const ROWS_PER_RECORD = 10;
/** Several links of one record can lead to the same other record. */
const SPARE_ROWS = 1000;
/** After the limit of the whole walk, each group of the current step still shows this many records. */
const SAMPLE = 20;
const SIDES = ['by', 'named'] as const;

/** How two records are connected. All records that one step reaches in the same way are a group. */
export type Connection = Pick<ConnectedGroup, 'id' | 'relation' | 'field' | 'kind' | 'isHub' | 'follow'>;

export interface Connected {
  readonly record: KnownRecord;
  /** The record of an earlier step that it is connected with, and the transaction that connects them. */
  readonly via: KnownRecord;
  readonly place: number;
}

export interface Group extends Connection, Pick<ConnectedGroup, 'step' | 'settled'> {
  readonly members: Connected[];
  isCut: boolean;
}

export interface ConnectionLimits {
  /** The most records of one group, and of all groups. */
  readonly group: number;
  readonly all: number;
}

/** The links of one field and side, for each of some records. */
interface Lead {
  readonly connection: Connection;
  readonly side: Side;
  /** If several fields reach a record, the lowest number gets it. */
  readonly weakness: number;
  readonly sources: (readonly [field: number, records: readonly KnownRecord[]])[];
}

const isDescent = ({ meaning }: JudgedField): boolean => meaning === 'madeFrom' || meaning === 'wentInto';

/** Records that many others share, such as owners, wallets and counters. */
const isShared = (kind: Kind): boolean =>
  isParty(kind) || isAccount(kind) || (kind.total('count') === 1 && kind.total('rewritten') > 2);

const UNNAMED_RELATIONS: Readonly<Record<string, Record<Side, Connection['relation']>>> = {
  [SAME_TRANSACTION]: { by: 'used', named: 'written' },
  [SAME_KEY]: { by: 'earlier', named: 'later' },
};

const relationOf = (path: string, side: Side): Connection['relation'] =>
  isUnnamed(path) ? UNNAMED_RELATIONS[path]![side] : side === 'by' ? 'named' : 'naming';

const groupId = ({ id, field }: JudgedField, side: Side): string => `${id}/${relationOf(field.path, side)}`;

/** The IDs of a choice that no recall in the chaincode can have as a group, such as a misspelt one. */
export function unknownGroups({ fields }: LineageModel, { recalled = [], notRecalled = [] }: LineageFields): string[] {
  const known = new Set(fields.values().flatMap((field) => SIDES.map((side) => groupId(field, side))));
  return [...new Set([...recalled, ...notRecalled]).difference(known)];
}

function leadOf(judged: JudgedField, side: Side): Lead {
  const { id, field, reason, possible } = judged;
  const { own, named, path } = field;
  const meaning: Direction = side === 'by' ? 'wentInto' : 'madeFrom';
  const follow = possible.includes(meaning) ? meaning : null;
  const isHub = !isDescent(judged) && (reason === 'shared' || isShared(named) || isShared(own));
  return {
    connection: {
      id: groupId(judged, side),
      relation: relationOf(path, side),
      field: id,
      kind: (side === 'by' ? named : own).name,
      isHub,
      follow,
    },
    side,
    weakness: [follow !== null, isDescent(judged), path !== SAME_TRANSACTION, true].indexOf(true),
    sources: [],
  };
}

/**
 * Finds everything that is connected with the records of a recall, one step at a time. It follows every name in both directions and at any
 * time, whatever its field means, and also the links without names. A judgement only decides the order of the
 * groups, so a wrong judgement cannot hide a record. Each record is in the first group that reaches it, unless that group is excluded.
 */
export class Connections {
  /** Whether a limit has left records out. */
  isCut = false;
  /** Whether records lie beyond the last step that was asked for. */
  hasMoreSteps = false;
  readonly #descent: Descent;
  readonly #limits: ConnectionLimits;
  readonly #recalled: ReadonlySet<string>;
  readonly #notRecalled: ReadonlySet<string>;
  readonly #recall: KnownRecord[];
  readonly #seen: Set<number>;
  #found = 0;
  /** The most records that a group takes. */
  #room: number;

  /** @param recall the recalled record and its descendants */
  constructor(descent: Descent, recall: readonly KnownRecord[], choice: LineageFields, limits: ConnectionLimits) {
    this.#descent = descent;
    this.#limits = limits;
    this.#room = limits.group;
    this.#recalled = new Set(choice.recalled);
    this.#notRecalled = new Set(choice.notRecalled);
    this.#recall = [...recall];
    this.#seen = new Set(recall.map(({ id }) => id));
  }

  /** The groups that a user has added to the recall, as step 0, and then those of each step. No step is empty. */
  async *steps(last: number): AsyncGenerator<Group[]> {
    const added = await this.#added();
    if (added.length > 0) {
      yield added;
    }
    // Hubs lead to most of the ledger, so the walk goes on from them, and from excluded groups, only when nothing else is left.
    let [frontier, postponed] = [this.#recall, [] as KnownRecord[]];
    for (let step = 1; frontier.length > 0 || postponed.length > 0; ) {
      if (step > 1 && step <= last && this.#found >= this.#limits.all) {
        this.isCut = true;
        return;
      }
      if (frontier.length === 0) {
        [frontier, postponed] = [postponed, []];
      }
      const wasCut = this.isCut;
      const groups = await this.#step(frontier, step, () => true);
      if (step > last && groups.length > 0) {
        [this.hasMoreSteps, this.isCut] = [true, wasCut];
        return;
      }
      if (step === last && groups.length > 0) {
        // From here on, it only looks whether there is more.
        this.#room = 1;
      }
      frontier = recordsOf(groups.filter((group) => rankOf(group) === 0));
      postponed = postponed.concat(recordsOf(groups.filter((group) => rankOf(group) > 0)));
      if (groups.length > 0) {
        step++;
        yield groups;
      }
    }
  }

  /** What a user's choice adds can lead to more of the same, as in a chain of lots. */
  async #added(): Promise<Group[]> {
    const all = new Map<string, Group>();
    for (let frontier = this.#recalled.size > 0 ? [...this.#recall] : []; frontier.length > 0; ) {
      const groups = await this.#step(frontier, 0, (id) => this.#recalled.has(id));
      for (const group of groups) {
        const joined = getOrMake(all, group.id, () => ({ ...group, members: [] }));
        group.members.forEach((member) => joined.members.push(member));
        joined.isCut ||= group.isCut;
      }
      frontier = recordsOf(groups);
      frontier.forEach((record) => this.#recall.push(record));
      if (frontier.length > 0 && this.#found >= this.#limits.all) {
        this.isCut = true;
        groups.forEach(({ id }) => (all.get(id)!.isCut = true));
        break;
      }
    }
    return [...all.values()];
  }

  async #step(frontier: readonly KnownRecord[], step: number, isWanted: (id: string) => boolean): Promise<Group[]> {
    const groupOf = (connection: Connection): Group => ({
      ...connection,
      step,
      settled: step === 0 ? 'recalled' : step === 1 && this.#notRecalled.has(connection.id) ? 'notRecalled' : null,
      members: [],
      isCut: false,
    });
    const all = this.#leadsFrom(frontier)
      .filter(({ connection }) => isWanted(connection.id))
      .map((lead) => ({ lead, group: groupOf(lead.connection) }));
    // The order in which groups take records does not depend on a choice, so a settled group keeps the records that the user saw.
    all.sort((a, b) => Number(a.group.isHub) - Number(b.group.isHub) || a.lead.weakness - b.lead.weakness);
    // Transactions only connect what no name does.
    for (const some of [
      all.filter(({ group }) => !isByTransaction(group)),
      all.filter(({ group }) => isByTransaction(group)),
    ]) {
      for (const { lead, group } of some) {
        await this.#fill(group, lead);
        this.isCut ||= group.isCut;
        // Excluding a group says nothing about another field that connects the same records, so they can come again there.
        if (group.settled === 'notRecalled') {
          group.members.forEach(({ record }) => this.#seen.delete(record.id));
        }
      }
      recordsOf(some.map(({ group }) => group)).forEach(({ id }) => this.#seen.add(id));
    }
    return all
      .map(({ group }) => group)
      .filter(({ members }) => members.length > 0)
      .toSorted((a, b) => rankOf(a) - rankOf(b));
  }

  #leadsFrom(records: readonly KnownRecord[]): Lead[] {
    const leads = new Map<string, Lead>();
    for (const [variant, own] of Map.groupBy(records, (record) => record.variant)) {
      for (const side of SIDES) {
        for (const number of this.#descent.fieldsOf({ variant }, side)) {
          const field = this.#descent.model.fields.get(number)!;
          getOrMake(leads, side + field.id, () => leadOf(field, side)).sources.push([number, own]);
        }
      }
    }
    return [...leads.values()];
  }

  /** Each group has limits of its own, so that a large group cannot crowd out another. */
  async #fill(group: Group, { side, sources }: Lead): Promise<void> {
    const { group: most, all } = this.#limits;
    const room = Math.min(this.#room, Math.max(SAMPLE, all - this.#found));
    let left = ROWS_PER_RECORD * (most + this.#seen.size);
    for (const [field, records] of sources) {
      for (const via of records) {
        await giveWayIfDue();
        const limit = Math.min(left, room + this.#seen.size + SPARE_ROWS);
        const links = await this.#descent.reader.links(via, side, field, { limit });
        for (const link of links) {
          const record = otherEnd(link, side);
          if (!this.#seen.has(record.id)) {
            if (group.members.length === room) {
              group.isCut = true;
              return;
            }
            this.#seen.add(record.id);
            this.#found++;
            group.members.push({ record, via, place: link.place });
          }
        }
        group.isCut ||= links.length === limit;
        left -= links.length;
        if (left === 0) {
          return;
        }
      }
    }
  }
}

const isByTransaction = ({ relation }: Group): boolean => relation === 'used' || relation === 'written';

export const rankOf = ({ settled, isHub }: Group): number => (settled === 'notRecalled' ? 2 : Number(isHub));

const recordsOf = (groups: readonly Group[]): KnownRecord[] =>
  groups.flatMap(({ members }) => members.map(({ record }) => record));
