import type { TableName } from '#ledger/questions/question.ts';
import type { TableDefinition } from '#ledger/questions/savedTable.ts';
import type { FactType } from '#ledger/tables/ledgerFacts.ts';
import type { Omission } from '#ledger/tables/omission.ts';

/** The facts from which some tables of a chaincode are made. */
export interface SourceName {
  readonly channel: string;
  readonly chaincode: string;
  readonly type: FactType;
}

/** How far a request may look into a source, and what the source lacks up to there. */
export interface SourceExtent extends SourceName {
  readonly block: number;
  readonly omissions: readonly Omission[];
  /** The tables of its chaincode that users have saved. */
  readonly saved?: readonly TableDefinition[];
}

const FACTS_OF: Readonly<Record<TableName['of'], FactType>> = {
  records: 'writes',
  versions: 'writes',
  events: 'calls',
  calls: 'calls',
  invalidCalls: 'invalidCalls',
};

export const factTypeOf = ({ of }: Pick<TableName, 'of'>): FactType => FACTS_OF[of];

export const sourceId = ({ channel, chaincode, type }: SourceName): string =>
  JSON.stringify([channel, chaincode, type]);
