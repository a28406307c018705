import { inspect } from 'node:util';
import { Command } from 'commander';
import type { Ask } from '#server/http/ask.ts';
import type { InputOf } from '#server/http/signature.ts';
import { requireIncident } from '#server/incidents/findIncidents.ts';
import { getIncident, listIncidents } from '#server/incidents/routes.ts';
import type { JournalContext } from '#server/journal/journal.ts';
import { INCIDENT_KIND_NAMES } from '#diagnosis/basics/kinds.ts';
import { shownIncidents } from '#diagnosis/incidents/readIncidents.ts';
import { checkFlags } from '../api/checkFlags.ts';
import { withApi } from '../api/withApi.ts';
import { addOptions, optionsOf, STORE_OPTIONS } from '../arguments/commandOptions.ts';
import { OptionWithValues } from '../completion/optionWithValues.ts';
import { drawIncident, drawIncidents, outputDrawing } from '../status/incidentDrawing.ts';
import { issueText } from '../arguments/issueText.ts';
import { moment } from '../arguments/moment.ts';
import { terminalJson, terminalText } from '#base/terminalText.ts';

const PAGE_SIZE = 1000;

export function incidentsCommand(): Command {
  const command: Command = new Command('incidents')
    .description('List incidents, the open ones first, or show one with its evidence')
    .argument('[id]', 'ID of the incident to show')
    .option('--json', 'print one JSON object per line')
    .option('--open', 'only open incidents')
    .option('--channel <name>', 'filter by channel; incidents of a whole node are included')
    .option('--node <name>', 'filter by a node at fault or under suspicion')
    .addOption(new OptionWithValues('--kind <kind>', 'filter by kind, such as quorum_lost', INCIDENT_KIND_NAMES))
    .option(
      '--from <time>',
      'only incidents that were open at or after this time: a date, an ISO 8601 time, or an age such as 15min, 1h or 7d',
      (text) => moment(text, 'start'),
    )
    .option('--to <time>', 'only incidents that started before this time', (text) => moment(text, 'end'));
  return addOptions(command, STORE_OPTIONS)
    .addHelpText(
      'after',
      `
Examples:
  ftl incidents
  ftl incidents --from 7d --kind node_down,node_frozen
  ftl incidents --json | jq -r '[.from, .kind, .cause] | @tsv'

\`ftl traces --incident ID\` lists the affected transactions.

Exit status: 0, even if an incident is open (see ftl status); 1 for an unknown ID or kind.`,
    )
    .action(async (id: string | undefined) => {
      const { json, open, channel, node, kind, from, to } = command.opts<Record<string, unknown>>();
      const filter = checkFlags(command, listIncidents, { open, channel, node, kind, from, to });
      const isFiltered = Object.values(filter).some((value) => value !== undefined);
      if (id !== undefined && isFiltered) {
        command.error('error: give either an ID or filters');
      }
      await withApi(optionsOf(command, STORE_OPTIONS).options, async (ask, { store }) => {
        const report = await shownIncidents(store);
        // All answers use this report, because a derivation may take seconds, and the notes must describe the listed incidents.
        Object.assign(store, { incidents: async () => report });
        for (const [check, error] of report.failedChecks ?? []) {
          const stack = inspect(error)
            .split('\n')
            .map((line) => terminalText(line))
            .join('\n');
          process.stderr.write(
            `Note: The diagnosis is incomplete, because the check ${check} failed. Please report this bug in FTL:\n${stack}\n`,
          );
        }
        // An empty ID is unknown like any other, whereas the operation would call it invalid.
        const current = id === undefined ? null : requireIncident(report, id).id;
        const incidents =
          current === null ? await allIncidents(ask, filter) : [await ask(getIncident, { id: current })];
        if (current !== null && current !== id) {
          process.stderr.write(`Note: incident ${id} was merged into ${current}.\n`);
        }
        const drawing = outputDrawing();
        if (json === true) {
          process.stdout.write(incidents.map((incident) => `${terminalJson(incident)}\n`).join(''));
        } else if (incidents[0] === undefined) {
          const none = isFiltered ? 'No matching incidents.' : 'No incidents.';
          process.stderr.write(`${none} \`ftl status\` shows what FTL can see.\n`);
        } else {
          process.stdout.write(
            id === undefined
              ? drawIncidents(incidents, report.at, drawing)
              : drawIncident(incidents[0], report.at, drawing),
          );
        }
      });
    });
}

/** The incidents of all pages. Unknown names are noted on standard error. */
async function allIncidents(ask: Ask<JournalContext>, filter: InputOf<typeof listIncidents>) {
  let page = await ask(listIncidents, { ...filter, limit: PAGE_SIZE });
  if (page.notices !== undefined) {
    process.stderr.write(`${issueText(page.notices, 'Note')}\n`);
  }
  const incidents = page.items;
  while (page.next !== null) {
    page = await ask(listIncidents, { ...filter, limit: PAGE_SIZE, cursor: page.next });
    incidents.push(...page.items);
  }
  return incidents;
}
