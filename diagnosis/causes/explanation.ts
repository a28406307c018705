import { z } from 'zod';
import { excerptOf } from '#base/excerpt.ts';
import { INCIDENT_KIND_NAMES } from '../basics/kinds.ts';
import type { TraceReader } from '#trace/reader.ts';
import { render } from '#trace/texts/render.ts';
import { paragraph } from '#trace/texts/templates.ts';
import { Text } from '#trace/texts/text.ts';
import { redact } from '#base/redaction.ts';
import { errorsIn, type FoundError } from './errorsIn.ts';
import { nearestCauses } from './nearestCauses.ts';
import { PROGRAM_IDS, PROGRAMS } from './programs.ts';
import { settingsOfError } from './settingsOfError.ts';
import { MAX_IDS } from './transactionIds.ts';

const MAX_CAUSES = 4;

const SENTENCES = {
  title: z.string(),
  cause: z.string(),
  remedy: z.string().describe('Settings and commands are between backticks'),
  alternatives: z
    .array(z.object({ cause: z.string(), test: z.string(), remedy: z.string() }))
    .describe(
      'Possible causes that the text does not decide between, each with the test that does. `remedy` sums them up',
    ),
  releases: z.string().nullable().describe('The releases of Fabric that it concerns; null for all'),
};

export const ExplainedCause = z.object({
  id: z.string().describe('ID of the catalogue’s entry'),
  ...SENTENCES,
  line: z.string().nullable().describe('The part of the text that it is about; null for the whole text'),
  isSymptom: z.boolean().describe('The message only says that a step failed. Another message has the reason'),
  isContext: z.boolean().describe('It only wraps the error in `unexplained`, so its cause and remedy may not apply'),
  incident: z.enum(INCIDENT_KIND_NAMES).nullable().describe('The kind of incident that it shows, if any'),
  values: z.record(z.string(), z.string()).describe('What the message names, such as `address` or `limit`'),
  translations: z.object({ 'zh-CN': z.object(SENTENCES) }).describe('The texts in other languages, by language tag'),
  texts: z
    .object({ title: Text, cause: Text, remedy: Text, releases: Text.nullable() })
    .describe('The texts as IDs and values'),
});
export type ExplainedCause = z.infer<typeof ExplainedCause>;

export const ExplainedText = z.object({
  causes: z.array(ExplainedCause).describe('The most important first. Empty if the catalogue does not know the error'),
  further: z
    .array(z.object({ id: z.string(), title: z.string(), translations: z.object({ 'zh-CN': z.string() }) }))
    .describe(`The known errors beyond the ${MAX_CAUSES} in \`causes\``),
  unexplained: z
    .string()
    .nullable()
    .describe('The innermost part of an error or the last error of a log, if the catalogue does not know it'),
  context: z
    .object({ text: z.string(), translations: z.object({ 'zh-CN': z.string() }) })
    .nullable()
    .describe('Where the unexplained error happened, according to the words around it'),
  settings: z
    .array(
      z.object({
        name: z.string(),
        role: z.enum(['peer', 'orderer']),
        default: z.string().nullable().describe('In the newest release that FTL knows; null if there is none'),
      }),
    )
    .describe('For an unknown error: the settings whose words it has. They may not be its cause'),
  nearest: z
    .array(ExplainedCause)
    .describe('For an unknown error: known ones with similar words, the nearest first. They may not apply'),
  programs: z
    .array(z.object({ id: z.enum(PROGRAM_IDS), name: z.string(), translations: z.object({ 'zh-CN': z.string() }) }))
    .describe(
      'The programs that wrote the error or passed it on, nodes before clients. Empty if the text does not show them',
    ),
});
export type ExplainedText = z.infer<typeof ExplainedText>;

/** The causes of the errors in a text that somebody pasted, in sentences. */
export function explainText(pasted: string): ExplainedText {
  const text = redact(pasted);
  const { errors, unexplained, places, programs } = errorsIn(text);
  const unknown = unexplained ?? (errors.length === 0 ? text : null);
  const settings = unknown === null ? [] : settingsOfError(unknown);
  // A setting with the error's own words says more than another error with similar ones.
  const similar = unknown === null || settings.length > 0 ? [] : nearestCauses(unknown, programs);
  const nearest = similar.map((cause) => explained({ cause, line: null }));
  const where = places.length === 0 ? null : render(paragraph(...places));
  const context = where && { text: where.en, translations: { 'zh-CN': where.zh } };
  const named = programs.map((id) => ({
    id,
    name: PROGRAMS[id].name[0],
    translations: { 'zh-CN': PROGRAMS[id].name[1] },
  }));
  const further = errors.slice(MAX_CAUSES).map(({ cause: { id, title } }) => {
    const { en, zh } = render(title);
    return { id, title: en, translations: { 'zh-CN': zh } };
  });
  const causes = errors.slice(0, MAX_CAUSES).map(explained);
  return { causes, further, unexplained: quoted(unexplained), context, settings, nearest, programs: named };
}

const MAX_QUOTE = 400;

const quoted = (part: string | null): string | null =>
  part === null ? null : excerptOf((part.split('\n', 1)[0] ?? '').trim(), MAX_QUOTE);

function explained({ cause: found, line, isContext }: FoundError): ExplainedCause {
  const { id, isSymptom, incident, values, title, cause, remedy, releases } = found;
  const texts = { title, cause, remedy, releases };
  const inLanguage = (language: 'en' | 'zh') => ({
    title: render(texts.title)[language],
    cause: render(texts.cause)[language],
    remedy: render(texts.remedy)[language],
    alternatives: found.alternatives.map((one) => ({
      cause: render(one.cause)[language],
      test: render(one.test)[language],
      remedy: render(one.remedy)[language],
    })),
    releases: texts.releases === null ? null : render(texts.releases)[language],
  });
  const translations = { 'zh-CN': inLanguage('zh') };
  return {
    id,
    ...inLanguage('en'),
    line: quoted(line),
    isSymptom,
    isContext: isContext === true,
    incident,
    values,
    translations,
    texts,
  };
}

/** The transactions with these IDs. A store may know only the first 8 characters of the ID of a transaction that was never ordered. */
export async function transactionsOf(store: Pick<TraceReader, 'traces'>, ids: readonly string[]) {
  if (ids.length === 0) {
    return [];
  }
  const { items } = await store.traces({ txId: [...new Set(ids.map((id) => id.slice(0, 8)))], limit: 5 * MAX_IDS });
  return ids
    .flatMap((id) => {
      const own = items.filter(({ txId }) => txId.startsWith(id));
      // If the transaction itself is found, a trace that has only its shortened ID belongs to a different transaction.
      return own.length > 0 ? own : items.filter(({ txId, txIdPrefix }) => id.startsWith(txIdPrefix ?? txId));
    })
    .slice(0, MAX_IDS);
}
