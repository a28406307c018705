// The rows that the replayed and the sent notifications share.
import type { Expected, Fault, Side } from '../recording.ts';
import { sidesOf } from '../sides.ts';
import { type Column, share } from './figures.ts';
import { gradeSide, type SideGrade, statedSides } from './judgeSide.ts';
import type { Page, SentPage } from './page.ts';

/** The organisation that reads the notifications. */
export class Member {
  readonly mspId: string;
  readonly #nodes: Expected['nodes'];

  constructor(mspId: string, nodes: Expected['nodes']) {
    this.mspId = mspId;
    this.#nodes = nodes;
  }

  rightSides(fault: Fault): readonly Side[] {
    return fault.sides?.[this.mspId] ?? sidesOf(fault, this.mspId, this.#nodes);
  }

  grade(page: Page, fault: Fault): SideGrade {
    return gradeSide(statedSides(page, this.mspId), this.rightSides(fault));
  }

  /** The stated side and its grade, in words. */
  describe(page: Page, fault: Fault): string {
    const stated = statedSides(page, this.mspId).join(' ');
    const wrong = `WRONG SIDE ${stated}, not ${this.rightSides(fault).join(' or ')}`;
    return { right: `right side ${stated}`, wrong, unknown: 'no side' }[this.grade(page, fault)];
  }
}

/** A fault with the notifications that a member got about it, oldest first. */
export interface Notified {
  readonly fault: Fault;
  readonly member: Member;
  readonly pages: readonly SentPage[];
}

export const harmsMember = ({ fault, member }: Notified): boolean =>
  !fault.quiet && fault.seenBy[member.mspId] === true;

export const hasWrongSide = ({ fault, member, pages }: Notified): boolean =>
  pages.some((page) => member.grade(page, fault) === 'wrong');

export function sideRows(faults: readonly Notified[]): Column {
  const harmful = faults.filter(harmsMember);
  const right = harmful.filter(({ fault, member, pages: [first] }) => first && member.grade(first, fault) === 'right');
  return {
    'right side in the first notification': share(right.length, harmful.length),
    'faults with a wrong side in any notification': faults.filter(hasWrongSide).length,
  };
}

export function wordsIn(messages: readonly string[]): string {
  const counts = messages.map((text) => text.match(/\S+/g)?.length ?? 0);
  const total = counts.reduce((a, b) => a + b, 0);
  return counts.length === 0 ? '–' : `${Math.round(total / counts.length)}, ${Math.max(...counts)}`;
}

export function messageRows(pages: readonly Page[], chatMessages: readonly string[]): Column {
  const count = (severity: string): number => pages.filter((page) => page.severity === severity).length;
  return {
    'words of a chat message: mean, most': wordsIn(chatMessages),
    'notifications: critical, warning, info': ['critical', 'warning', 'info'].map(count).join(', '),
  };
}
