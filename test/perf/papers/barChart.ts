export interface Series {
  readonly name: string;
  /** One value for each group. Null draws no bar. */
  readonly values: readonly (number | null)[];
  /** An index of the palette. By default, the position of the series. */
  readonly colour?: number;
  /** A paper's figures are drawn as outlines. */
  readonly isPublished?: boolean;
}

export interface BarChart {
  /** Names the quantity and its unit. */
  readonly title: string;
  readonly groups: readonly string[];
  readonly series: readonly Series[];
}

/** The background is transparent, so each colour has a contrast of at least 3:1 on both white and black. */
const PALETTE = ['#2f81d6', '#d1720b', '#23996b', '#b563c9'];
const INK = '#777f88';
const WIDTH = 720;
const [TOP, BOTTOM, HEIGHT] = [72, 222, 248];
const MARGIN = 8;
const MAX_BAR = 48;
/** An estimate, because the reader's system chooses the font. */
const CHARACTER = 7;

/** Formats three significant digits, which is more than the repeatability of any measurement here. */
export function figure(value: number): string {
  return value.toLocaleString('en-US', { maximumSignificantDigits: 3 });
}

export const exact = (value: number): string => value.toLocaleString('en-US');

const at = (value: number): string => String(Math.round(value * 10) / 10);
const text = (x: number, y: number, content: string, attributes = 'text-anchor="middle"'): string =>
  `<text x="${at(x)}" y="${at(y)}" ${attributes}>${content}</text>`;

function box(x: number, y: number, width: number, height: number, one: Series, index: number): string {
  const colour = PALETTE[one.colour ?? index];
  const paint = one.isPublished === true ? `fill="none" stroke="${colour}" stroke-width="1.5"` : `fill="${colour}"`;
  return `<rect x="${at(x)}" y="${at(y)}" width="${at(width)}" height="${at(height)}" ${paint}/>`;
}

/** Groups of bars that start at zero, each with its value. The texts must not contain markup. */
export function barChart({ title, groups, series }: BarChart): string {
  const highest = Math.max(...series.flatMap(({ values }) => values.map((value) => value ?? 0)));
  const groupWidth = (WIDTH - 2 * MARGIN) / groups.length;
  const bar = Math.min(MAX_BAR, (groupWidth * 0.9) / series.length);
  const centreOf = (group: number): number => MARGIN + (group + 0.5) * groupWidth;
  const lines = [text(MARGIN, 18, title, 'font-size="14" font-weight="bold"')];
  let left = MARGIN;
  for (const [index, one] of series.entries()) {
    lines.push(box(left, 31, 11, 11, one, index), text(left + 16, 41, one.name, 'text-anchor="start"'));
    left += 32 + one.name.length * CHARACTER;
    for (const [group, value] of one.values.entries()) {
      if (value !== null) {
        const drawn = series.filter(({ values }) => values[group] !== null);
        const x = centreOf(group) + (drawn.indexOf(one) - drawn.length / 2) * bar;
        const height = (value / highest) * (BOTTOM - TOP);
        const label = one.isPublished === true ? exact(value) : figure(value);
        lines.push(
          box(x + 2, BOTTOM - height, bar - 4, height, one, index),
          text(x + bar / 2, BOTTOM - height - 5, label, 'text-anchor="middle" font-size="10"'),
        );
      }
    }
  }
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${WIDTH}" height="${HEIGHT}" viewBox="0 0 ${WIDTH} ${HEIGHT}" role="img" font-family="Helvetica, Arial, sans-serif" font-size="12" fill="${INK}">`,
    `<title>${title}</title>`,
    ...lines,
    `<path d="M${MARGIN} ${BOTTOM}H${WIDTH - MARGIN}" stroke="${INK}"/>`,
    ...groups.map((name, group) => text(centreOf(group), BOTTOM + 18, name)),
    '</svg>\n',
  ].join('\n');
}
