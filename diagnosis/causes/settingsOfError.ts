import type { GoRole } from '#trace/releases/goKeys.ts';
import { goSettingsOf } from '#trace/releases/goSettings.ts';
import { NEWEST_RELEASE } from '#trace/releases/release.ts';
import { pointerTo, readErrorWords } from '#trace/settings/errorWords.ts';
import { hasForeignText } from './findCause.ts';

/** Without a node's values, two words are too few: most errors have two words of some setting. */
const MIN_WORDS = 3;
const MAX_SETTINGS = 2;

export interface PointedSetting {
  readonly name: string;
  readonly role: GoRole;
  readonly default: string | null;
}

/** The settings of Fabric whose words an error has. Several are returned only if they fit equally well. */
export function settingsOfError(error: string): PointedSetting[] {
  const words = readErrorWords(hasForeignText(error) ? '' : error);
  const found = (['peer', 'orderer'] as const).flatMap((role) =>
    [...goSettingsOf(role, NEWEST_RELEASE).values()].flatMap(({ name, sample, fallback }) => {
      const usual = sample ?? fallback;
      const pointer = pointerTo(words, name, usual);
      const isClear = pointer?.level === 'named' || (pointer?.level === 'worded' && pointer.words >= MIN_WORDS);
      return isClear ? { strength: pointer.strength, setting: { name, role, default: usual || null } } : [];
    }),
  );
  const best = Math.max(...found.map(({ strength }) => strength));
  return found.flatMap(({ strength, setting }) => (strength === best ? setting : [])).slice(0, MAX_SETTINGS);
}
