import { english, translationsOf } from '#trace/texts/render.ts';
import type { Text } from '#trace/texts/text.ts';
import { isBound } from '#trace/visibility.ts';
import { hasRole, type Principal } from './principal.ts';

export interface Warning {
  readonly component: string;
  readonly reason: string;
  readonly translations: { 'zh-CN': string };
}

export const warningOf = (component: string, reason: Text): Warning => ({
  component,
  reason: english(reason),
  translations: translationsOf(reason),
});

/** Server problems that do not fail the health check, such as an unusable new certificate. `/healthz` lists them. */
export class Warnings {
  readonly #checks: (() => Warning | null)[] = [];

  /** @param check returns null if there is no problem. The reason must not contain paths or secrets, because the API shows it. */
  add(check: () => Warning | null): void {
    this.#checks.push(check);
  }

  get all(): readonly Warning[] {
    return this.#checks.map((check) => check()).filter((warning) => warning !== null);
  }
}

/** A setting that may not do what was intended. Its text can contain names and counts from the whole network. */
export interface SettingNotice {
  readonly component: 'configuration';
  readonly text: Text;
  /** An additional condition that selects the operators who see the notice. */
  readonly isFor?: ((principal: Principal) => boolean) | undefined;
}

/** Only operators without limits see notices, and at most ten. The log has all of them. */
export function shownNotices(notices: readonly SettingNotice[], user: Principal): Warning[] {
  const seesAll = hasRole(user.role, 'operator') && !isBound(user.visibility) && user.networks === undefined;
  const shown = notices.filter(({ isFor }) => seesAll && isFor?.(user) !== false);
  return shown.slice(0, 10).map(({ component, text }) => warningOf(component, text));
}
