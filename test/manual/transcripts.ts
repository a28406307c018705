/**
 * A `console` block of the manual is a transcript: commands after `$ `, each followed by its output. `…` stands for any text that is left
 * out. The word after `console` names the data, as in docs/examples/README.md.
 */
const BLOCK = /^```console(?: (\w+))?\n([\s\S]*?)^```/gm;
const LIVE = 'demonstration';

export interface Example {
  readonly data: string;
  /** The line of the page. */
  readonly line: number;
  readonly command: string;
  readonly output: string;
  /** The position of the output in the page. */
  readonly offset: number;
}

function examplesOf(page: string): Example[] {
  return Array.from(page.matchAll(BLOCK)).flatMap(({ 0: block, 1: data = 'recording', 2: text = '', index }) =>
    Array.from(
      text.matchAll(/^\$ ((?:.*\\\n)*.*)\n((?:(?!\$ ).*\n)*)/gm),
      ({ 0: whole, 1: command = '', 2: output = '', index: within }) => {
        const start = index + block.indexOf('\n') + 1 + within;
        const line = page.slice(0, start).split('\n').length;
        return { data, line, command, output, offset: start + whole.length - output.length };
      },
    ),
  );
}

/** These examples need the running demonstration, and print other IDs and times on each run. */
export const liveExamples = (page: string): Example[] => examplesOf(page).filter(({ data }) => data === LIVE);
export const repeatableExamples = (page: string): Example[] => examplesOf(page).filter(({ data }) => data !== LIVE);

/** Whether the manual shows this output, apart from the text that it leaves out. */
export function isShownAs(printed: string, shown: string): boolean {
  const parts = shown
    .trim()
    .split(/\s*…\s*/)
    .map((part) => RegExp.escape(part));
  return new RegExp(`^${parts.join('[^]*?')}$`).test(printed.trim());
}
