import type { Session } from '../api/types.ts';
import { userText } from '../model/userText.ts';
import { sessionTexts } from './texts.ts';

type Limits = Pick<Session, 'organizations' | 'channels' | 'networks'>;

/** Describes a user's limits within one network; null if there are none. */
export const networkLimits = ({ organizations, channels }: Omit<Limits, 'networks'>): string | null =>
  organizations === null && channels === null ? null : limitWords({ organizations, channels, networks: null });

/** Describes a user's limits, such as `Org2MSP, channel trade`. */
export function limitWords({ organizations, channels, networks }: Limits): string {
  const { text } = sessionTexts;
  const list = (names: readonly (string | null)[]): string =>
    names.length === 0
      ? text('nothing')
      : names
          .map((name) => (name === null ? text('unnamedNetwork') : userText(name)))
          .reduce((first, rest) => text('listed', { first, rest }));
  const parts = [
    ...(organizations === null ? [] : [list(organizations)]),
    ...(channels === null ? [] : [text('channel', { names: list(channels) })]),
    ...(networks === null ? [] : [text('networks', { names: list(networks) })]),
  ];
  return parts.length === 0 ? text('seesAll') : list(parts);
}
