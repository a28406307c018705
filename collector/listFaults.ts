import type { z } from 'zod';

/** Describes the errors in a configured list, each with its entry. @param whole the name for errors outside all entries */
export function listFaults({ issues }: z.ZodError, whole: string): string {
  const faults = issues.map(({ path: [index, ...rest], message }) => {
    const field = rest.length > 0 ? `, ${rest.join('.')}` : '';
    return `${typeof index === 'number' ? `entry ${index + 1}${field}` : whole}: ${message}`;
  });
  return faults.join('; ');
}
