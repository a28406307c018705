import type { Sentence } from '../../../../server/dashboard/schemas.ts';
import { serverText } from '../../shared/model/serverText.ts';

export const worded = ({ message, translations }: Sentence): string => serverText(message, translations).text;
