import { CORE_KEYS } from '#node/settings/coreKeys.ts';
import type { KeyTable } from '#node/settings/keySpec.ts';
import { ORDERER_KEYS } from '#node/settings/ordererKeys.ts';

/** Keys of FTL's tables that Go lacks, or that `trace/releases/goKeys.ts` lists one by one. */
const NOT_SHARED = /^(?:ftl\.|Kafka\.|peer\.gossip\.\*|General\.Backoff\.\*)/;

/** A value as the formatter writes it. */
function literal(value: unknown): string {
  if (Array.isArray(value)) {
    return `[${value.map(literal).join(', ')}]`;
  }
  if (typeof value === 'object' && value !== null) {
    const fields = Object.entries(value).map(([name, one]) => `${name}: ${literal(one)}`);
    return `{ ${fields.join(', ')} }`;
  }
  return typeof value === 'string' ? `'${value}'` : JSON.stringify(value);
}

const linesOf = (keys: KeyTable): string =>
  Object.entries(keys)
    .filter(([name]) => !NOT_SHARED.test(name))
    .map(([name, { kind, fallback }]) => `    '${name}': ${literal([kind, fallback])},\n`)
    .join('');

/** The source of the tracer's copy of the nodes' keys. The tracer cannot import the nodes' tables. */
export const nodeKeysFile = (): string => `// Generated from the tables of node/settings/ by \`npm run docs\`.

/** The keys that FTL's nodes share with the newest release of Go Fabric, each with its kind and its default. */
// biome-ignore format: one key a line
export const NODE_KEYS = {
  peer: {
${linesOf(CORE_KEYS)}  },
  orderer: {
${linesOf(ORDERER_KEYS)}  },
} as const;
`;
