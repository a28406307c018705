import { z } from 'zod';
import { EvidenceError } from '../evidenceError.ts';
import { ExportedTransaction, FORMAT, FORMAT_VERSION, LIMITS, Manifest, Missing, Part } from '../format.ts';
import { isWithinJsonLimits } from '../jsonLimits.ts';

const Head = z.object({ format: z.literal(FORMAT), version: z.int().min(1) });
const List = z.custom<unknown[]>(Array.isArray, 'must be a list');
/** The lists are checked one element at a time, because Zod would collect the errors of all elements. */
const Outline = Manifest.extend({ transactions: List, parts: List, missing: List });

/** @throws EvidenceError `not_evidence`, `newer_version`, `bad_archive`, `too_large` */
export function readManifest(bytes: Buffer): Manifest {
  if (!isWithinJsonLimits(bytes)) {
    throw new EvidenceError('too_large', 'The list of files in the evidence file has more entries than FTL writes.');
  }
  let content: unknown;
  try {
    content = JSON.parse(bytes.toString('utf8'));
  } catch (cause) {
    throw new EvidenceError('bad_archive', 'The list of files in the evidence file is damaged.', { cause });
  }
  const head = Head.safeParse(content);
  if (!head.success) {
    throw new EvidenceError('not_evidence', 'The file is not an FTL evidence file.');
  }
  if (head.data.version > FORMAT_VERSION) {
    throw new EvidenceError(
      'newer_version',
      `The evidence file has version ${head.data.version}, but this FTL supports only versions up to ${FORMAT_VERSION}. Use a newer FTL.`,
    );
  }
  const outline = parsed(Outline, content, []);
  return {
    ...outline,
    transactions: parsedList(ExportedTransaction, outline.transactions, 'transactions', LIMITS.transactions),
    parts: parsedList(Part, outline.parts, 'parts', LIMITS.parts),
    missing: parsedList(Missing, outline.missing, 'missing', LIMITS.parts),
  };
}

function parsedList<T>(schema: z.ZodType<T>, list: readonly unknown[], name: string, max: number): T[] {
  if (list.length > max) {
    throw new EvidenceError(
      'too_large',
      `The evidence file has ${list.length} entries in "${name}", more than the limit of ${max}.`,
    );
  }
  return list.map((one, index) => parsed(schema, one, [name, index]));
}

function parsed<T>(schema: z.ZodType<T>, value: unknown, path: readonly (string | number)[]): T {
  const result = schema.safeParse(value);
  if (!result.success) {
    const [issue] = result.error.issues;
    throw new EvidenceError(
      'bad_archive',
      `The list of files in the evidence file is not valid: ${[...path, ...(issue?.path ?? [])].join('.')}: ${issue?.message}`,
    );
  }
  return result.data;
}
