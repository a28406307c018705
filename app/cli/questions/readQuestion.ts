import { buffer } from 'node:stream/consumers';
import { ConfigError } from '#app/config/loadOptions.ts';
import { decodeText } from '#base/decodeText.ts';
import { readText } from '#base/readText.ts';

const IS_JSON = /^\s*[{[]/;
const IS_ADDRESS = /^(?:https?:\/\/|\S*[?&]question=)/;

/**
 * Returns the JSON of a question, unchecked.
 * @param given the JSON, the address of its page, a file with either, or `-` for standard input
 * @throws ConfigError
 */
export async function readQuestion(
  given: string,
  input: () => AsyncIterable<Uint8Array> = () => process.stdin,
): Promise<string> {
  const isInline = IS_JSON.test(given) || IS_ADDRESS.test(given);
  const text = (isInline ? given : given === '-' ? inputText(await buffer(input())) : fileText(given)).trim();
  // Indentation must not count towards the length of a question. No text in JSON can contain a line break, and error positions keep their line.
  return IS_JSON.test(text) || !IS_ADDRESS.test(text) ? text.replaceAll(/\r?\n[ \t]*/g, '\n') : questionIn(text);
}

function inputText(bytes: Uint8Array): string {
  try {
    return decodeText(bytes);
  } catch (error) {
    throw new ConfigError(`Cannot read the question from standard input: ${(error as Error).message}`);
  }
}

function fileText(path: string): string {
  try {
    return readText(path);
  } catch (error) {
    throw new ConfigError(`The question is not JSON, an address or a readable file: ${(error as Error).message}`);
  }
}

/** The address is only read, and never requested. */
function questionIn(address: string): string {
  const question = URL.parse(address, 'http://localhost')?.searchParams.get('question');
  if (question == null) {
    throw new ConfigError('The address has no parameter `question`. Copy it from the page Tables.');
  }
  return question;
}
