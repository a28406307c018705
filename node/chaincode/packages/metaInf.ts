import { textOfError } from '#base/errorText.ts';
import { isObject } from '#base/json.ts';
import { ChaincodeError } from '../chaincodeError.ts';

const ROOT = 'META-INF/';
const INDEX = /^META-INF\/statedb\/couchdb\/(?:collections\/[A-Za-z0-9_-]+\/)?indexes\/.*\.json$/;
const DATABASE = 'META-INF/statedb/';

/**
 * Files under META-INF are CouchDB indexes. Go checks them when it packs a chaincode (internal/ccmetadata/validators.go). FTL checks their
 * paths and that each defines an index, also when it installs a package.
 * @throws ChaincodeError `bad_package`
 */
export function checkMetaInf(name: string, bytes: Uint8Array): void {
  if (!name.startsWith(ROOT)) {
    return;
  }
  const folder = name.slice(0, name.lastIndexOf('/') + 1);
  if (!name.startsWith(DATABASE)) {
    throw refusal(`metadata file path must begin with META-INF/statedb, found: ${folder}`);
  }
  if (!INDEX.test(name)) {
    throw refusal(`metadata file path or name is not supported: ${folder}`);
  }
  let parsed: unknown;
  try {
    parsed = JSON.parse(Buffer.from(bytes).toString('utf8'));
  } catch (cause) {
    throw refusal(`index metadata file [${name}] is not a valid JSON: ${textOfError(cause)}`);
  }
  if (!isObject(parsed) || !isObject(parsed['index'])) {
    throw refusal(`index metadata file [${name}] does not define an index`);
  }
}

function refusal(why: string): ChaincodeError {
  return new ChaincodeError('bad_package', `error retrieving DB artifacts from code package: ${why}`);
}
