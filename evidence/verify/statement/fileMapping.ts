import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import type { ExportedMapping } from '#ledger/assets/chooseMapping.ts';
import { AssetEntry, type Mapping } from '#ledger/assets/mapping.ts';
import { SHIPPED_MAPPINGS } from '#ledger/assets/shippedMappings.ts';
import { LIMITS, type Manifest } from '../../format.ts';
import type { Report } from '../report.ts';

/** `AssetEntry` checks these fields, as it does in `ftl.yaml`. */
const Rules = z.unknown().optional();

/** It is strict, because a field that this release does not know may change what the rules mean. */
const FileMapping = z.strictObject({
  name: z.string(),
  isConfigured: z.boolean(),
  kind: Rules,
  transfers: Rules,
  holdings: Rules,
  nobody: Rules,
  moving: z.array(z.string()).optional(),
  hasSelfPayments: z.literal(true).optional(),
} satisfies Record<keyof ExportedMapping, z.ZodType>);

/**
 * Returns the mapping with which the exporter read the blocks, and shows it to the reader. Null if it cannot be used.
 * @param name the mapping that the statement's table names. Files of release 0.3.0 say nothing else about it
 */
export function fileMapping({ statement }: Pick<Manifest, 'statement'>, name: string, report: Report): Mapping | null {
  const shipped = SHIPPED_MAPPINGS.find((one) => one.name === name);
  const mapping = statement === undefined ? shipped : checked(statement.mapping, report);
  if (mapping === undefined) {
    report.add('stated', 'mapping', `The file does not contain the rules of the mapping "${name}".`);
  }
  if (!mapping) {
    return null;
  }
  if (mapping.name !== name) {
    report.fail('statement_table', `The statement names the mapping "${name}", but the file has "${mapping.name}".`);
  }
  const isShipped = shipped !== undefined && isDeepStrictEqual(rulesOf(mapping), rulesOf(shipped));
  const which = isShipped
    ? `the mapping ${name}, which FTL ships`
    : `a mapping that ${shipped === undefined ? 'FTL does not ship' : `differs from FTL's mapping ${name}`}`;
  report.add(
    'stated',
    'mapping',
    `The exporter chose ${which}. It decides what the amounts mean, so check that it fits the chaincode: ${rulesOf(mapping).join('; ')}.`,
  );
  if (mapping.moving !== undefined) {
    const attributes = mapping.moving.map((one) => JSON.stringify(one)).join(', ');
    report.add(
      'stated',
      'mapping',
      `An item stays the same when these attributes of its key change (position/length type): ${attributes}.`,
    );
  }
  return isShipped ? { ...shipped, ...mapping } : mapping;
}

const problemOf = ({ issues: [issue] }: z.ZodError) => [...(issue?.path ?? []), issue?.message].join(' ');

function checked(content: unknown, report: Report): Mapping | null {
  const refuse = (why: string): null => {
    report.add('missing', 'mapping', `This FTL cannot use the mapping in the file: ${why}.`);
    return null;
  };
  if (JSON.stringify(content).length > LIMITS.mappingBytes) {
    return refuse(`it exceeds ${LIMITS.mappingBytes} bytes`);
  }
  const whole = FileMapping.safeParse(content);
  if (!whole.success) {
    return refuse(problemOf(whole.error));
  }
  const { kind, transfers, holdings, nobody, isConfigured: _, hasSelfPayments: _self, ...rest } = whole.data;
  const entry = AssetEntry.safeParse({ chaincode: 'any', kind, transfers, holdings, nobody });
  if (!entry.success) {
    return refuse(problemOf(entry.error));
  }
  const { data } = entry;
  return {
    ...rest,
    kind: data.kind ?? 'balances',
    transfers: data.transfers,
    holdings: data.holdings,
    nobody: data.nobody,
  };
}

const ruleText = (rule: object) =>
  `{${Object.entries(rule)
    .map(([field, value]) => `${field}: ${JSON.stringify(value)}`)
    .toSorted()
    .join(', ')}}`;

/** The rules in the notation of `ftl.yaml`. */
function rulesOf({ kind, holdings, transfers = [], nobody }: Mapping): string[] {
  return [
    `kind: ${kind}`,
    ...(nobody === undefined ? [] : [`nobody: ${JSON.stringify(nobody)}`]),
    ...(holdings === undefined ? [] : [`holdings: ${ruleText(holdings)}`]),
    ...transfers.map((rule) => `transfers: ${ruleText(rule)}`),
  ];
}
