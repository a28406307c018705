import { quantityText } from '#ledger/assets/transferText.ts';
import type { Account } from '#ledger/names/account.ts';
import { accountLabel } from '#ledger/names/accountLabel.ts';
import { cannotTell } from '#ledger/wording/certainty.ts';
import { blocksText } from '#ledger/wording/periodText.ts';
import { withShortNames } from '#ledger/wording/shortNames.ts';
import { shownText } from '../../shared/assets/transferParts.tsx';
import { boxLine, boxWidth } from '../../shared/graph/textBox.ts';
import { pathTexts } from '../../shared/assets/pathTexts.ts';
import { assetTexts } from '../texts.ts';
import { shareOfLargest } from './share.ts';
import { type Direction, DIRECTIONS, type Flow, type Step, type Trail } from './trail.ts';

/** The sizes are in pixels. */
export const BOX_HEIGHT = 72;
/** The centre of the first row. G6 does not centre a drawing whose middle is at y = 0, and cuts off its upper half. */
const TOP = BOX_HEIGHT / 2;
const ROW = 80;
const GAP = 44;
/** A box has less room than a table, so it shortens names sooner. */
const MAX_NAME = 32;
/** This leaves room for a name with its checksum, or an amount of such an asset. */
const MAX_LETTERS = 72;
/** The tables below the graph have the smaller flows. */
const DRAWN_FLOWS = 4;

/** A flow of a step, by their positions. */
export interface Choice {
  readonly direction: Direction;
  readonly depth: number;
  readonly index: number;
}

export interface Box {
  readonly id: string;
  /** The position of its centre. */
  readonly x: number;
  readonly y: number;
  readonly width: number;
  /** A flow has four lines: name, organisation, amount and blocks. */
  readonly lines: readonly string[];
  readonly look: 'start' | 'followed' | 'plain' | 'note';
  /** What a click follows. */
  readonly choice?: Choice;
}

export interface Arrow {
  readonly from: Box;
  readonly to: Box;
  readonly share: number;
  readonly isFollowed: boolean;
}

const { text } = assetTexts;
const fitted = (line: string) => boxLine(line, MAX_LETTERS);

/** The organisation gets its own line, so that more steps fit side by side. */
function nameLines(account: Account): string[] {
  const label = accountLabel(withShortNames(account, MAX_NAME));
  const at = account.identity === null ? -1 : label.lastIndexOf(' (');
  return at < 0 ? [label, ''] : [label.slice(0, at), label.slice(at + 1)];
}

function linesOf(flow: Flow, step: Step, direction: Direction): string[] {
  const name =
    flow.account === null ? [pathTexts.text(direction === 'back' ? 'mint' : 'burn'), ''] : nameLines(flow.account);
  const when = flow.count === 1 ? shownText(blocksText(flow)) : text('transferCount', { count: flow.count });
  return [...name, shownText(quantityText(withShortNames(flow, MAX_NAME), step)), when].map((line) => fitted(line));
}

/** Gives each step a column with its largest flow at the top. Money flows from left to right. */
export function layoutTrail(trail: Trail) {
  const name = nameLines(trail.back[0]!.account)
    .filter(Boolean)
    .map((line) => fitted(line));
  const start: Box = { id: 'start', x: 0, y: TOP, width: boxWidth(name), lines: name, look: 'start' };
  const all = [...trail.back, ...trail.forward].flatMap(({ flows }) => flows);
  const boxes = [start];
  const arrows: Arrow[] = [];
  for (const direction of DIRECTIONS) {
    let parent = start;
    for (const [depth, step] of trail[direction].entries()) {
      const column = columnOf(step, direction, depth, parent);
      for (const { box, flow } of column) {
        boxes.push(box);
        if (flow !== undefined) {
          const comparable = all.filter(({ asset }) => asset === flow.asset).map(({ amount }) => amount);
          const [from, to] = direction === 'back' ? [box, parent] : [parent, box];
          arrows.push({
            from,
            to,
            share: shareOfLargest(flow.amount, comparable),
            isFollowed: box.look === 'followed',
          });
        }
      }
      parent = column.find(({ box }) => box.look === 'followed')?.box ?? parent;
    }
  }
  const edges = boxes.flatMap(({ x, width }) => [x - width / 2, x + width / 2]);
  return {
    boxes,
    arrows,
    width: Math.max(...edges) - Math.min(...edges),
    height: Math.max(...boxes.map(({ y }) => y)) - TOP + BOX_HEIGHT,
  };
}

function columnOf(step: Step, direction: Direction, depth: number, parent: Box): { box: Box; flow?: Flow }[] {
  const drawn = step.flows
    .map((flow, index) => ({ flow, index, lines: linesOf(flow, step, direction) }))
    .filter(({ index }) => index < DRAWN_FLOWS || index === step.chosen);
  const more = step.flows.length - drawn.length + step.more;
  const note =
    drawn.length === 0
      ? [text(cannotTell(step) === null ? 'none' : 'cannotTell')]
      : more > 0
        ? [text('moreAccounts', { count: more })]
        : [];
  const width = boxWidth([...drawn.flatMap(({ lines }) => lines), ...note]);
  const x = parent.x + (direction === 'back' ? -1 : 1) * (GAP + (parent.width + width) / 2);
  const inRow = (row: number) => ({
    id: `${direction} ${depth} ${row}`,
    x,
    y: drawn.length === 0 ? parent.y : TOP + row * ROW,
    width,
  });
  const column = drawn.map(({ flow, index, lines }, row) => {
    const look = index === step.chosen ? 'followed' : 'plain';
    const box: Box = {
      ...inRow(row),
      lines,
      look,
      ...(flow.account !== null && { choice: { direction, depth, index } }),
    };
    return { box, flow };
  });
  return note.length === 0 ? column : [...column, { box: { ...inRow(drawn.length), lines: note, look: 'note' } }];
}
