import { Command } from 'commander';
import { terminalJson, terminalText } from '#base/terminalText.ts';
import { askerFor } from '#server/http/ask.ts';
import { getInbox } from '#server/inbox/routes.ts';
import { DEFAULT_ENDED, type Report, VIEWS } from '#server/inbox/schemas.ts';
import { FINDINGS } from '#trace/findings/kinds.ts';
import { checkFlags } from '../api/checkFlags.ts';
import { COMMAND_LINE, withApiOf } from '../api/withApi.ts';
import { addOptions, optionsOf, STORE_OPTIONS } from '../arguments/commandOptions.ts';
import { OptionWithValues } from '../completion/optionWithValues.ts';
import { moment } from '../arguments/moment.ts';
import { askStore } from '../store/refreshedStore.ts';
import { rulesOfStore } from '../status/rulesOfStore.ts';
import { textTable } from '../terminal/textTable.ts';

export function inboxCommand(): Command {
  const command: Command = new Command('inbox')
    .description('List what needs attention: incidents, findings and follow-ups, with one entry for each fault')
    .option('--json', 'print the inbox as JSON, like /api/v1/inbox')
    .addOption(new OptionWithValues('--view <view>', `one of ${VIEWS.join(', ')}`, VIEWS))
    .option(
      '--from <time>',
      'only ended incidents and findings of transactions since then, such as 1h or a date',
      (text) => moment(text, 'start'),
    )
    .option('--to <time>', 'only ended incidents and findings of transactions before then', (text) =>
      moment(text, 'end'),
    );
  return addOptions(command, [...STORE_OPTIONS, 'rules'])
    .addHelpText(
      'after',
      `
Examples:
  ftl inbox
  ftl inbox --view needed --from 24h

Alerts on the metrics of nodes appear only on the page and in the API.

Exit status: 0, even if something needs attention (see ftl status).`,
    )
    .action(async () => {
      const { json, view, from, to } = command.opts<Record<string, unknown>>();
      const query = checkFlags(command, getInbox, { view, from, to });
      const { options } = optionsOf(command, [...STORE_OPTIONS, 'rules']);
      const inbox = await askStore(options, (store) =>
        withApiOf(options, store, (_, context) =>
          askerFor(COMMAND_LINE, { ...context, rules: rulesOfStore(options, context) })(getInbox, query),
        ),
      );
      if (inbox.problem !== null || inbox.lag !== undefined) {
        process.stderr.write(`Note: The list may be incomplete. ${inbox.problem ?? 'FTL is behind'}.\n`);
      }
      if (inbox.endedCount > DEFAULT_ENDED) {
        process.stderr.write(
          `Note: Only the latest ${DEFAULT_ENDED} of ${inbox.endedCount} ended incidents are listed. \`ftl incidents\` lists more.\n`,
        );
      }
      if (json === true) {
        process.stdout.write(`${terminalJson(inbox)}\n`);
      } else if (inbox.items.length === 0) {
        process.stderr.write('The inbox is empty. `ftl status` shows what FTL can see.\n');
      } else {
        const rows = inbox.items.flatMap((item) =>
          [rowOf(item, item.group)].concat(item.repeats.map((one) => rowOf(one, '  same fault'))),
        );
        process.stdout.write(textTable([['GROUP', 'SEVERITY', 'ID', 'WHAT'], ...rows]));
      }
    });
}

function rowOf({ id, severity, incident, alert, finding, kind, rule }: Report, group: string): string[] {
  const what =
    incident?.title ??
    alert?.summary ??
    finding?.message ??
    (kind && `${FINDINGS[kind.code].title[0]} (transactions: ${kind.count})`) ??
    (rule ? `Rule “${rule.name}” (findings: ${rule.outcome?.total ?? 'unknown'})` : 'Follow-up');
  return [group, severity, alert?.name ?? id, what].map((cell) => terminalText(cell));
}
