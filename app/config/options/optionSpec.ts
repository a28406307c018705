import { z } from 'zod';
import { DURATION } from '#base/settings/durations.ts';

export interface OptionSpec<T> {
  readonly type: z.ZodType<T>;
  readonly fallback: NoInfer<T>;
  readonly meaning: string;
  /** The value's placeholder in the help, such as `<url>`; absent for switches. */
  readonly placeholder?: string;
  /** Accepts several values. Splits each text into them, whether it comes from a flag, a variable or the file. */
  readonly list?: (text: string) => string[];
  /** Blank text means an empty list. Without this flag it is rejected, so that an unset script variable cannot remove a guard. */
  readonly mayBeBlank?: true;
  /** Not available as a flag, because other users of the machine can read the arguments of a process. Messages do not show the value. */
  readonly secret?: true;
  /** An address whose path or query often is a token. Messages do not show the value. */
  readonly mayHoldToken?: true;
  /** The value names key files. Pasted key content is refused, because error messages show the paths. */
  readonly namesKeyFiles?: true;
  /** The value is a list, or a file that contains it. This schema validates each entry, and is also published for editors. */
  readonly entry?: z.ZodType;
}

export const option = <T>(spec: OptionSpec<T>): OptionSpec<T> => spec;
/** An option that names one file, and is empty by default. */
export const fileOption = (meaning: string) =>
  option({ type: z.string(), fallback: '', placeholder: '<file>', meaning });
export const Strings = z.array(z.string().min(1));
const DURATIONS = 'must be a number with ms, s, min, h, d, w, mo (months) or y, such as 30d or 6mo';
export const Duration = z.string(DURATIONS).regex(DURATION, DURATIONS);
export const OptionalDuration = z.union([z.literal(''), Duration], DURATIONS);
/**
 * A duration after which FTL deletes data. Two spellings are refused, because a deletion cannot be undone: `6m` is often meant as months,
 * and `0d` as no limit.
 */
export const Retention = z
  .string(DURATIONS)
  .regex(new RegExp(`^$|${DURATION.source}`), DURATIONS)
  .regex(/^(?!0+\D)/, '0 would keep nothing. To keep everything, remove the setting')
  .regex(/^(?!\d+m$)/, {
    error: ({ input }) => `m can mean months or minutes. Write ${input}o for months, or ${input}in for minutes`,
  });
export const HttpUrl = z.url({ protocol: /^https?$/, error: 'must be a URL that starts with http:// or https://' });

/** The values of a table of options. */
export type ValuesOf<Table> = { -readonly [K in keyof Table]: Table[K] extends OptionSpec<infer T> ? T : never };
