import type { Manifest, StatementSubject } from '../../format.ts';
import type { ChannelProof } from '../channelProof.ts';
import type { Report } from '../report.ts';
import type { BlockReplay } from './replayBlocks.ts';
import type { StatementTable } from './statementTable.ts';

/** What the exporter states about an account, and what the blocks say. */
export interface Comparison {
  readonly manifest: Manifest;
  readonly subject: StatementSubject;
  readonly table: StatementTable;
  /** Null if the file has no usable mapping. */
  readonly replay: BlockReplay | null;
  readonly proof: Pick<ChannelProof, 'isAuthentic'>;
  readonly report: Report;
}
