import { createHash } from 'node:crypto';
import { cpSync, globSync, mkdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { Signer } from '#fabric/crypto/sign.ts';
import type { Cluster, ClusterHandler } from '#node/orderer/cluster/cluster.ts';
import { Orderer, type OrdererOptions } from '#node/orderer/orderer.ts';
import { VirtualClock } from '../gossip/virtualClock.ts';
import { unpack } from '../setup/unpack.ts';
import { vectorPath } from '../setup/vectorPath.ts';
import { temporaryFolder } from '../temporaryFolder.ts';

/**
 * Go orderers of the channel `mychannel` after kill -9:
 *
 * - `raft-leader`: of three, with snapshots, and with a last block in its log that nobody else has;
 * - `follower`, `onboarding`: of that channel. The latter has only its join block;
 * - `raft-single`: the only consenter;
 * - `bft-new-view`: consenter 4 of four, which has signed blocks 1 and 2, and then entered view 1;
 * - `bft-proposed`: consenter 3, which has also accepted a proposal for block 3 in view 1.
 */
export type GoOrdererName = 'raft-leader' | 'follower' | 'onboarding' | 'raft-single' | 'bft-new-view' | 'bft-proposed';

export function unpackGoOrderers(folder: string): Promise<void> {
  return unpack(vectorPath('stores/go-orderers.tar.gz'), folder);
}

const hash = (path: string): string => createHash('sha256').update(readFileSync(path)).digest('hex');

/** A copy of a recorded Go orderer's folders. FTL's orderer opens it without a network, and the test acts as the other consenters. */
export class GoOrdererCopy implements Disposable {
  /** The consensus messages that FTL's orderer has sent. */
  readonly sent: Uint8Array[] = [];
  readonly clock = new VirtualClock();
  readonly #folder = temporaryFolder();
  #handler: Pick<ClusterHandler, 'onConsensus'> | null = null;

  constructor(unpacked: string, name: GoOrdererName) {
    cpSync(join(unpacked, name), this.#folder.path, { recursive: true });
    // Unpacking leaves out empty folders.
    mkdirSync(this.path('pendingops/remove'), { recursive: true });
  }

  [Symbol.dispose](): void {
    this.#folder.remove();
  }

  get walFolder(): string {
    return this.path('etcdraft/wal/mychannel');
  }

  get snapshotFolder(): string {
    return this.path('etcdraft/snapshot/mychannel');
  }

  path(name: string): string {
    return join(this.#folder.path, name);
  }

  /** Sorted paths. */
  find(pattern: string): string[] {
    return globSync(this.path(pattern)).toSorted();
  }

  /** Lists each file and folder, with a hash of each file's content. */
  contents(): string[] {
    return this.find('**').map((path) => (statSync(path).isFile() ? `${path} ${hash(path)}` : path));
  }

  open(options: Partial<OrdererOptions> = {}): Promise<Orderer> {
    const text = (name: string): string => readFileSync(this.path(name), 'utf8');
    return Orderer.open(
      {
        folder: this.#folder.path,
        pendingFolder: this.path('etcdraft/wal'),
        snapshotFolder: this.path('etcdraft/snapshot'),
        serverCertificate: text('tls.pem'),
        ...options,
      },
      {
        signer: new Signer({ mspId: 'OrdererMSP', keyPem: text('key.pem'), certificatePem: text('certificate.pem') }),
        cluster: this.#cluster(),
        timers: this.clock,
      },
    );
  }

  receive(from: number, message: Uint8Array): void {
    this.#handler?.onConsensus(from, message, new Uint8Array(0));
  }

  #cluster(): Cluster {
    const link = (handler: Pick<ClusterHandler, 'onConsensus'>) => {
      this.#handler = handler;
      return {
        configure: () => {},
        sendConsensus: (_: number, payload: Uint8Array) => this.sent.push(payload) > 0,
        submit: () => Promise.resolve(),
        sendPayloads: () => Promise.resolve(),
        cancelSubmits: () => {},
        close: () => {},
      };
    };
    return {
      services: [],
      missingSetting: null,
      clientCertificate: null,
      dialer: {
        connectOptions: () => {
          throw new Error('the recorded orderers do not run');
        },
        replication: { dialTimeoutMs: 1000, pullTimeoutMs: 1000, retryTimeoutMs: 60_000 },
      },
      open: (_, handler) => link(handler),
      openBft: (_, __, handler) => link(handler),
    };
  }
}
