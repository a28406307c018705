import { Command } from 'commander';
import { addOptions, optionsOf, STORE_OPTIONS } from '../arguments/commandOptions.ts';

export function mcpCommand(): Command {
  const command: Command = new Command('mcp')
    .description('Serve read-only tools to an assistant (Model Context Protocol) on standard input and output')
    .option(
      '--show-contents',
      'let the assistant see and search the stored contents of transactions, and the errors of chaincodes',
    );
  return addOptions(command, [...STORE_OPTIONS, 'rules', 'assets', 'publicUrl'])
    .addHelpText('after', '\nExamples:\n  ftl mcp --store sqlite:ftl-data/ftl.db --public-url https://ftl.example.com')
    .action(async ({ showContents = false }: { showContents?: boolean }) => {
      const { serveMcp } = await import('../serving/serveMcp.ts');
      await serveMcp(optionsOf(command).options, showContents);
    });
}
