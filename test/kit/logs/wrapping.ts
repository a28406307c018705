import type { Wrapper } from '#collector/decoders/wrappers/wrapper.ts';

/** Puts a line into a wrapper, as one of the wrapper's examples shows it. */
export function wrap(wrapper: Wrapper, example: string, line: string): string {
  if (wrapper.writing === 'colours') {
    return line.replaceAll('\u001b[', () => `${example.slice(0, example.indexOf('[34m'))}[`);
  }
  const inside = written(wrapper.writing, line);
  // Pass a function, because the line may contain `$` patterns that `replace` would expand.
  return wrapper.writing === 'anew' ? inside : example.replace('…', () => inside);
}

function written(writing: Wrapper['writing'], line: string): string {
  switch (writing) {
    case 'json':
      return JSON.stringify(line).slice(1, -1);
    case 'csv':
      return /[",;\t]/.test(line) ? `"${line.replaceAll('"', '""')}"` : line;
    case 'html':
      return line.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;').replaceAll('"', '&quot;');
    case 'anew':
      return line.startsWith('{"') ? JSON.stringify(JSON.parse(line), null, 1).replaceAll(/\n */g, ' ') : line;
    default:
      return line;
  }
}
