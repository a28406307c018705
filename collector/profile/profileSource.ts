import { FOREGROUND_CLOCK, type Timer } from '#base/clock.ts';
import { onTicks } from '#base/ticks.ts';
import type { Inventory } from '#trace/checkpoints/inventory.ts';
import { DeliverSource, type DeliverSourceOptions } from '../deliver/deliverSource.ts';
import type { Route } from '../deliver/targets.ts';
import type { BlockSourceModules } from '../sources/blockFiles.ts';
import { type ProfileOptions, type ProfileReading, readProfile } from './readProfile.ts';

/** While nothing fails, the files are read only once in this many intervals, because a large wallet takes long to read. */
const INTERVALS_WHILE_HEALTHY = 15;

type Options = ProfileOptions & Omit<DeliverSourceOptions, 'targets'> & { readonly rereadMs: number };

/** Pulls blocks from the peers of connection profiles. It reads the files again, because a network that is created again rewrites them. */
export class ProfileSource extends DeliverSource {
  readonly #options: Options;
  readonly #readings = new Map<string, Omit<ProfileReading, 'identities'>>();
  readonly #routes = new Map<string, Route[]>();
  #timer: Timer | undefined;

  constructor(options: Options, modules: BlockSourceModules) {
    super({ ...options, targets: [] }, modules);
    this.#options = options;
    this.#read();
  }

  override start(): void {
    super.start();
    let intervals = 0;
    this.#timer = onTicks(
      this.#options.rereadMs,
      () => {
        const isFailing = this.#problems.length > 0 || this.nodes().some(({ lacks }) => lacks.blocks !== undefined);
        if (isFailing || ++intervals % INTERVALS_WHILE_HEALTHY === 0) {
          this.#read();
        }
      },
      FOREGROUND_CLOCK,
    );
  }

  override inventories(): readonly Inventory[] | null {
    const name = [...this.#readings.keys()].join(', ');
    return this.hasSearched ? [{ source: 'profile', name, nodes: this.nodes(), problems: this.#problems }] : null;
  }

  override routes(): Route[] {
    return super.routes().concat(...this.#routes.values());
  }

  override stop(): Promise<void> {
    this.#timer?.cancel();
    return super.stop();
  }

  get #problems() {
    return [...this.#readings.values()].flatMap(({ problems }) => problems);
  }

  #read(): void {
    for (const file of this.#options.profile ?? []) {
      const { targets, problems } = readProfile(file, this.#options, (routes) => this.#routes.set(file, routes));
      // Keep the previous targets if the file has none, so that a file that is being rewritten does not interrupt the delivery of blocks.
      this.#readings.set(file, {
        problems,
        targets: targets.length > 0 ? targets : (this.#readings.get(file)?.targets ?? []),
      });
    }
    this.setTargets([...this.#readings.values()].flatMap(({ targets }) => targets));
  }
}
