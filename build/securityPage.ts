import { PROTECTED_ROOTS } from '#server/access/accessControl.ts';
import { methodOf } from '#server/http/operation.ts';
import { OPERATIONS } from '#server/operations.ts';
import { PUBLIC_PATHS } from '#server/app.ts';
import { withGeneratedPart } from './generatedPart.ts';

/** `docs/operate/security.md`, with the public paths taken from the access control. The rest of the page is written manually. */
export function securityPage(): string {
  const roots = PROTECTED_ROOTS.map((root) => `\`/${root}\``).join(', ');
  const rows = OPERATIONS.filter(({ path }) => PUBLIC_PATHS.has(path)).map(
    (operation) => `| \`${methodOf(operation).toUpperCase()} ${operation.path}\` | ${operation.summary} |`,
  );
  const part = [
    `Requests at and below ${roots} need sign-in, also below \`/networks/NAME\`, except these:`,
    '',
    '| request | answer |',
    '| --- | --- |',
    ...rows,
  ];
  return withGeneratedPart('docs/operate/security.md', part);
}
