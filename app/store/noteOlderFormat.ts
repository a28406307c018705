import { terminalText } from '#base/terminalText.ts';
import { type OlderFormat, olderFormatText } from '#store/olderFormat.ts';

const noted = new Set<string>();

/** Prints each note once, because a command may open its store several times, and `ftl mcp` does so for every call. */
export function noteOlderFormat(older: OlderFormat): void {
  const text = olderFormatText(older);
  if (!noted.has(text)) {
    noted.add(text);
    process.stderr.write(`Note: ${terminalText(text)}\n`);
  }
}
