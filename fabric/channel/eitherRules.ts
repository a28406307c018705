import { CURRENT_RULES } from '#fabric/validation/ruleSets.ts';
import type { ChannelBundle } from './bundle.ts';

export interface Judged<T> {
  readonly value: T;
  /** Why the current rules refuse what the older ones accept; null if they accept it. */
  readonly refusal: Error | null;
}

/**
 * Runs a check of something that a ledger has recorded. If it fails, it runs again under the older rules.
 * @throws the error under the current rules, if both refuse
 */
export async function underEitherRules<T>(
  bundle: ChannelBundle,
  check: (bundle: ChannelBundle) => Promise<T>,
): Promise<Judged<T>> {
  try {
    return { value: await check(bundle), refusal: null };
  } catch (refusal) {
    const older = bundle.underOlderRules;
    if (older === null || !(refusal instanceof Error)) {
      throw refusal;
    }
    try {
      return { value: await check(older), refusal };
    } catch {
      throw refusal;
    }
  }
}

/** Like `ChannelBundle.apply`, for a recorded configuration transaction. The result follows the current rules. @throws ChannelError */
export async function applyRecorded(bundle: ChannelBundle, envelope: Uint8Array): Promise<Judged<ChannelBundle>> {
  const { value, refusal } = await underEitherRules(bundle, (one) => one.apply(envelope));
  return { value: refusal === null ? value : value.under(CURRENT_RULES), refusal };
}
