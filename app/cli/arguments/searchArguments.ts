import { Command, Option, type ParseOptionsResult } from 'commander';
import { terminalText } from '#base/terminalText.ts';
import { type InputIssue, parseInput } from '#server/http/parseInput.ts';
import { TraceListQuery } from '#server/traces/schemas.ts';
import { readExpression } from '#server/traces/searchExpression.ts';
import { readTraceQuery } from '#server/traces/traceConditions.ts';
import { knownOrganizations } from '#server/traces/writtenNames.ts';
import type { Field } from '#trace/search/field.ts';
import { FIELDS } from '#trace/search/fields.ts';
import { parseSearch, searchParameters } from '#trace/search/parseSearch.ts';
import { problemText, type SearchProblem } from '#trace/search/problems.ts';
import { suggestion } from '#trace/search/suggestion.ts';
import { ALIASES, FILTERS, namesOrganization, unknownKeys } from '#trace/search/tokens.ts';
import type { TraceQuery } from '#trace/search/traceQuery.ts';
import type { CommandContext } from '../api/withApi.ts';
import { ArgumentWithFilters } from '../completion/argumentWithFilters.ts';
import { OptionWithValues } from '../completion/optionWithValues.ts';
import { flagOf, issueText } from './issueText.ts';
import { FILTER_GROUP } from './helpGroups.ts';
import { moment } from './moment.ts';

type Search = ReturnType<typeof TraceListQuery.parse>;

export const repeated = (value: string, before: readonly string[] = []): readonly string[] => [...before, value];

/** A command that takes a search as its arguments, and the same filters as options. */
export class SearchCommand extends Command {
  addSearch(): this {
    const filters = FILTERS.map(({ field: { value }, filter: { keys, offers } }) => {
      return [keys[0], offers ?? (value.type === 'choice' ? value.values : [])] as const;
    });
    this.addArgument(
      new ArgumentWithFilters('[search...]', 'IDs, words and filters, as on the page', new Map(filters)),
    );
    this.optionsGroup(FILTER_GROUP);
    for (const [name, field] of FIELDS) {
      if (field.flag !== undefined) {
        this.addOption(optionOf(name, field, field.flag));
      }
    }
    this.option('--not <filter=value>', 'exclude a value of a filter, as in code=VALID; may be repeated', repeated);
    return this.optionsGroup('');
  }

  /** Recovers filters such as `-code:VALID`, because commander treats them and all following arguments as unknown options. */
  override parseOptions(args: string[]): ParseOptionsResult {
    const { operands, unknown } = super.parseOptions(args);
    const end = unknown.includes('--') ? unknown.indexOf('--') : unknown.length;
    const before = Object.groupBy(unknown.slice(0, end), (arg) =>
      /^-(?![a-z]+[:：]|[(（])/i.test(arg) ? 'option' : 'search',
    );
    return {
      operands: [...operands, ...(before.search ?? []), ...unknown.slice(end + 1)],
      unknown: before.option ?? [],
    };
  }

  get searchText(): string {
    return this.args.join(' ');
  }

  /**
   * The API's parameters for the arguments and options. Exits if they are invalid.
   * @param organizations MSP IDs, to complete abbreviated ones
   */
  readSearch(organizations: readonly string[] = []): Search {
    const { timeZone } = new Intl.DateTimeFormat().resolvedOptions();
    const parsed = parseSearch(this.searchText, { timeZone, organizations });
    if (parsed.problems.length > 0) {
      this.error(parsed.problems.map((problem) => terminalText(`error: ${terminalProblem(problem)}`)).join('\n'));
    }
    const given = optionParameters(this.opts());
    for (const [name, value] of Object.entries(searchParameters(parsed, Date.now(), timeZone))) {
      const before = given[name];
      if (Array.isArray(value)) {
        given[name] = [before ?? [], value].flat();
      } else if (before === undefined || name === 'text') {
        given[name] = typeof before === 'string' ? `${before} ${String(value)}` : String(value);
      } else {
        this.error(`error: ${flagOf(name)} and ${filterOf(name)} set the same filter. Remove one of them.`);
      }
    }
    const { issues } = readExpression((given['q'] as string | undefined) ?? '');
    const query = issues.length > 0 ? { issues } : parseInput(TraceListQuery, given);
    return 'issues' in query ? this.error(this.issueText(query.issues)) : query.data;
  }

  /**
   * The store's query for the search.
   * @param fixed parameters that the command itself sets
   */
  async readQuery({ store, contents }: CommandContext, fixed: Search = {}): Promise<TraceQuery> {
    const organizations = namesOrganization(this.searchText) ? await knownOrganizations(store) : [];
    return readTraceQuery(store, { ...this.readSearch(organizations), ...fixed }, contents);
  }

  /** Names each parameter as the user wrote it. */
  issueText(issues: readonly InputIssue[], label?: string): string {
    const options = optionParameters(this.opts());
    return issueText(issues, label, (path) =>
      path in options || this.searchText === '' ? `${flagOf(path)}:` : filterOf(path),
    );
  }

  /** Explains an empty result by a filter that does not exist; null if there is none. */
  misspelling(): string | null {
    const [key] = unknownKeys(this.searchText);
    const meant = suggestion(this.searchText);
    const sentences = [
      ...(key === undefined ? [] : [`${key} is not a filter, so it was searched for as text.`]),
      ...(meant === null ? [] : [`Did you mean '${meant}'?`]),
      ...(key !== undefined && meant === null
        ? [`Filters: ${FILTERS.map(({ name }) => filterOf(name)).join(' ')}`]
        : []),
    ];
    return sentences.length === 0 ? null : terminalText(sentences.join(' '));
  }
}

/** For the help: an example of each filter. */
export function filterExamples(): string {
  const examples = FILTERS.map(({ filter }) => `${filter.keys[0]}:${filter.example}`.padEnd(26));
  const rows = Map.groupBy(examples, (_, n) => Math.floor(n / 4));
  return Array.from(rows.values(), (row) => `  ${row.join('')}`.trimEnd()).join('\n');
}

function optionOf(name: string, { value, list }: Field, [placeholder, help]: readonly [string, string]): Option {
  const flags = `${flagOf(name)} ${placeholder}`.trim();
  const option = value.type === 'choice' ? new OptionWithValues(flags, help, value.values) : new Option(flags, help);
  if (value.type === 'time') {
    return option.argParser((text) => moment(text, value.edge));
  }
  return list === 'repeated' ? option.argParser(repeated) : option;
}

function optionParameters(options: Readonly<Record<string, unknown>>): Record<string, unknown> {
  // Translate the empty values that scripts pass and the API refuses. Empty text means no filter, and an empty channel means `-` (none).
  const read: typeof options = {
    ...options,
    text: options['text'] || undefined,
    ...(options['channel'] === '' && { channel: '-' }),
  };
  const given = FIELDS.flatMap(([name]) => (read[name] === undefined ? [] : [[name, read[name]] as const]));
  const excluded = Map.groupBy((read['not'] as readonly string[] | undefined) ?? [], (text) => text.split('=', 1)[0]);
  return {
    ...Object.fromEntries(given.map(([name, value]) => [name, value === true ? 'true' : value])),
    ...Object.fromEntries(
      [...excluded].map(([name = '', texts]) => [`not.${name}`, texts.map((text) => text.slice(name.length + 1))]),
    ),
  };
}

/** `not.startedBy` is `-org:`. */
function filterOf(parameter: string): string {
  const name = parameter.replace(/^not\./, '');
  const setter = FILTERS.find((one) => one.name === name) ?? FILTERS.find((one) => one.filter.alsoSets?.includes(name));
  const key = setter?.filter.keys[0];
  return `${name === parameter ? '' : '-'}${key ?? name}:`;
}

function terminalProblem(problem: SearchProblem): string {
  const text = problemText(problem, 'en');
  const key = /[a-z]+/.exec(problem.token)?.[0] ?? '';
  if (problem.kind !== 'value') {
    return text;
  }
  // The shell reads an unquoted `duration:>2s` as a redirection, and passes only `duration:`.
  return ALIASES[key] === 'minDurationUs'
    ? `${text} The shell reads > and < as redirections, so use quotes: '${key}:>2s'.`
    : `${text} Try ${key}:${FILTERS.find(({ name }) => name === ALIASES[key])?.filter.example}.`;
}
