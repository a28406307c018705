import { readFileSync } from 'node:fs';
import { CHANNEL_DEFAULTS, localPolicyFor } from '#fabric/channel/aclResources.ts';
import { covers, type GoRole, keysOfRelease } from '#trace/releases/goKeys.ts';
import { canonicalValue, goSettingsOf } from '#trace/releases/goSettings.ts';
import { isAtLeast, KNOWN_RELEASES, NEWEST_RELEASE, plausibleReleases } from '#trace/releases/release.ts';
import { type Checkout, type Facts, NO_VALUE } from './checkout.ts';

const METRICS = 'test/vectors/fabric-metrics/metrics.json';

/** Where FTL's tables do not describe a checkout. Each line starts with the file to change. */
export function disagreements(checkout: Checkout): string[] {
  const { release = '(none in the Makefile)', settings } = checkout;
  const known = plausibleReleases(release).at(-1)!;
  return [
    ...(KNOWN_RELEASES.includes(release)
      ? []
      : [`trace/releases/release.ts: FTL does not know the release ${release}.`]),
    ...ofSettings('peer', known, settings.peer),
    ...ofSettings('orderer', known, settings.orderer),
    // FTL's nodes follow only the newest release.
    ...(isAtLeast(known, NEWEST_RELEASE) ? [...ofAcls(checkout.acls), ...ofMetrics(checkout.metrics)] : []),
  ];
}

function* ofSettings(role: GoRole, release: string, theirs: Facts): Generator<string> {
  const keys = keysOfRelease(role, release);
  for (const name of theirs.keys()) {
    const lower = name.toLowerCase();
    const isCovered = keys.some(
      (key) =>
        covers(key.name.toLowerCase(), lower) ||
        (key.kind === 'structure' && lower.startsWith(`${key.name.toLowerCase()}.`)),
    );
    if (!isCovered) {
      yield `trace/releases/goKeys.ts: FTL lacks the ${role}'s key ${name}.`;
    }
  }
  const values = new Map(Array.from(theirs, ([name, value]) => [name.toLowerCase(), value]));
  for (const [key, { name, kind, sample = NO_VALUE }] of goSettingsOf(role, release)) {
    const value = canonicalValue(kind, values.get(key) ?? NO_VALUE);
    if (value !== sample) {
      yield `trace/releases/goDefaults.ts: the sample file has ${value} for ${name}, and FTL expects ${sample}.`;
    }
  }
}

function* ofAcls(theirs: Facts): Generator<string> {
  for (const resource of new Set([...theirs.keys(), ...Object.keys(CHANNEL_DEFAULTS)])) {
    const [ours, policy] = [
      CHANNEL_DEFAULTS[resource] ?? localPolicyFor(resource) ?? 'none',
      theirs.get(resource) ?? 'none',
    ];
    if (ours !== policy) {
      yield `fabric/channel/aclResources.ts: the default of ${resource} is ${policy}, and FTL has ${ours}.`;
    }
  }
}

function* ofMetrics(theirs: Facts): Generator<string> {
  const listed = JSON.parse(readFileSync(new URL(`../../${METRICS}`, import.meta.url), 'utf8')) as { name: string }[];
  for (const name of new Set(theirs.keys()).difference(new Set(listed.map((one) => one.name)))) {
    yield `${METRICS}: FTL lacks the metric ${name}.`;
  }
}
