import { Command } from 'commander';
import { collectAttribute } from '../identity/attributeArguments.ts';
import { folderOption, jsonOption } from '../localnet/networkOptions.ts';

const runs = () => import('../localnet/users.ts');

export function addUserCommand(): Command {
  return new Command('add-user')
    .description('Issue the identity of a new user, with attributes that chaincode can read')
    .argument('<name>', 'name of the user, such as alice or alice@org2.example.com')
    .option('--org <name>', 'organisation (default: the first one with peers)')
    .option('--attribute <name=value>', 'attribute in the certificate; repeatable', collectAttribute)
    .option('--admin', 'make the user an administrator of the organisation')
    .addOption(folderOption())
    .addOption(jsonOption())
    .addHelpText(
      'after',
      `
Examples:
  ftl network add-user alice --attribute role=auditor
  ftl network add-user bob --org Org2 --admin`,
    )
    .action(async (name: string, flags) => (await runs()).addUserRun(name, flags));
}

export function revokeUserCommand(): Command {
  return new Command('revoke-user')
    .description("Revoke a user's certificate in all channels of its organisation, on a running network")
    .argument('<name>', 'name of the user, such as alice or alice@org2.example.com')
    .option('--org <name>', "organisation (default: the user's organisation)")
    .addOption(folderOption())
    .addOption(jsonOption())
    .addHelpText(
      'after',
      `
Example:
  ftl network revoke-user alice

For an administrator, the organisation's peers restart one by one. After an interruption, run the command again.`,
    )
    .action(async (name: string, flags) => (await runs()).revokeUserRun(name, flags));
}
