import { z } from 'zod';
import { FINDING_CODES } from '#trace/findings/codes.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { issueMessage } from '../http/issueTexts.ts';

const TEXTS = defineTexts('subjects', {
  unicode: ['must be valid Unicode', '必须是有效的 Unicode'],
});

const LONGEST_NAME = 512;
/** Rejects unpaired surrogates, because they cannot be encoded. */
const isWellFormed = (text: string) => text.isWellFormed();
const UNICODE = issueMessage(TEXTS.unicode());
const Name = z.string().min(1).max(LONGEST_NAME).refine(isWellFormed, UNICODE);
const Code = z.enum(FINDING_CODES);
const transaction = {
  channel: z
    .string()
    .max(249)
    .refine(isWellFormed, UNICODE)
    .describe('Empty for transactions without a channel, such as `JoinChain`'),
  txId: Name.describe('The full transaction ID'),
};

/** The subject of a decision. */
export const FindingSubject = z.discriminatedUnion('type', [
  z.strictObject({ type: z.literal('finding'), code: Code, ...transaction }).describe('A finding of one transaction'),
  z.strictObject({ type: z.literal('finding_kind'), code: Code }).describe('All findings with this code'),
  z
    .strictObject({ type: z.literal('network_finding'), id: Name.describe('As in `/network-findings`') })
    .describe('A finding about the network'),
  z.strictObject({ type: z.literal('incident'), id: Name.describe('As in `/incidents`') }).describe('An incident'),
  z
    .strictObject({ type: z.literal('rule_finding'), id: Name.describe('As in `/rules`') })
    .describe('A finding of a custom rule'),
  z
    .strictObject({ type: z.literal('entry'), id: Name.describe('As in `/worth-a-look`') })
    .describe('An entry of the list "Worth a look"'),
]);
export const Subject = z.discriminatedUnion('type', [
  z.strictObject({ type: z.literal('transaction'), ...transaction }),
  z.strictObject({ type: z.literal('identity'), id: Name.describe('ID of a node or client: `Org1MSP/User1`') }),
  ...FindingSubject.options,
]);
export type Subject = z.infer<typeof Subject>;
export type FindingSubject = z.infer<typeof FindingSubject>;

/** The fields in the order in which the journal has them. */
const FIELDS = {
  transaction: ['channel', 'txId'],
  identity: ['id'],
  finding: ['code', 'channel', 'txId'],
  finding_kind: ['code'],
  network_finding: ['id'],
  incident: ['id'],
  rule_finding: ['id'],
  entry: ['id'],
} as const satisfies Record<Subject['type'], readonly string[]>;

/** Returns the subject's text form in the journal: `finding/mvcc_conflict/mychannel/be8ab01d…`. Equal subjects have equal texts. */
export function textOfSubject(subject: Subject): string {
  const values = subject as unknown as Readonly<Record<string, string>>;
  return [subject.type, ...FIELDS[subject.type].map((field) => encodeURIComponent(values[field] ?? ''))].join('/');
}

/** Returns null for a kind of subject that only other FTL releases know. */
export function subjectOfText(text: string): Subject | null {
  const [type = '', ...values] = text.split('/');
  const fields: readonly string[] = Object.hasOwn(FIELDS, type) ? FIELDS[type as Subject['type']] : [];
  const entries = fields.map((field, n) => [field, decodeURIComponent(values[n] ?? '')] as const);
  return Subject.safeParse({ type, ...Object.fromEntries(entries) }).data ?? null;
}
