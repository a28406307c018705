import { terminalText } from '#base/terminalText.ts';

/** A document as data. The page and the HTML file show the same tree, and neither reads a string as markup. */
export type Markup = string | Tag;

export interface Tag {
  readonly name: string;
  /** `href` is a path of FTL's pages. */
  readonly attributes: Readonly<Record<string, string | number>>;
  readonly children: readonly Markup[];
}

export type Content = Markup | false | readonly Content[];

function flatten(content: Content): Markup[] {
  if (typeof content === 'string') {
    // Escape control characters, because names come from users and must not reverse the direction of the text after them.
    return [terminalText(content)];
  }
  return content === false ? [] : 'name' in content ? [content] : content.flatMap(flatten);
}

/** @param selector such as `p` or `p.note` */
export function tag(selector: string, content: Content = [], attributes: Tag['attributes'] = {}): Tag {
  const [name = '', ...classes] = selector.split('.');
  const named = classes.length > 0 && { class: classes.map((one) => `doc-${one}`).join(' ') };
  return { name, attributes: { ...named, ...attributes }, children: flatten(content) };
}

export const section = (title: string, ...content: Content[]): Tag => tag('section', [tag('h2', title), content]);

/** Limits the content to this many lines in print, which bounds the number of pages. */
export const lines = (count: 1 | 2 | 4 | 6, content: Content): Tag => tag(`div.lines${count}`, content);

/** @param count of the transactions that the path lists, as the page's `<Figure>` gives it */
export const linked = (text: string, path: string | null, count?: number): Content =>
  path === null ? text : tag('a', text, { href: path, ...(count !== undefined && { 'data-figure': count }) });

export type Column = readonly [heading: string, percent: number, kind?: 'number' | undefined];

/** Returns nothing if there are no rows. */
export function table(columns: readonly Column[], rows: readonly (readonly Content[])[]): Tag | false {
  const cell = (name: string, n: number) => (columns[n]?.[2] === 'number' ? `${name}.number` : name);
  const headings = columns.map(([heading, percent], n) =>
    tag(cell('th', n), heading, { scope: 'col', width: `${percent}%` }),
  );
  const cellsOf = (row: readonly Content[]) => row.map((content, n) => tag(cell('td', n), content));
  const body = rows.map((row) => tag('tr', cellsOf(row)));
  return rows.length > 0 && tag('table', [tag('thead', tag('tr', headings)), tag('tbody', body)]);
}
