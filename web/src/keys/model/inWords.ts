import { messageOf } from '../../../../trace/texts/render.ts';
import type { Text } from '../../../../trace/texts/text.ts';
import { serverText } from '../../shared/model/serverText.ts';

/** A sentence of the server in the page's language. */
export const said = ({ message, translations }: ReturnType<typeof messageOf>): string =>
  serverText(message, translations).text;

/** A text that the page shares with the terminal, in the page's language. */
export const inWords = (text: Text): string => said(messageOf(text));
