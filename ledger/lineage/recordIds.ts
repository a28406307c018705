import type { LineageLink, LineageRecord } from './answers.ts';

// A drawing can have several records with one key, so it tells records apart by these texts.

export type LinkEnd = 'from' | 'to';

const idOf = (key: string, life = 1): string => `${life} ${key}`;

export const recordId = ({ key, life }: Pick<LineageRecord, 'key' | 'life'>): string => idOf(key, life?.number);

export const lifeAtEnd = (link: LineageLink, end: LinkEnd): number | undefined => link[`${end}Life`];

export const idAtEnd = (link: LineageLink, end: LinkEnd): string => idOf(link[end], lifeAtEnd(link, end));
