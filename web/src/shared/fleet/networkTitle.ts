import type { ListedNetwork } from '../api/types.ts';
import { userText } from '../model/userText.ts';
import { networksTexts } from './texts.ts';

/** The display name, in the current language. */
export const networkTitle = ({ title }: Pick<ListedNetwork, 'title'>): string =>
  title === null ? networksTexts.text('unnamed') : userText(title);
