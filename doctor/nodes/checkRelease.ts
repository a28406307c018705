import { advisoryOf, releaseNote } from '#trace/releases/advisories.ts';
import { GO_KEYS } from '#trace/releases/goKeys.ts';
import { isNewerThanKnown, isWithin, newestPatchOf, plausibleReleases } from '#trace/releases/release.ts';
import { render } from '#trace/texts/render.ts';
import type { Findings } from '../findings.ts';
import type { NodeSetup } from './nodeSetup.ts';

/** Reports what is known of the release that a node's image names. Nodes with the same role, release and file share each finding. */
export function checkRelease(node: NodeSetup, findings: Findings): void {
  const { release, file } = node.source;
  if (node.isFtl) {
    return;
  }
  const [note, advisory] = [releaseNote(release), advisoryOf(release, node.kind)];
  if (isNewerThanKnown(release)) {
    const problem = `${render(note!).en} So it calls none of the node's settings fatal.`;
    const fix = "Compare the settings with that release's sample files, or use a newer FTL.";
    findings.add('info', { code: 'release_unknown', file, problem, fix });
  } else if (advisory !== null) {
    const problem = [advisory.summary, note].flatMap((text) => (text === null ? [] : render(text).en)).join(' ');
    const fix = `Plan an upgrade to ${advisory.upgradeTo}. \`ftl preflight --release ${advisory.upgradeTo}\` says what it would fix and break.`;
    findings.add('info', { code: 'release_faults', file, problem, fix });
  }
  checkOpenTag(node, findings);
}

/** A tag such as `3.1` or `latest` names whichever image the machine pulled last, which may lack the keys of a later patch. */
function checkOpenTag(node: NodeSetup, findings: Findings): void {
  const { release, file, configFile, isKnownImage } = node.source;
  const newest = node.readings.at(-1)!;
  const oldest = plausibleReleases(release).find((one) => newestPatchOf(one) === newestPatchOf(newest.release));
  const key = GO_KEYS.orderer.find((one) => newest.settings.get(one.name)?.from === 'file' && !isWithin(oldest, one));
  if (node.kind === 'orderer' && isKnownImage && key !== undefined) {
    findings.add('warning', {
      code: 'release_uncertain',
      file,
      problem: `The orderer's file has ${key.name}, with which an orderer before Fabric ${key.first} does not start. The image's tag may name such a release.`,
      fix: `Name the release in the tag, such as ${newest.release}.`,
      related: [configFile!],
    });
  }
}
