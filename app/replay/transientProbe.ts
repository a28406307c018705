import { WireWriter } from '#fabric/protos/wireWriter.ts';
import { parsePackage } from '#node/chaincode/packages/chaincodePackage.ts';
import { readTar } from '#node/chaincode/packages/tarArchive.ts';
import type { GivenChaincode } from './givenChaincode.ts';

/**
 * A block does not say whether its proposal had transient data, and a chaincode reads them without asking the peer. So the replay offers
 * some under each name that the chaincode may use, and looks whether that changes the outcome.
 */

const SOURCE = /\.(?:[cm]?js|ts|go|java|kt)$/;
const LIBRARY = /(?:^|\/)vendor\//;
const QUOTED = /(?<=["'`])[\w.:-]{1,64}(?=["'`])/g;
const WORD = /[\w-]{1,64}/g;
const MAX_NAMES = 5000;
/** JSON, and as long as a key of AES. */
const VALUE = Buffer.from('{"replay":"transient data here"}');

/** The short strings in the sources. Null if all sources are there, and none mentions transient data. */
export async function transientNames(given: readonly GivenChaincode[]): Promise<readonly string[] | null> {
  const names = new Set<string>();
  let mayUse = false;
  for (const { bytes } of given) {
    let hasSource = false;
    for await (const file of readTar((await parsePackage(bytes)).code)) {
      if (SOURCE.test(file.name) && !LIBRARY.test(file.name)) {
        const text = Buffer.from(file.bytes).toString();
        hasSource = true;
        mayUse ||= /transient/i.test(text);
        text.match(QUOTED)?.forEach((name) => names.add(name));
      }
    }
    mayUse ||= !hasSource;
  }
  return mayUse ? [...names].slice(0, MAX_NAMES) : null;
}

/** @param failure an error often names what is missing */
export function transientEntries(names: readonly string[], failure: string | null): Uint8Array {
  const writer = new WireWriter(1024);
  for (const name of new Set(['replay', ...(failure?.match(WORD)?.slice(0, MAX_NAMES) ?? []), ...names])) {
    writer.message(2, (entry) => entry.string(1, name).bytes(2, VALUE));
  }
  return writer.finish();
}
