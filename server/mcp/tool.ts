import { z } from 'zod';
import type { ContentsContext } from '../contents/contentsAccess.ts';
import type { Ask } from '../http/ask.ts';
import type { JournalContext } from '../journal/journal.ts';
import type { RulesContext } from '../rules/ownRules.ts';

export type ToolContext = JournalContext & ContentsContext & RulesContext;

/** A tool reaches data only through the API, so it shows nothing that the API would hide. */
export type ToolAsk = Ask<ToolContext>;

export interface Tool {
  readonly description: string;
  readonly inputSchema: z.ZodObject;
  /** Each field `link` of the answer is the path of a page. */
  readonly answer: (input: Record<string, unknown>, ask: ToolAsk) => Promise<{ readonly link: string }>;
}

/** Unknown arguments are refused, because an ignored filter would give a wrong count. */
export function tool<Shape extends z.ZodRawShape>(
  description: string,
  shape: Shape,
  answer: (input: z.output<z.ZodObject<Shape>>, ask: ToolAsk) => ReturnType<Tool['answer']>,
): Tool {
  return { description, inputSchema: z.strictObject(shape), answer: answer as Tool['answer'] };
}

export const MAX_ITEMS = 50;

export const optionalText = (description: string) => z.string().describe(description).optional();

export const CHANNEL = { channel: z.string().optional() };
export const TIME_RANGE = {
  from: optionalText('Start, such as 2026-11-21T08:00:00Z'),
  to: optionalText('End, exclusive'),
};
export const paging = (size: number) => ({
  limit: z.int().min(1).max(MAX_ITEMS).default(size),
  cursor: optionalText('`next` of the previous page. Keep the other arguments'),
});

/** Tools omit fields instead of selecting them, so that they pass on every caveat of the API. */
export const omit = <T extends object>(value: T, ...names: (keyof T)[]): object =>
  Object.fromEntries(Object.entries(value).filter(([name]) => !names.includes(name as keyof T)));
