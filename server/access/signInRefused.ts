import { english } from '#trace/texts/render.ts';
import type { Text } from '#trace/texts/text.ts';

/** Why somebody cannot sign in. The message is in English, for the audit trail. */
export class SignInRefused extends Error {
  override readonly name = 'SignInRefused';
  readonly status: number;
  readonly text: Text;
  /** The person whom the other system has authenticated, for the audit trail; null if there is none. */
  readonly person: string | null;

  constructor(status: number, text: Text, cause?: unknown, person: string | null = null) {
    super(english(text), { cause });
    this.status = status;
    this.text = text;
    this.person = person;
  }
}
