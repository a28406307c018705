// One organisation's chaincode service. Its defects come from a file, so that no restart or new definition announces them.
import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import shim, { type ChaincodeResponse, type ChaincodeStub } from 'fabric-shim';

export interface Defect {
  /** The organisation that the defect affects. By default, all. */
  readonly organization?: string;
  /** The function that the defect affects. By default, all. */
  readonly function?: string;
  /** The share of executions that the defect affects. By default, all. */
  readonly share?: number;
  readonly delayMs?: number;
  readonly error?: string;
  /** An additional field in each written value. */
  readonly writes?: 'random' | 'constant' | 'large';
}

const [organization, address = '', ccid = '', defectsFile = ''] = process.argv.slice(2);
const FIELDS = { random: randomUUID, constant: () => 'v2', large: () => 'x'.repeat(300_000) };

async function countRange(stub: ChaincodeStub, prefix: string): Promise<number> {
  return (await Array.fromAsync(stub.getStateByRange(prefix, `${prefix}~`))).length;
}

async function execute(stub: ChaincodeStub): Promise<string> {
  const { fcn, params } = stub.getFunctionAndParameters();
  const [key = '', owner = ''] = params;
  const defects = (JSON.parse(readFileSync(defectsFile, 'utf8')) as Defect[]).filter(
    (one) =>
      (one.organization ?? organization) === organization &&
      (one.function ?? fcn) === fcn &&
      Math.random() < (one.share ?? 1),
  );
  const { delayMs = 0, error, writes } = Object.assign({}, ...defects) as Defect;
  await delay(delayMs);
  if (error !== undefined) {
    throw new Error(error);
  }
  if (fcn === 'ListAssets') {
    return String(await countRange(stub, key));
  }
  if (fcn === 'AppendEntry') {
    await countRange(stub, 'entry');
  } else if ((await stub.getState(key)).length === 0 && fcn !== 'CreateAsset') {
    throw new Error(`asset ${key} does not exist`);
  }
  if (fcn !== 'ReadAsset') {
    await stub.putState(key, Buffer.from(JSON.stringify({ note: writes && FIELDS[writes](), owner })));
  }
  return key;
}

async function invoke(stub: ChaincodeStub): Promise<ChaincodeResponse> {
  try {
    return shim.success(Buffer.from(await execute(stub)));
  } catch (error) {
    return { status: 500, message: (error as Error).message, payload: new Uint8Array(0) };
  }
}

await shim.Shim.server({ Init: invoke, Invoke: invoke }, { ccid, address } as shim.ChaincodeServerOpts).start();
