import { argon2, type Argon2Parameters, randomBytes, timingSafeEqual } from 'node:crypto';
import { promisify } from 'node:util';
import pLimit from 'p-limit';

const deriveKey = promisify(argon2);

/** The second recommended setting in OWASP's Password Storage Cheat Sheet: 19 MiB, 2 passes. Memory is in KiB. */
const COST = { memory: 19_456, passes: 2, parallelism: 1 };
const TAG_LENGTH = 32;

/** Concurrency is limited, because each hash needs memory and a thread, which the rest of FTL needs too. */
const turns = pLimit(2);

/** Returns the Argon2id hash in the PHC string format: `$argon2id$v=19$m=19456,t=2,p=1$SALT$HASH`. */
export async function hashPassword(password: string): Promise<string> {
  const nonce = randomBytes(16);
  const { memory, passes, parallelism } = COST;
  const hash = await derive(password, { ...COST, nonce, tagLength: TAG_LENGTH });
  return `$argon2id$v=19$m=${memory},t=${passes},p=${parallelism}$${base64(nonce)}$${base64(hash)}`;
}

/** @param stored null if there is no such account. The check then takes as long, so that it does not show whether the name exists. */
export async function isPassword(password: string, stored: string | null): Promise<boolean> {
  const match = /^\$argon2id\$v=19\$m=(\d+),t=(\d+),p=(\d+)\$([\w+/]+)\$([\w+/]+)$/.exec(stored ?? '');
  if (match === null) {
    await derive(password, { ...COST, nonce: randomBytes(16), tagLength: TAG_LENGTH });
    return false;
  }
  const [memory = 0, passes = 0, parallelism = 0] = match.slice(1, 4).map(Number);
  const [nonce = Buffer.alloc(0), hash = Buffer.alloc(0)] = match.slice(4).map((text) => Buffer.from(text, 'base64'));
  const derived = await derive(password, { memory, passes, parallelism, nonce, tagLength: hash.length });
  return timingSafeEqual(derived, hash);
}

function derive(password: string, parameters: Omit<Argon2Parameters, 'message'>): Promise<Buffer> {
  // The password is normalised, because different keyboards may encode the same characters differently.
  return turns(() => deriveKey('argon2id', { ...parameters, message: password.normalize('NFKC') }));
}

/** PHC strings have no padding. */
function base64(bytes: Buffer): string {
  return bytes.toString('base64').replaceAll('=', '');
}
