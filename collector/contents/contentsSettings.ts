import { hash } from 'node:crypto';
import { halfWidth } from '#base/settings/typedList.ts';

/** Whose contents are collected, and how. */
export interface ContentsOptions {
  /** Names. `*` stands for all except the system chaincodes. */
  readonly chaincodes: readonly string[];
  /** `PATH` for all chaincodes, or `CHAINCODE:PATH`. */
  readonly masks?: readonly string[];
  /** Values are cut after this many bytes (8,192). */
  readonly maxValueBytes?: number;
  /** Earlier blocks are not read again for contents that retention would delete at once. In milliseconds (default: no limit). */
  readonly keepMs?: number;
}

export interface MaskObserver {
  /** Called for each transaction with contents. `matches` says whether a mask found a field in it. */
  observe(matches: (mask: string) => boolean): void;
}

const SYSTEM_CHAINCODES: ReadonlySet<string> = new Set(['_lifecycle', 'lscc', 'cscc', 'qscc']);

/** Splits a mask into its chaincode, null for all, and its path. */
export function parseMask(mask: string): { readonly chaincode: string | null; readonly path: string } {
  const colon = mask.indexOf(':');
  const chaincode = colon < 0 ? '*' : mask.slice(0, colon);
  return { chaincode: chaincode === '*' ? null : chaincode, path: mask.slice(colon + 1) };
}

export class ContentsSettings {
  readonly chaincodes: readonly string[];
  readonly maxValueBytes: number;
  /** Equal for settings that give the same contents. */
  readonly fingerprint: string;
  readonly #masks: readonly string[];
  readonly #observer: MaskObserver | undefined;

  constructor({ chaincodes, masks = [], maxValueBytes = 8192 }: ContentsOptions, observer?: MaskObserver) {
    this.chaincodes = [...new Set(chaincodes)].toSorted();
    this.maxValueBytes = maxValueBytes;
    this.#masks = masks;
    this.#observer = observer;
    this.fingerprint = hash(
      'sha256',
      JSON.stringify([this.chaincodes, masks.map(halfWidth).toSorted(), maxValueBytes]),
    ).slice(0, 16);
  }

  collects(chaincode: string): boolean {
    return this.chaincodes.includes(chaincode) || (this.chaincodes.includes('*') && !SYSTEM_CHAINCODES.has(chaincode));
  }

  /** A value can pass from one chaincode of a transaction to another, so the masks of each apply to all. */
  maskedPaths(chaincodes: readonly string[]): string[] {
    return this.#masks.flatMap((mask) => this.#pathOf(mask, chaincodes) ?? []);
  }

  /** Tells the observer which masks found a field in a transaction of these chaincodes. */
  noteMatches(chaincodes: readonly string[], hasField: (path: string) => boolean): void {
    this.#observer?.observe((mask) => {
      const path = this.#pathOf(mask, chaincodes);
      return path !== null && hasField(path);
    });
  }

  #pathOf(mask: string, chaincodes: readonly string[]): string | null {
    const { chaincode, path } = parseMask(mask);
    return chaincode === null || chaincodes.includes(chaincode) ? path : null;
  }
}
