import type { StateDatabase } from './stateDatabase.ts';

export interface RemoteStateChannel {
  /** The folder for local files that are kept with the ledgers. One file is named after the channel. */
  readonly folder: string;
  readonly channelId: string;
  /** The range of blocks in the ledger. With a height of 0, the database starts empty. */
  readonly firstBlock: number;
  readonly height: number;
}

/** A server that keeps the state of a peer's channels: CouchDB. */
export interface RemoteState {
  /** @throws StateError */
  open(channel: RemoteStateChannel): Promise<StateDatabase>;
  /** Deletes the state of a channel that is not open, unless it is another peer's. @throws StateError */
  drop(channel: Pick<RemoteStateChannel, 'folder' | 'channelId'>): Promise<void>;
}
