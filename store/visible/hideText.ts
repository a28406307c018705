import { mapValues } from '#trace/texts/mapValues.ts';
import { HIDDEN_VALUE } from '#trace/texts/hiddenValue.ts';
import type { Text } from '#trace/texts/text.ts';
import type { Visibility } from '#trace/visibility.ts';
import { mspIdOf } from '#trace/organizationOf.ts';
import { isOwn, shownClient } from '#trace/search/view.ts';

/** Replaces the text of a hidden error. */
export const HIDDEN_TEXT = 'hidden';

/**
 * Removes the data of other organisations from a text: the names of their clients and quotations from their nodes' logs. Keys and
 * quotations of an unknown author may be anybody's, so they are hidden too. The caller decides whether the channel is visible.
 */
export function textSeenBy(view: Pick<Visibility, 'organizations'>, text: Text): Text {
  if (view.organizations === null) {
    return text;
  }
  const isOthers = (id: string | undefined) => id === undefined || !isOwn(view, mspIdOf(id));
  return mapValues(text, (value) => {
    if (typeof value !== 'object') {
      return value;
    }
    if ('client' in value && isOthers(value.client)) {
      return { client: shownClient(value.client)[0] ?? 'client' };
    }
    return 'key' in value || ('quote' in value && isOthers(value.by)) ? HIDDEN_VALUE : value;
  });
}
