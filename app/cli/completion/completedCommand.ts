import type { Argument, Command, Option } from 'commander';
import { shortened } from '#base/terminalText.ts';
import { ArgumentWithFilters, type Filters } from './argumentWithFilters.ts';
import { OptionWithValues } from './optionWithValues.ts';

/** The values that a shell can offer: file names, folder names, a fixed set, or none. */
export type Value = 'file' | 'folder' | 'none' | readonly string[];

export interface CompletedOption {
  /** With its dashes. */
  readonly name: string;
  readonly description: string;
  /** Null for a switch. */
  readonly value: Value | null;
  /** Takes all words up to the next option. */
  readonly isVariadic: boolean;
}

/** A command as shells complete it. */
export interface CompletedCommand {
  readonly name: string;
  /** The names of the parent commands and this one, without the program's name, such as `ledger show`. Empty for the program itself. */
  readonly path: string;
  readonly description: string;
  readonly commands: readonly CompletedCommand[];
  readonly options: readonly CompletedOption[];
  /** The first argument; null if the command takes none. */
  readonly operand: Value | null;
  /** The filters to offer. Empty unless the command's arguments may be filters. */
  readonly filters: Filters;
}

const LONGEST_DESCRIPTION = 80;

/** The same commands and options as `--help` shows. */
export function completedCommand(command: Command, parents: readonly Command[] = []): CompletedCommand {
  const help = command.createHelp();
  const own = help.visibleOptions(command);
  // Users can also type the options of a parent command after the subcommand.
  const inherited = parents.slice(1).flatMap((parent) => parent.options);
  const [operand] = command.registeredArguments;
  const parent = parents.at(-1);
  const isHelp = parent !== undefined && command.name() === 'help';
  const siblings = isHelp ? help.visibleCommands(parent).map((one) => one.name()) : [];
  return {
    name: command.name(),
    path: [...parents, command]
      .slice(1)
      .map((one) => one.name())
      .join(' '),
    description: brief(command.description()),
    commands: help.visibleCommands(command).map((one) => completedCommand(one, [...parents, command])),
    options: isHelp ? [] : [...inherited, ...own].map(completedOption),
    operand: operand === undefined ? null : isHelp ? siblings : valueOf(operand, operand.name()),
    filters: operand instanceof ArgumentWithFilters ? operand.filters : new Map(),
  };
}

/** Returns the command and all its subcommands, recursively. */
export function withSubcommands(command: CompletedCommand): readonly CompletedCommand[] {
  return [command, ...command.commands.flatMap(withSubcommands)];
}

function completedOption(option: Option): CompletedOption {
  const placeholder = /<([\w-]+)/.exec(option.flags)?.[1];
  return {
    name: option.long ?? option.flags,
    description: brief(option.description),
    value: placeholder === undefined ? null : valueOf(option, placeholder),
    isVariadic: option.variadic,
  };
}

function valueOf(one: Option | Argument, placeholder: string): Value {
  if (one instanceof OptionWithValues) {
    return one.values;
  }
  if (one instanceof ArgumentWithFilters) {
    return Array.from(one.filters.keys(), (key) => `${key}:`);
  }
  if (one.argChoices !== undefined) {
    return one.argChoices;
  }
  if (/^(dir|folder)$/.test(placeholder)) {
    return 'folder';
  }
  // A store URL ends with the path of its file, so it is completed as a file too.
  return /^(files?|paths?|blocks|glob|url)$/.test(placeholder) ? 'file' : 'none';
}

/** Shortens a description to its first clause, so that it fits into a completion list. */
function brief(description: string): string {
  return shortened(description.replace(/(?: \(FTL_|[;.] ).*/s, '').replace(/\.$/, ''), LONGEST_DESCRIPTION);
}
