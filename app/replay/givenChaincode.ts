import { existsSync, readFileSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { textOfError } from '#base/errorText.ts';
import { checkFolder } from '#localnet/checkChaincodes.ts';
import { languageOf } from '#localnet/deployChaincode.ts';
import { packageIdOf } from '#node/chaincode/packages/chaincodePackage.ts';
import { createPackage, type ServiceConnection } from '#node/chaincode/packages/createPackage.ts';
import { ReplayError } from './replayError.ts';

/** A folder to build and start, or a service: `HOST:PORT` or its `connection.json`. */
export type ChaincodePlace = { readonly path: string } | { readonly address: string };

/** A chaincode that the user has named, as a package. */
export interface GivenChaincode {
  readonly name: string;
  readonly packageId: string;
  readonly bytes: Uint8Array;
  readonly isService: boolean;
}

const HOST_PORT = /^(?:[\w.-]+|\[[\da-f:]+\]):\d{1,5}$/i;

/** For a flag that takes both kinds. */
export const placeOf = (text: string): ChaincodePlace =>
  HOST_PORT.test(text) || statSync(text, { throwIfNoEntry: false })?.isFile() === true
    ? { address: text }
    : { path: text };

/** @throws ReplayError */
export async function packChaincode(name: string, place: ChaincodePlace): Promise<GivenChaincode> {
  const label = 'replay';
  try {
    const source =
      'path' in place ? folderSource(place.path) : { type: 'ccaas' as const, connection: connectionOf(place.address) };
    const bytes = await createPackage({ label, ...source });
    return { name, packageId: packageIdOf(label, bytes), bytes, isService: 'address' in place };
  } catch (cause) {
    throw new ReplayError('bad_chaincode', `chaincode ${name}: ${textOfError(cause)}`, { cause });
  }
}

function folderSource(given: string) {
  const path = resolve(given);
  checkFolder({ path, run: 'peer' });
  return { type: languageOf(path), path };
}

function connectionOf(address: string): ServiceConnection {
  if (HOST_PORT.test(address)) {
    return { address };
  }
  if (!existsSync(address)) {
    throw new Error(`${address} is neither HOST:PORT nor a connection.json`);
  }
  return JSON.parse(new TextDecoder().decode(readFileSync(address))) as ServiceConnection;
}
