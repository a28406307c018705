import { z } from 'zod';
import { SHARED_KEYS } from '#app/config/networks.ts';
import { OPTIONS, type OptionSpec } from '#app/config/options.ts';

/** Generates `docs/reference/ftl.schema.json`, with which editors complete and validate `ftl.yaml`. */
export function configurationSchema(): string {
  const properties = Object.entries(OPTIONS).map(([key, spec]) => {
    const { type, fallback, meaning, secret, entry } = spec as OptionSpec<unknown>;
    // For lists of entries, describe the input instead of the output, because keys with a default are optional in the file.
    const { $schema: _dialect, ...schema } =
      entry === undefined
        ? z.toJSONSchema(type, { io: 'output', unrepresentable: 'any' })
        : z.toJSONSchema(z.union([z.string(), z.array(entry)]), { io: 'input', unrepresentable: 'any' });
    return [key, { ...schema, description: meaning, ...(secret === true ? {} : { default: fallback }) }] as const;
  });
  const ofNetwork = Object.keys(OPTIONS).filter((key) => !SHARED_KEYS.has(key));
  const network = {
    type: ['object', 'null'],
    additionalProperties: false,
    properties: {
      title: { type: 'string', description: 'Name for people, in any script.' },
      ...Object.fromEntries(ofNetwork.map((key) => [key, { $ref: `#/properties/${key}` }])),
    },
  };
  const networks = {
    description: OPTIONS.networks.meaning,
    anyOf: [
      { type: 'array', items: { type: 'string' } },
      { type: 'object', additionalProperties: network },
    ],
  };
  const schema = {
    $schema: 'https://json-schema.org/draft/2020-12/schema',
    title: 'ftl.yaml',
    description: 'Configuration of FTL. Environment variables and flags override it.',
    type: 'object',
    additionalProperties: false,
    properties: { ...Object.fromEntries(properties), networks },
  };
  return `${JSON.stringify(schema, null, 2)}\n`;
}
