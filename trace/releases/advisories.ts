import { defineTexts, paragraph } from '../texts/templates.ts';
import type { Text } from '../texts/text.ts';
import { isAffected } from './affectedReleases.ts';
import type { GoRole } from './goKeys.ts';
import { KNOWN_FAULTS, type KnownFault } from './knownFaults.ts';
import {
  compareReleases,
  formatRelease,
  isBefore,
  isMaintained,
  isNewerThanKnown,
  nearestKnown,
  NEWEST_RELEASE,
  newestPatchOf,
  parseRelease,
  plausibleReleases,
  type ReleaseLike,
} from './release.ts';

export interface AdvisoryItem {
  readonly kind: KnownFault['kind'];
  /** A sentence that says what can happen, and which release fixes it. */
  readonly text: Text;
  /** The next release with the fix. */
  readonly fixedIn: string;
}

/** What is known against a release. It says that a node can be harmed, not that it was. */
export interface ReleaseAdvisory {
  readonly summary: Text;
  /** The newest patch of the same line if it has all the fixes, and otherwise the newest release. */
  readonly upgradeTo: string;
  readonly securityCount: number;
  readonly defectCount: number;
  /** The most serious first. */
  readonly items: readonly AdvisoryItem[];
}

const TEXTS = defineTexts('release', {
  securityFaults: ['{count} known security faults', '{count} 个已知安全漏洞', '{count} known security fault'],
  defects: ['{count} known defects', '{count} 个已知缺陷', '{count} known defect'],
  peer: ['The peer of Fabric {release} has {faults}.', 'Fabric {release} 的节点有 {faults}。'],
  orderer: ['The orderer of Fabric {release} has {faults}.', 'Fabric {release} 的排序节点有 {faults}。'],
  allFixed: ['{to} has the fixes.', '{to} 已将其修复。'],
  someFixed: ['{patch} fixes {count} of them, and {to} fixes all.', '{patch} 修复了其中 {count} 个，{to} 修复了全部。'],
  item: ['Fixed in {fixedIn}: {words}.', '已在 {fixedIn} 中修复：{words}。'],
  newer: [
    'Fabric {release} is newer than FTL knows. FTL assumes the settings of {known}, and knows none of its faults.',
    'Fabric {release} 比 FTL 所知的版本更新。FTL 假定其设置与 {known} 相同，且不了解其缺陷。',
  ],
  unmaintained: ['Fabric {release} is no longer maintained.', 'Fabric {release} 已不再维护。'],
  notExamined: ['FTL does not list the faults of releases before 2.2.', 'FTL 未收录 2.2 之前版本的缺陷。'],
});
const WORDS = defineTexts(
  'release.fault',
  Object.fromEntries(Object.entries(KNOWN_FAULTS).map(([id, { words }]) => [id, words])),
);

/** The faults that a node has whichever patch it runs. None for a release that FTL does not know. */
export function faultsOf(
  release: ReleaseLike,
  role: GoRole,
): (KnownFault & { readonly id: string; readonly text: Text })[] {
  if (parseRelease(release) === null || isNewerThanKnown(release)) {
    return [];
  }
  const plausible = plausibleReleases(release);
  return Object.entries(KNOWN_FAULTS)
    .filter(([, one]) => (one.role ?? role) === role && plausible.every((patch) => isAffected(one, patch)))
    .map(([id, one]) => Object.assign({ id, text: WORDS[id]!() }, one));
}

/** Null if nothing is known against the release, or if the release is unknown. */
export function advisoryOf(release: ReleaseLike, role: GoRole): ReleaseAdvisory | null {
  const faults = faultsOf(release, role);
  if (faults.length === 0) {
    return null;
  }
  const items = faults.map(({ kind, text, fixedIn: all }): AdvisoryItem => {
    const fixedIn = all.find((one) => compareReleases(one, release) > 0)!;
    return { kind, fixedIn, text: TEXTS.item({ fixedIn, words: text }) };
  });
  const patch = newestPatchOf(release)!;
  const count = faults.filter((one) => !isAffected(one, patch)).length;
  const to = count === faults.length ? patch : NEWEST_RELEASE;
  const securityCount = items.filter(({ kind }) => kind === 'security').length;
  const defectCount = items.length - securityCount;
  const list = [
    ...(securityCount > 0 ? [TEXTS.securityFaults({ count: securityCount })] : []),
    ...(defectCount > 0 ? [TEXTS.defects({ count: defectCount })] : []),
  ];
  const summary = paragraph(
    TEXTS[role]({ release: formatRelease(parseRelease(release)!), faults: { list } }),
    count === 0 || to === patch ? TEXTS.allFixed({ to }) : TEXTS.someFixed({ patch, count, to }),
  );
  return { summary, upgradeTo: to, securityCount, defectCount, items };
}

/** Says that a release is newer than FTL knows, or no longer maintained. Null for any other release. */
export function releaseNote(named: ReleaseLike): Text | null {
  const parsed = parseRelease(named);
  if (parsed === null) {
    return null;
  }
  const release = formatRelease(parsed);
  if (isNewerThanKnown(parsed)) {
    return TEXTS.newer({ release, known: nearestKnown(parsed) });
  }
  return isMaintained(parsed)
    ? null
    : paragraph(TEXTS.unmaintained({ release }), isBefore(parsed, '2.2') ? TEXTS.notExamined() : null);
}
