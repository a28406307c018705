import type { UserStore } from '#store/traceStore.ts';
import { advisoryOf, faultsOf, releaseNote } from '#trace/releases/advisories.ts';
import type { GoRole } from '#trace/releases/goKeys.ts';
import {
  compareReleases,
  formatRelease,
  isBefore,
  isExact,
  isNewerThanKnown,
  nearestKnown,
  NEWEST_RELEASE,
  parseRelease,
} from '#trace/releases/release.ts';
import { messageOf } from '#trace/texts/render.ts';
import { paragraph } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import { ApiProblem } from '../../http/problems.ts';
import { finding, notJudged, type PreflightFinding } from '../finding.ts';
import { once } from '../report.ts';
import type { ReleasePreflight } from '../schemas.ts';
import { capabilities, negativeTicks } from './channelChecks.ts';
import { checksBetween, OLDEST_JUDGED } from './releaseChanges.ts';
import { settingChanges } from './settingChanges.ts';
import { TEXTS } from './texts.ts';
import { type GoNode, named, readUpgrade, type Upgrade } from './upgrade.ts';

/** The severities in the order of the report, with its word for each. */
const WORDS = [
  ['error', 'harm'],
  ['warning', 'warning'],
  ['info', 'info'],
] as const;

const isJudged = (release: string) => !isNewerThanKnown(release) && !isBefore(release, OLDEST_JUDGED);

/**
 * Predicts what would break if all nodes of Go Fabric changed to a release. A release that FTL does not know is judged as the nearest known
 * one, which can show harm but never its absence.
 * @throws ApiProblem `invalid_request`
 */
export async function judgeRelease(store: UserStore, wanted: string): Promise<ReleasePreflight> {
  const parsed = parseRelease(wanted);
  if (parsed === null) {
    const detail = TEXTS.notARelease({ wanted: { quote: wanted }, example: NEWEST_RELEASE });
    throw new ApiProblem('invalid_request', { detail });
  }
  const target = isBefore(parsed, OLDEST_JUDGED) ? OLDEST_JUDGED : nearestKnown(parsed);
  const asked = formatRelease(parsed);
  const release = isJudged(asked) && !isExact(parsed) ? target : asked;
  const upgrade = await readUpgrade(store, target);
  const { nodes, ownNodes, channels } = upgrade;
  const all = [...(await findingsOf(upgrade)), ...gapsOf(upgrade, release)];
  const having = (severity: PreflightFinding['severity']) => all.filter((one) => one.severity === severity);
  const isKnown = isJudged(release) && nodes.every((node) => node.release === undefined || isJudged(node.release));
  const hasEvidence = channels.length > 0 || nodes.some((node) => node.release !== undefined);
  const isHarmful = having('error').length > 0;
  const quiet = having('warning').length > 0 ? 'warnings' : 'no_harm_found';
  const outcome = isHarmful && isJudged(release) ? 'harmful' : isKnown && hasEvidence ? quiet : 'unknown';
  const isDone = nodes.length > 0 && nodes.every((node) => compareReleases(node.release, release) === 0);
  const summary = paragraph(
    TEXTS[outcome]({ release }),
    isJudged(release) ? null : TEXTS.unknownTarget({ known: target }),
    isHarmful && outcome === 'unknown' ? TEXTS.harmful({ release: target }) : null,
    hasEvidence ? null : TEXTS.noEvidence(),
    isDone ? TEXTS.alreadyRun() : nodes.length === 0 && ownNodes.length > 0 ? TEXTS.onlyOwnNodes() : null,
    !isHarmful && store.visibility ? TEXTS.limited() : null,
  );
  return {
    release,
    outcome,
    isHarmful,
    summary: messageOf(summary),
    nodes: nodes.map(({ id, role, release: own }) => ({ id, role, release: own ?? null })),
    findings: once(
      WORDS.flatMap(([severity, word]) =>
        having(severity).map(({ code, text }) => Object.assign({ code, severity: word }, messageOf(text))),
      ),
    ),
    fixes: faultsOnlyIn(nodes, (node) => [node.release, target]).map(({ kind, text }) =>
      Object.assign({ kind }, messageOf(TEXTS[kind]({ words: text }))),
    ),
    notJudged: once(having('unknown').map(({ text }) => messageOf(text))),
  };
}

async function findingsOf(upgrade: Upgrade): Promise<PreflightFinding[]> {
  const { nodes, ownNodes, target } = upgrade;
  const isAnyKnown = (role?: GoRole) => [...nodes, ...ownNodes].some((node) => (role ?? node.role) === node.role);
  const found: PreflightFinding[] = [];
  for (const { check, nodes: concerned } of checksBetween(nodes, target, isAnyKnown)) {
    found.push(...(await Array.fromAsync(check(upgrade, concerned))));
  }
  const regained = faultsOnlyIn(nodes, (node) => [target, node.release]);
  const roles = [...new Set(nodes.map(({ role }) => role))];
  const remaining = [releaseNote(target), ...roles.map((role) => advisoryOf(target, role)?.summary ?? null)];
  return [
    ...found,
    ...capabilities(upgrade),
    ...negativeTicks(upgrade),
    ...settingChanges(upgrade),
    ...(regained.length > 0
      ? [finding('warning', 'faults_return', TEXTS.faultsReturn({ count: regained.length }))]
      : []),
    ...(remaining.some((text) => text !== null) ? [finding('info', 'faults_remain', ...remaining)] : []),
  ];
}

/** The faults that the first of a node's two releases has and the second lacks, each once. Both releases must be known. */
function faultsOnlyIn(nodes: readonly GoNode[], releasesOf: (node: GoNode) => (string | undefined)[]) {
  const faults = nodes
    .filter(({ release }) => release !== undefined && isJudged(release))
    .flatMap((node) => {
      const [first, second] = releasesOf(node).map((release) => faultsOf(release, node.role));
      return first!.filter(({ id }) => !second!.some((other) => other.id === id));
    });
  const distinct = [...new Map(faults.map((fault) => [fault.id, fault])).values()];
  return distinct.toSorted((a, b) => Number(b.kind === 'security') - Number(a.kind === 'security'));
}

const about = (some: readonly GoNode[], text: (values: { nodes: ReturnType<typeof named> }) => Text) =>
  some.length > 0 ? text({ nodes: named(some) }) : null;

function gapsOf({ store, nodes, ownNodes, unread }: Upgrade, release: string): PreflightFinding[] {
  const [unknown, known] = [nodes.filter((node) => !node.release), nodes.filter((node) => node.release)];
  return [
    store.visibility ? TEXTS.limited() : about(unknown, TEXTS.unknownRelease),
    about(
      known.filter((node) => !isJudged(node.release!)),
      TEXTS.foreignRelease,
    ),
    about(
      known.filter((node) => node.settings === null),
      TEXTS.unknownSettings,
    ),
    about(ownNodes, TEXTS.ownNodes),
    unread.length > 0 ? TEXTS.unreadChannels({ channels: { list: unread } }) : null,
    TEXTS.unseen({ release }),
  ].flatMap((text) => (text === null ? [] : notJudged(text)));
}
