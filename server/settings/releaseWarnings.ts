import { advisoryOf, releaseNote } from '#trace/releases/advisories.ts';
import type { NodeState } from '#trace/settings/nodeStates.ts';
import { messageOf } from '#trace/texts/render.ts';

/** What is known against a node's release: its security flaws and defects, the end of its line, or that FTL does not know it. */
export function releaseWarnings({ release, role }: NodeState) {
  const [advisory, note] = [advisoryOf(release, role), releaseNote(release)];
  const details =
    advisory?.items.map(({ kind, fixedIn, text }) => Object.assign({ kind, fixedIn }, messageOf(text))) ?? [];
  return [
    ...(advisory ? [{ ...messageOf(advisory.summary), details }] : []),
    ...(note ? [{ ...messageOf(note), details: [] }] : []),
  ];
}
