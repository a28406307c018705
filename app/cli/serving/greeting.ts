import { searchPath } from '#trace/pagePaths.ts';

/** The three ways into the demonstration, which its overview offers too. */
export const greeting = (url: string): string =>
  [
    '',
    'Three ways in:',
    `  Follow a transaction        ${url}${searchPath('state:valid')}`,
    `  See what a regulator sees   ${url}/dashboard`,
    `  Break something, repair it  ${url}/`,
    '',
  ].join('\n');
