import { readStored, writeStored } from '../model/browserStorage.ts';

const STORED = 'ftl.signIn';

/** Whether this server required sign-in the last time, so that a new page waits for the session before it asks for data. */
export function isSignInExpected(): boolean {
  return readStored(STORED) !== null;
}

export function rememberSignIn(isRequired: boolean): void {
  // Without storage, a page without a session sends some requests that are refused.
  writeStored(STORED, isRequired ? 'required' : null);
}
