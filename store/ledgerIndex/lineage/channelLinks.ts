import { getOrMake } from '#base/getOrMake.ts';
import type { LinkReader } from '#ledger/lineage/linkReader.ts';
import type { IndexFile } from '../files/indexFile.ts';
import type { Extent } from '../indexedLedger.ts';
import { JobQueue, type Pace } from '../jobQueue.ts';
import { indexedLinks } from './indexedLinks.ts';
import { linkedChaincodes, openLinked } from './linkProgress.ts';
import { LinkJob } from './linkTransactions.ts';

/**
 * Derives and opens the links of lineage for each chaincode of one ledger index. Here a record is a key with its value, and a link says
 * that one record's value names another record.
 */
export class ChannelLinks {
  readonly #db: IndexFile;
  readonly #queues = new Map<string, JobQueue>();

  constructor(db: IndexFile) {
    this.#db = db;
  }

  async derive(chaincode: string, extent: Extent, pace: Pace): Promise<void> {
    const job = new LinkJob(openLinked(this.#db, chaincode));
    await getOrMake(this.#queues, chaincode, () => new JobQueue(this.#db)).run(pace, (transactions) =>
      job.step(extent.lastBlock, transactions),
    );
  }

  /** With `ending`, it reads from a snapshot. */
  open(chaincode: string, extent: Extent, ending?: DisposableStack): LinkReader {
    const linked = openLinked(this.#db, chaincode);
    return indexedLinks(ending === undefined ? linked : { ...linked, db: this.#db.snapshot(ending) }, extent);
  }

  /** The chaincodes whose lineage was ever asked for. Others, such as tokens, get no links. */
  chaincodes(): string[] {
    return linkedChaincodes(this.#db).map(({ chaincode }) => chaincode);
  }
}
