import { existsSync, readFileSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { textOfError } from '#base/errorText.ts';
import { tryParseJson } from '#base/json.ts';
import { textOf } from '#base/textEncoding.ts';
import { checkFolder } from '#localnet/checkChaincodes.ts';
import { languageOf } from '#localnet/deployChaincode.ts';
import { CODE_FILE, METADATA_FILE, packageIdOf, parsePackage } from '#node/chaincode/packages/chaincodePackage.ts';
import { createPackage, type ServiceConnection } from '#node/chaincode/packages/createPackage.ts';
import { ReplayError } from './replayError.ts';

/** A folder or a package to build and start, or a service: `HOST:PORT` or its `connection.json`. */
export type ChaincodePlace = { readonly path: string } | { readonly address: string };

/** A chaincode that the user has named, as a package. */
export interface GivenChaincode {
  readonly name: string;
  readonly packageId: string;
  readonly bytes: Uint8Array;
  readonly isService: boolean;
}

const HOST_PORT = /^(?:[\w.-]+|\[[\da-f:]+\]):\d{1,5}$/i;
const GZIP = Buffer.of(0x1f, 0x8b);
/** The types of packages that contain their code. */
const LANGUAGES = /^(?:node|golang|java)$/i;

/** Parses a flag that accepts both a path and a service address. */
export const placeOf = (text: string): ChaincodePlace => (HOST_PORT.test(text) ? { address: text } : { path: text });

/** @throws ReplayError */
export async function packChaincode(name: string, place: ChaincodePlace): Promise<GivenChaincode> {
  const label = 'replay';
  try {
    const given = 'path' in place ? place.path : place.address;
    const file = statSync(given, { throwIfNoEntry: false })?.isFile() === true ? readFileSync(given) : null;
    if (file?.subarray(0, GZIP.length).equals(GZIP) === true) {
      return { name, packageId: await idOfPackage(given, file), bytes: file, isService: false };
    }
    const isService = 'address' in place || file !== null;
    const source = isService ? { type: 'ccaas' as const, connection: connectionOf(given, file) } : folderSource(given);
    const bytes = await createPackage({ label, ...source });
    return { name, packageId: packageIdOf(label, bytes), bytes, isService };
  } catch (cause) {
    throw new ReplayError('bad_chaincode', `chaincode ${name}: ${textOfError(cause)}`, { cause });
  }
}

/** @throws Error unless it is a package of `peer lifecycle chaincode package` with code */
async function idOfPackage(path: string, bytes: Uint8Array): Promise<string> {
  const { packageId, metadata } = await parsePackage(bytes).catch((cause: unknown) => {
    throw new Error(
      `${path} is compressed, but cannot be read as a chaincode package (${textOfError(cause)}). If it contains the source, unpack it and specify the folder`,
    );
  });
  // Packages without code are refused, because they point to the network's own chaincode service, which a replay could crash.
  if (!LANGUAGES.test(metadata.type)) {
    throw new Error(
      `${path} is a package of type ${metadata.type}, which FTL cannot build. Specify the source folder, or start the chaincode yourself and use --address HOST:PORT`,
    );
  }
  return packageId;
}

function folderSource(given: string) {
  const path = resolve(given);
  if (
    [METADATA_FILE, CODE_FILE].every((name) => existsSync(join(path, name))) &&
    !existsSync(join(path, 'package.json')) &&
    languageOf(path) === 'node'
  ) {
    throw new Error(
      `${path} is an unpacked chaincode package. Specify the package itself, or unpack ${CODE_FILE} and specify its src folder`,
    );
  }
  checkFolder({ path, run: 'peer' });
  return { type: languageOf(path), path };
}

function connectionOf(given: string, file: Buffer | null): ServiceConnection {
  if (HOST_PORT.test(given)) {
    return { address: given };
  }
  if (file === null) {
    throw new Error(`${given} is neither HOST:PORT nor a connection.json`);
  }
  const connection = tryParseJson(textOf(file)) as Partial<ServiceConnection> | null | undefined;
  if (typeof connection?.address !== 'string') {
    throw new Error(
      `${given} is neither a package from \`peer lifecycle chaincode package\` nor a connection.json with an address. If it is a source file or a source archive, specify the source folder instead`,
    );
  }
  return connection as ServiceConnection;
}
