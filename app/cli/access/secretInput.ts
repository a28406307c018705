import { createInterface } from 'node:readline/promises';
import { text } from 'node:stream/consumers';
import { Writable } from 'node:stream';
import { ConfigError } from '#app/config/loadOptions.ts';

/** Reads a new password twice from the terminal, without echo, or once from the first line of standard input. */
export async function readNewPassword(name: string): Promise<string> {
  if (!process.stdin.isTTY) {
    return firstLine('password');
  }
  const password = await ask(`Password for ${name}: `);
  if ((await ask('Repeat the password: ')) !== password) {
    throw new ConfigError('The passwords differ. Nothing was changed.');
  }
  return password;
}

/** Reads a secret once from the terminal, without echo, or from the first line of standard input. */
export function readSecret(name: string): Promise<string> {
  return process.stdin.isTTY ? ask(`Secret of ${name}: `) : firstLine('secret');
}

async function firstLine(what: string): Promise<string> {
  const [line = ''] = (await text(process.stdin)).split(/\r?\n/, 1);
  if (line === '') {
    throw new ConfigError(`The ${what} is missing: pass it on standard input, or run the command in a terminal.`);
  }
  return line;
}

async function ask(question: string): Promise<string> {
  const silence = new Writable({ write: (_text, _encoding, done) => done() });
  const terminal = createInterface({ input: process.stdin, output: silence, terminal: true });
  // The question is printed only now, when echo is off, so that a quickly typed secret does not appear on the screen.
  process.stderr.write(question);
  const abort = new AbortController();
  terminal.once('SIGINT', () => abort.abort());
  try {
    return await terminal.question('', { signal: abort.signal });
  } catch {
    throw new ConfigError('Cancelled. Nothing was changed.');
  } finally {
    terminal.close();
    process.stderr.write('\n');
  }
}
