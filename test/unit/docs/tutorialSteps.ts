import { readPage, withoutCode } from './pages.ts';

export interface TutorialStep {
  /** The step's Markdown. */
  readonly text: string;
  /** The texts in bold, which name something on the page. */
  readonly labels: readonly string[];
  /** The inline code, and the commands of `shell` blocks. They are the same in every language. */
  readonly code: readonly string[];
  readonly quotations: readonly string[];
}

const captured = (text: string, pattern: RegExp): string[] => Array.from(text.matchAll(pattern), ([, one = '']) => one);

/** The sections of a tutorial. The introduction comes first, so a step's number is its index. */
export function tutorialSteps(page: string): readonly TutorialStep[] {
  return readPage(page)
    .split(/^(?=## )/m)
    .map((text) => {
      const prose = withoutCode(text);
      const commands = captured(text, /^```shell\n([\s\S]*?)\n```/gm).flatMap((block) => block.split('\n'));
      return {
        text,
        labels: captured(prose, /\*\*(.+?)\*\*/g),
        code: [...captured(prose, /`(.+?)`/g), ...commands],
        quotations: captured(prose, /^> (.+)$/gm),
      };
    });
}
