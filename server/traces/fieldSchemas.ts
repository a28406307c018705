import { z } from 'zod';
import type { Field, ValueType } from '#trace/search/field.ts';
import { FIELDS } from '#trace/search/fields.ts';
import type { FieldParameters } from '#trace/search/traceQuery.ts';
import { REPEATED } from '../http/parseInput.ts';
import { Iso, Micros } from '../http/schemas.ts';

const MAX_VALUES = 100;
const SEVERAL = {
  commas: 'Several values are repeated or comma-separated, and any of them may match',
  repeated: 'Repeat the parameter for several values',
};

/** Empty parameters are rejected, so `-`, which is not a valid channel name, selects transactions without a channel. */
export const ChannelOrNone = z
  .string()
  .max(249)
  .describe('`-`: transactions without a channel, such as `JoinChain`')
  .transform((name) => (name === '-' ? '' : name));

function valueSchema(value: ValueType): z.ZodType {
  switch (value.type) {
    case 'text':
      return (value.minLength === undefined ? z.string() : z.string().min(value.minLength)).max(value.maxLength);
    case 'choice': {
      const { values: known, others } = value;
      return others === undefined
        ? z.enum(known)
        : z.string().refine((text) => known.includes(text) || others.test(text), { params: { known } });
    }
    default:
      return {
        channel: ChannelOrNone,
        organization: z.string().max(256),
        time: Iso,
        boolean: z.enum(['true', 'false']),
        integer: z.coerce.number().int().min(0),
        number: Micros,
      }[value.type];
  }
}

function parameterSchema({ value, list }: Field, description: string | undefined): z.ZodType {
  const plain = list === undefined ? valueSchema(value) : z.array(valueSchema(value)).min(1).max(MAX_VALUES);
  const schema = description === undefined ? plain : plain.describe(description);
  if (list === 'repeated') {
    REPEATED.add(schema);
  }
  return (value.type === 'boolean' ? schema.transform((text) => text === 'true') : schema).optional();
}

/** A boolean arrives as text. */
type SchemaOf<Value> = z.ZodType<Value, Value extends boolean ? `${Value}` : Value>;

/** The parameters that select transactions. `not.code` excludes what `code` selects. */
export const FIELD_SCHEMAS = Object.fromEntries([
  ...FIELDS.map(([name, field]) => {
    const { description, list } = field;
    return [name, parameterSchema(field, list === undefined ? description : `${description}. ${SEVERAL[list]}`)];
  }),
  ...FIELDS.filter(([, field]) => field.isExcludable === true).map(([name, field]) => [
    `not.${name}`,
    parameterSchema(field, `Excludes what \`${name}\` selects`),
  ]),
]) as { [Name in keyof FieldParameters]-?: z.ZodOptional<SchemaOf<NonNullable<FieldParameters[Name]>>> };
