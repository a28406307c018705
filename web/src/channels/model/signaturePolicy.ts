import { channelTexts } from '../texts.ts';

const ROLES = ['member', 'admin', 'client', 'peer', 'orderer'] as const;
const TOKEN = /\s*(?:(AND|OR|OutOf)\(|'([^']+)\.([a-z]+)'|(\d+)|([,)]))/y;

/** A rule such as `AND('Org1MSP.peer',OR('Org2MSP.peer','Org3MSP.admin'))` in words; null if it is not a rule, or has unknown forms. */
export function signatureWords(expression: string): string | null {
  const tokens = new Tokens(expression);
  const words = ruleOf(tokens, false);
  return tokens.isAtEnd() ? words : null;
}

class Tokens {
  readonly #text: string;
  #at = 0;

  constructor(text: string) {
    this.#text = text;
  }

  next(): RegExpExecArray | null {
    TOKEN.lastIndex = this.#at;
    const found = TOKEN.exec(this.#text);
    this.#at = found === null ? this.#at : TOKEN.lastIndex;
    return found;
  }

  isAtEnd(): boolean {
    return this.#at === this.#text.length;
  }
}

function ruleOf(tokens: Tokens, isNested: boolean): string | null {
  const [, operator, msp = '', roleName] = tokens.next() ?? [];
  const role = ROLES.find((one) => one === roleName);
  if (role !== undefined) {
    return channelTexts.text(`role_${role}`, { msp });
  }
  if (operator === undefined) {
    return null;
  }
  const needed = operator === 'OutOf' ? (tokens.next()?.[4] ?? '') : '';
  const rules: string[] = [];
  let end = operator === 'OutOf' ? tokens.next()?.[5] : ',';
  while (end === ',') {
    const rule = ruleOf(tokens, true);
    if (rule === null) {
      return null;
    }
    rules.push(rule);
    end = tokens.next()?.[5];
  }
  if (end !== ')' || rules.length === 0) {
    return null;
  }
  const words =
    operator === 'OutOf'
      ? channelTexts.text('outOf', { needed, rules: rules.join(channelTexts.text('comma')) })
      : rules.join(channelTexts.text(operator === 'AND' ? 'and' : 'or'));
  return isNested && rules.length > 1 ? `(${words})` : words;
}
