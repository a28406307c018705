/** Maps FTL's flags to the settings that users set instead: `{ '--wallet': 'config.wallet' }`. */
export type OptionNames = Readonly<Record<string, string>>;

/** Matches a quoted command, whose flags must not be renamed. `ftl start` is the exception, because the names replace that command. */
const COMMAND = /(?:`|<code>)(?!--|ftl start --)[a-z][^`<]*(?:`|<\/code>)/;
/** A flag, with its argument if that cannot be the next word of the sentence. */
const FLAG = /(?:ftl start )?(?<![\w-])(?<flag>--[a-z][a-z-]*)(?: (?<argument>(?:FILE|DIR)\b|(?:on|off)(?=`|$)))?/;
const COMMAND_OR_FLAG = new RegExp(`${COMMAND.source}|${FLAG.source}`, 'g');

let names: OptionNames | undefined;

/** Makes all later messages of this thread or page use these names. Without names, they use flags. */
export function nameOptions(chosen: OptionNames | undefined): void {
  names = chosen;
}

export const optionNames = (): OptionNames | undefined => names;

/** Messages are written with flags. Pass the template if there is one, so that text from users and nodes is not changed. */
export function withOptionNames(message: string): string {
  return names === undefined ? message : message.replaceAll(COMMAND_OR_FLAG, renamed);
}

function renamed(whole: string, flag = '', argument?: string): string {
  const name = names?.[flag];
  return name === undefined ? whole : argument === undefined ? name : `${name}=${argument}`;
}
