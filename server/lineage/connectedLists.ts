import type { ConnectedGroup, ConnectedRecord } from '#ledger/lineage/answers.ts';
import {
  CONNECTED_EXPORT,
  CONNECTED_PAGE,
  type ListQuestion,
  type OpenGroups,
  type RecordLineage,
} from '#ledger/lineage/lineageOf.ts';
import { CONNECTED_CUT, connectionText } from '#ledger/lineage/lineageText.ts';
import { formatDecimal } from '#ledger/tables/decimal.ts';
import { keyLabel } from '#trace/keys/keyParts.ts';

const EXAMPLES = 6;

export type ConnectedRow = ConnectedRecord & Pick<ConnectedGroup, 'step' | 'settled'> & { readonly group: string };

/** The connected records of an exported recall list. `notes` names those that have no row, so that no export hides them. */
export interface ConnectedList {
  readonly hasRows: boolean;
  readonly rows: AsyncIterable<ConnectedRow>;
  readonly notes: readonly string[];
}

/** Scripts take each row for a recalled record, so only a user's choice or `steps` adds rows. */
export async function connectedList(lineage: RecordLineage, { steps, limit }: ListQuestion): Promise<ConnectedList> {
  const isCounted = steps === undefined && !lineage.choice.recalled?.length;
  const limits = isCounted ? { ...CONNECTED_PAGE, recall: CONNECTED_EXPORT.recall } : CONNECTED_EXPORT;
  const { groups, hasMoreSteps, isCut } = await lineage.connected({ ...limits, steps: steps ?? 1 });
  const listed = groups.filter(({ settled }) => steps !== undefined || settled === 'recalled');
  async function* rows() {
    for (const { id, step, settled, records } of listed) {
      for await (const record of records(limit)) {
        yield { group: id, step, settled, ...record };
      }
    }
  }
  const unlisted = groups.filter((group) => !listed.includes(group) || group.count > (limit ?? Infinity));
  return {
    hasRows: listed.length > 0,
    rows: rows(),
    notes: [
      ...(await Array.fromAsync(unlisted, groupNote)),
      ...(hasMoreSteps ? ['Further records are connected through more steps.'] : []),
      ...(isCut ? [`May be incomplete: ${CONNECTED_CUT.en}`] : []),
    ],
  };
}

const SETTLED = { recalled: 'Added to the recall', notRecalled: 'Excluded from the recall', open: 'Also connected' };

/** Such as `Also connected: 6 records named in the field shipment:packs`. */
export function groupLine(group: Omit<ConnectedGroup, 'records'>): string {
  const { settled, count, isCut, isHub } = group;
  const records = `${isCut ? 'at least ' : ''}${formatDecimal(String(count))} ${count === 1 ? 'record' : 'records'}`;
  return `${SETTLED[settled ?? 'open']}: ${records} ${connectionText(group).en}${isHub ? ' (hub)' : ''}`;
}

async function groupNote(group: OpenGroups['groups'][number]): Promise<string> {
  const keys = await Array.fromAsync(group.records(EXAMPLES), ({ key }) => keyLabel(key));
  return `${groupLine(group)}: ${keys.join(', ')}${group.count > keys.length ? ', …' : ''}. Group: ${group.id}`;
}
