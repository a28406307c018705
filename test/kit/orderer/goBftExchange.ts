import { readFileSync } from 'node:fs';
import { brotliDecompressSync } from 'node:zlib';
import { Certificate } from '#fabric/crypto/certificate.ts';
import { vectorPath } from '../setup/vectorPath.ts';

interface Stored {
  readonly messages: Readonly<Record<string, string>>;
  readonly block: string;
  readonly authRequest: string;
  readonly identities: readonly string[];
}

const file = readFileSync(vectorPath('smartbft', 'exchange.json.br'));
const stored = JSON.parse(brotliDecompressSync(file).toString()) as Stored;
const bytes = (base64: string): Uint8Array => new Uint8Array(Buffer.from(base64, 'base64'));

/** Recorded messages that Go's BFT orderers sent to consenter 2. */
export const GO_BFT = {
  /** One message of each type. The pre-prepare, the prepare and the commit belong to `block`. */
  messages: new Map(Object.entries(stored.messages).map(([type, base64]) => [type, bytes(base64)])),
  block: bytes(stored.block),
  authRequest: bytes(stored.authRequest),
  certificateOf: (id: number): Certificate => Certificate.fromPem(Buffer.from(stored.identities[id - 1] as string)),
};
