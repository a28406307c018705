import { resolve } from 'node:path';
import type { SetupFinding, UnfoldedFinding } from '../findings.ts';
import { organizationAbove } from './layout.ts';

/** Two findings that differ in their words are easier to read one by one. */
const MIN_FOLDED = 3;
const MAX_NAMED = 4;

/** An organisation's certificates are issued together, and so they expire together. */
const LIFETIMES: Readonly<Record<string, string>> = {
  expired: 'have expired too',
  expires_soon: 'expire soon too',
  not_yet_valid: 'are not valid yet either',
};
/** A script or a checkout makes these mistakes in every folder that it writes. */
const REPEATED = /^(?:msp_invalid|msp_without_admins|node_ou_certificate|not_a_certificate|not_a_key)$/;
/** The node, channel or profile that a finding starts with. */
const SUBJECT = /^(?:(\S+):|Channel (\S+)|The channel of (profile \S+)) /;

interface Cause {
  readonly key: string;
  readonly least?: number;
  /** The sentence about the other findings. */
  readonly rest: (count: number, group: readonly SetupFinding[]) => string;
}

function subjectOf({ problem }: SetupFinding): string | undefined {
  const [, node, channel, profile] = SUBJECT.exec(problem) ?? [];
  return node ?? channel ?? profile;
}

function sameElsewhere(count: number, group: readonly SetupFinding[]): string {
  const [, ...names] = new Set(group.map(subjectOf));
  const more = names.length > MAX_NAMED ? ` and ${names.length - MAX_NAMED} more` : '';
  return names.length > 0
    ? `The same is true for ${names.slice(0, MAX_NAMED).join(', ')}${more}.`
    : `The same is true in ${count} more ${count === 1 ? 'place' : 'places'}.`;
}

function causeOf({ severity, code, file, problem, fix, related }: SetupFinding, isLeftOver: boolean): Cause | null {
  if (code in LIFETIMES) {
    const organization = organizationAbove(resolve(file));
    const owner = organization === null ? '' : ' of this organisation';
    return {
      key: `${code} ${organization}`,
      rest: (count) => `${count} more certificates${owner} ${LIFETIMES[code]}.`,
    };
  }
  if (code === 'key_missing' || (code === 'path_missing' && [file, ...related].some((one) => one.endsWith('.key')))) {
    return {
      key: 'keys',
      rest: (count) => `${count} more private keys are missing. A .gitignore may have kept them out of this copy.`,
    };
  }
  if (code.endsWith('untrusted') && isLeftOver) {
    const organization = organizationAbove(resolve(file));
    if (organization !== null) {
      return {
        key: `earlier ${organization}`,
        rest: (count) => `${count} more checks of this organisation's certificates fail in this way.`,
      };
    }
  }
  if (code === 'compose_invalid') {
    return { key: `${severity} ${file} ${fix}`, rest: (count) => `The file has ${count} more flaws of this kind.` };
  }
  if (REPEATED.test(code)) {
    return { key: `${code} ${problem}`, rest: sameElsewhere };
  }
  // People copy the settings of one node or channel for the next. Each error keeps its own file, because each stops something.
  return severity === 'error'
    ? null
    : { key: `${severity} ${code} ${problem.replace(SUBJECT, '')}`, least: 2, rest: sameElsewhere };
}

/**
 * Gives one finding for a cause that shows in many certificates, keys, folders, nodes or channels. The other files become its related files.
 * @param unfolded the most severe first, so that the finding that stays is the most severe of its cause
 */
export function foldFindings(unfolded: readonly UnfoldedFinding[]): SetupFinding[] {
  const causes = new Map(unfolded.map(({ isLeftOver = false, ...one }) => [one, causeOf(one, isLeftOver)]));
  const findings = [...causes.keys()];
  const groups = Map.groupBy(findings, (one) => causes.get(one)?.key);
  return findings.flatMap((finding) => {
    const cause = causes.get(finding) ?? null;
    const group = groups.get(cause?.key)!;
    if (cause === null || group.length < (cause.least ?? MIN_FOLDED)) {
      return finding;
    }
    if (finding !== group[0]) {
      return [];
    }
    const related = new Set([...finding.related, ...group.map(({ file }) => file)]);
    related.delete(finding.file);
    return Object.assign(finding, {
      problem: `${finding.problem} ${cause.rest(group.length - 1, group)}`,
      related: [...related],
    });
  });
}
