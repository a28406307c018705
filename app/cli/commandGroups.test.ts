import { Command } from 'commander';
import { expect, test } from 'vitest';
import { loadCommands } from './commandGroups.ts';

test('the help lists the commands by task, beginning with those that a new user needs', async () => {
  const program = new Command('ftl').helpCommand(false);
  (await loadCommands()).forEach((command) => program.addCommand(command));
  const groups = program.helpInformation().split('\n\n').slice(2);
  const names = groups.map((group) => group.match(/(?<=^ {2})[a-z-]+/gm) ?? []);
  expect(names[0]?.slice(0, 2)).toEqual(['start', 'doctor']);
  expect(Math.max(...names.map(({ length }) => length))).toBeLessThanOrEqual(7);
  expect(names.flat()).toEqual(program.commands.map((command) => command.name()));
});

test('loads only the command that is named', async () => {
  expect((await loadCommands('status')).map((command) => command.name())).toEqual(['status']);
});
