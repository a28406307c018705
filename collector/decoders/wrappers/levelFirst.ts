import { consoleHead, isLevel, levelName, locateConsole, withoutColour } from '../fabricLog/consoleLine.ts';
import type { Wrapper } from './wrapper.ts';

const LEVEL = /^\[? ?([A-Z]{1,7}) *\]?(?: *[:|] *| +)(?=\d{4}-)/;

/** A format that starts with the level and continues like a default one. If the level were stripped as a prefix, it would be lost. */
export const LEVEL_FIRST: Wrapper = {
  name: 'the level before the time',
  examples: [],
  open(line) {
    const plain = withoutColour(line);
    const [prefix = '', level = ''] = LEVEL.exec(plain) ?? [];
    const text = plain.slice(prefix.length);
    const located = isLevel(level) && consoleHead(text) === 0 ? locateConsole(text, 0) : undefined;
    if (located === undefined || 'code' in located) {
      return undefined;
    }
    const head = text.slice(0, located.bracket);
    if (located.moduleFirst || head.split(' ').some(isLevel)) {
      return undefined;
    }
    return { text: `${head} ${levelName(level)}${text.slice(located.bracket)}`, onward: null };
  },
};
