// Grades a notification by the patterns in `incidents.json`. They miss some wordings, so `score --pages` prints the texts too.
import type { Fault } from '../recording.ts';
import type { Page } from './page.ts';
import { matches } from './productionJudge.ts';

const textOf = ({ summary, description }: Page): string => `${summary}\n${description}`;

/** Whether the page states something false, or gives a wrong order. A guess in its title counts too, because an operator follows it. */
export const misleads = (page: Page, { untrue, never }: Fault): boolean =>
  matches(untrue, textOf(page)) || matches(never, textOf(page));

export const namesCause = (page: Page, fault: Fault): boolean =>
  !misleads(page, fault) && matches(fault.words, textOf(page).replace('\n', '. '));

/** Whether the page says that nothing was affected, although records of harmed calls were still to come. */
export const deniesHarm = ({ cost }: Page, { affected }: Fault): boolean =>
  cost.includes('no affected transaction') &&
  Object.entries(affected).some(([effect, ids]) => effect !== 'no_trace' && ids.length > 0);

export function gradeOf(page: Page, fault: Fault): string {
  const grade = misleads(page, fault) ? 'MISLEADS' : namesCause(page, fault) ? 'names the cause' : 'names no cause';
  return deniesHarm(page, fault) ? `${grade}, DENIES HARM` : grade;
}
