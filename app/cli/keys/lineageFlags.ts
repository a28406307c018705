import { type Command, Option } from 'commander';
import { wholeNumber } from '../arguments/commandOptions.ts';

export interface LineageFlags {
  readonly madeFrom?: true;
  readonly wentInto?: true;
  readonly recall?: true;
  readonly fields?: true;
  readonly depth?: number;
  readonly life?: number;
  readonly steps?: number;
  readonly includeGroup?: string;
  readonly excludeGroup?: string;
  readonly inputField?: string;
  readonly outputField?: string;
  readonly referenceField?: string;
  readonly holderField?: string;
  readonly quantityField?: string;
}

const QUESTIONS = [
  ['--made-from', 'madeFrom', 'show the records that this record was made from'],
  ['--went-into', 'wentInto', 'show the records that it went into'],
  ['--recall', 'recall', 'list the existing records that descend from it, and the other connected records'],
  ['--fields', 'fields', 'list the fields that name records, and what FTL takes them to mean'],
] as const;

const CHOICES = [
  ['--input-field', 'inputField', 'field that names what its record was made from'],
  ['--output-field', 'outputField', 'field that names what its record went into'],
  ['--reference-field', 'referenceField', 'field that only refers to a record, and is not followed'],
  ['--holder-field', 'holderField', "field that names a record's holder"],
  ['--quantity-field', 'quantityField', "field with a record's quantity"],
  ['--include-group', 'includeGroup', 'group of connected records that belongs to the recall'],
  ['--exclude-group', 'excludeGroup', 'group of connected records that does not belong to it'],
] as const;

export const asksLineage = (flags: LineageFlags): boolean => QUESTIONS.some(([, name]) => flags[name]);

export const hasLineageDetails = (flags: LineageFlags): boolean =>
  (flags.depth ?? flags.life ?? flags.steps) !== undefined || CHOICES.some(([, name]) => flags[name] !== undefined);

export function addLineageFlags(command: Command): void {
  for (const [flag, name, description] of QUESTIONS) {
    const others = QUESTIONS.map(([, other]) => other).filter((other) => other !== name);
    command.addOption(
      new Option(flag, description).conflicts([...others, 'collection', 'block', 'only', 'checkValue']),
    );
  }
  command.option('--depth <number>', 'follow at most this many links', wholeNumber(1, 1_000_000));
  command.option(
    '--life <number>',
    'which of the records that have had this key (default: the last)',
    wholeNumber(1, 1_000_000_000),
  );
  command.option('--steps <number>', 'with --recall, list the connected records up to this step', wholeNumber(1, 1000));
  for (const [flag, , description] of CHOICES) {
    command.option(
      `${flag} <${flag.split('-').at(-1)}>`,
      `${description}; repeatable`,
      (next: string, earlier?: string) => (earlier ? `${earlier},${next}` : next),
    );
  }
}
