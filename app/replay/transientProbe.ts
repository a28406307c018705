import { WireWriter } from '#fabric/protos/wireWriter.ts';
import { parsePackage } from '#node/chaincode/packages/chaincodePackage.ts';
import { readTar } from '#node/chaincode/packages/tarArchive.ts';
import type { GivenChaincode } from './givenChaincode.ts';
import type { PastTransaction } from './pastTransaction.ts';
import { transientReaders } from './transientReaders.ts';

const SOURCE = /\.(?:[cm]?js|ts|go|java|kt)$/;
const LIBRARY = /(?:^|\/)(?:vendor|tests?)\/|[._](?:test|spec)\./;
const QUOTED = /(?<=["'`])[\w.:-]{1,64}(?=["'`])/g;
const WORD = /[\w-]{1,64}/g;
const MAX_NAMES = 5000;
/** The made-up transient value. It is valid JSON and has the length of an AES key, so that most chaincodes accept it. */
const VALUE = Buffer.from('{"replay":"transient data here"}');

/**
 * A block does not say whether its proposal had transient data, and a chaincode reads them without asking the peer. So the replay looks
 * into the function's source, and otherwise offers data under each name that the chaincode may use, to see whether the outcome changes.
 */
export class TransientProbe {
  readonly #names: ReadonlySet<string>;
  readonly #isReader: (name: string) => boolean;

  private constructor(sources: readonly string[]) {
    this.#names = new Set(sources.flatMap((text) => text.match(QUOTED) ?? []));
    this.#isReader = transientReaders(sources);
  }

  /** Returns null if all source code is available and none of it reads transient data. */
  static async of(given: readonly GivenChaincode[]): Promise<TransientProbe | null> {
    const sources: string[] = [];
    let mayRead = false;
    for (const { bytes } of given) {
      let hasSource = false;
      for await (const file of readTar((await parsePackage(bytes)).code)) {
        if (SOURCE.test(file.name) && !LIBRARY.test(file.name)) {
          const text = Buffer.from(file.bytes).toString();
          hasSource = true;
          mayRead ||= /transient|SignedProposal/i.test(text);
          sources.push(text);
        }
      }
      mayRead ||= !hasSource;
    }
    return mayRead ? new TransientProbe(sources) : null;
  }

  /** Whether the called function reads transient data, itself or through others, or its error says so. */
  isEvident({ envelope }: PastTransaction, failure: string | null): boolean {
    const name = envelope.transaction.action.functionName?.split(':').at(-1) ?? '';
    return this.#isReader(name) || /transient/i.test(failure ?? '');
  }

  /** Serialised for the proposal. @param failure an error often names what is missing */
  entries({ input }: PastTransaction, failure: string | null): Uint8Array {
    const args = input.args
      .filter(({ length }) => length > 0 && length <= 256)
      .map((one) => Buffer.from(one).toString());
    const writer = new WireWriter(1024);
    for (const name of new Set(
      ['replay', ...args, ...(failure?.match(WORD) ?? []), ...this.#names].slice(0, MAX_NAMES),
    )) {
      writer.message(2, (entry) => entry.string(1, name).bytes(2, VALUE));
    }
    return writer.finish();
  }
}
