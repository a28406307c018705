import { randomBytes, scrypt } from 'node:crypto';
import { mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { promisify } from 'node:util';
import { HsmError } from './hsmError.ts';
import type { KeyAddress } from './token.ts';

/** Enough bytes to distinguish a corrected PIN from the refused one, but too few to reveal a PIN. */
const CHECK_BYTES = 2;

const refused = new Map<string, HsmError>();
/** The last login with each PIN. The next login waits for its result. */
const logins = new Map<string, Promise<unknown>>();

/**
 * Runs a login, unless the token has refused this PIN before. Tokens lock after a few wrong PINs, and supervisors restart a node that
 * exits, so the refusal is remembered in the process and in a file.
 * @throws HsmError `wrong_pin`, and what `logIn` throws
 */
export function guardPin<T>({ library, label, pin }: KeyAddress, file: string, logIn: () => Promise<T>): Promise<T> {
  const login = JSON.stringify([library, label, pin]);
  const advice = `This PIN is not tried again, so that the token does not lock. Correct it (in YAML, put it in quotes) and restart. To try the same PIN again, delete ${file} and restart`;
  const attempt = async (): Promise<T> => {
    const known = refused.get(login);
    if (known !== undefined) {
      throw known;
    }
    const [salt, check] = (await readFile(file, 'utf8').catch(() => '')).trim().split(' ');
    if (salt !== undefined && check !== undefined && check === (await checkOf(login, salt))) {
      throw new HsmError('wrong_pin', `token ${label} has refused the PIN at an earlier start. ${advice}`);
    }
    try {
      const result = await logIn();
      await rm(file, { force: true }).catch(() => {});
      return result;
    } catch (error) {
      if (!(error instanceof HsmError) || error.code !== 'wrong_pin') {
        throw error;
      }
      const rest = await remember(login, file).then(
        () => advice,
        (cause: Error) => `Correct it before the next start, because that cannot be remembered: ${cause.message}`,
      );
      const refusal = new HsmError('wrong_pin', `${error.message}. ${rest}`);
      refused.set(login, refusal);
      throw refusal;
    }
  };
  const result = (logins.get(login) ?? Promise.resolve()).then(attempt, attempt);
  logins.set(login, result);
  return result;
}

async function remember(login: string, file: string): Promise<void> {
  const salt = randomBytes(16).toString('hex');
  await mkdir(dirname(file), { recursive: true });
  await writeFile(file, `${salt} ${await checkOf(login, salt)}\n`, { mode: 0o600 });
}

async function checkOf(login: string, salt: string): Promise<string> {
  return ((await promisify(scrypt)(login, salt, CHECK_BYTES)) as Buffer).toString('hex');
}
