/** A closed block file or a snapshot on the peer's disk. */
export interface Holding {
  readonly path: string;
  readonly size: number;
  /** Whether its copy was verified at some time. */
  readonly isStored: boolean;
  /** False while the peer needs it on the disk. */
  readonly mayDrop: boolean;
  /** Uploads the file or snapshot unless the store has it, and reads the copy back. */
  store(): Promise<void>;
  drop(): Promise<void>;
}

/** Lists a channel's block files or its snapshots, the oldest first. */
export type Holdings = () => Promise<readonly Holding[]>;
