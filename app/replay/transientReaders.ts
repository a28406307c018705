// Finds the functions of a chaincode that may depend on transient data. Patterns serve JavaScript, TypeScript, Go, Java and Kotlin alike.

/** The calls, in all shims, that return the parts of a proposal that a block lacks. */
const READS_PROPOSAL = /[gG]et(?:Transient|SignedProposal)\(/;
const WRITES_PRIVATE_DATA = /[pP]utPrivateData\(/;
/**
 * The head of a function, a method or an arrow function, up to its brace. No further name with parentheses may precede the brace, or Go's
 * `func` and a decorator would be taken for the name.
 */
const DEFINITION =
  /\b(\w+)\s*(?:[:=]\s*(?:async\s*)?(?:function\s*)?)?\([^(){};]{0,1000}\)(?:(?!\w\()[^{};=]){0,200}(?:=>\s*)?\{/g;
/** An arrow function without braces, and its expression. */
const SHORT_ARROW =
  /\b(\w+)\s*[:=]\s*(?:async\s*)?(?:\([^(){};]{0,1000}\)(?::[^{};=]{0,200})?|\w+)\s*=>\s*([^\s{][^;\n]*)/g;
/** The end of a text whose last word is not a function's name, although parentheses and a brace follow. */
const NOT_A_NAME = /\b(?:(?:if|for|while|switch)\b[^\n{}]*|catch|func|function|async)$/;
const CALL = /\b\w+(?=\s*\()/g;
/** Every transaction of a contract passes these functions. */
const HOOKS = ['beforetransaction', 'aftertransaction'];

interface Definition {
  /** In lower case, because Go contracts accept either case. */
  readonly name: string;
  readonly body: string;
}

/** Returns a test for whether a transaction's function may depend on transient data, by itself or through the functions that it calls. */
export function transientReaders(sources: readonly string[]): (name: string) => boolean {
  const all = sources.some((text) => READS_PROPOSAL.test(text)) ? sources.flatMap(definitionsIn) : [];
  const direct = all.filter(({ body }) => READS_PROPOSAL.test(body));
  // A helper that saves its transient data as private data has had none, or the block would have the hash. The probe checks its callers.
  const reached = new Set(direct.filter(({ body }) => !WRITES_PRIVATE_DATA.test(body)).map(({ name }) => name));
  const calls = all.flatMap(({ name, body }) => (body.match(CALL) ?? []).map((callee) => ({ name, callee })));
  const callers = Map.groupBy(calls, ({ callee }) => callee.toLowerCase());
  for (const callee of reached) {
    callers.get(callee)?.forEach(({ name }) => reached.add(name));
  }
  const readers = new Set([...reached, ...direct.map(({ name }) => name)]);
  const isInEvery = HOOKS.some((hook) => reached.has(hook));
  return (name) => isInEvery || readers.has(name.toLowerCase());
}

function definitionsIn(text: string): Definition[] {
  const withBraces = [...text.matchAll(DEFINITION)]
    .filter(({ 1: name, index }) => !NOT_A_NAME.test(text.slice(Math.max(0, index - 200), index) + name))
    .map(({ 0: head, 1: name, index }) => ({ name: name!.toLowerCase(), body: bodyAt(text, index + head.length) }));
  const short = Array.from(text.matchAll(SHORT_ARROW), ({ 1: name, 2: body }) => ({
    name: name!.toLowerCase(),
    body: body!,
  }));
  return [...withBraces, ...short];
}

/** Returns the function body up to its closing brace. Braces in strings and comments nearly always come in pairs. */
function bodyAt(text: string, start: number): string {
  let end = start;
  for (let depth = 1; depth > 0 && end < text.length; end++) {
    depth += text[end] === '{' ? 1 : text[end] === '}' ? -1 : 0;
  }
  return text.slice(start, end);
}
