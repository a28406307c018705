import type { RuleChange } from '#trace/changes/ruleChange.ts';
import { messageOf } from '#trace/texts/render.ts';
import { paragraph } from '#trace/texts/templates.ts';
import { inWords } from '../changes/routes.ts';
import { authorityHarm } from './authorityHarm.ts';
import { batchHarm, callerHarm } from './callerHarm.ts';
import { lockOuts, newFlaws, nodeHarm } from './channelHarm.ts';
import { collectionHarm } from './collectionHarm.ts';
import { endorsementHarm } from './endorsementHarm.ts';
import type { Evidence } from './evidence.ts';
import type { Change, PreflightFinding } from './finding.ts';
import { keyHarm } from './keyHarm.ts';
import type { Preflight } from './schemas.ts';
import { TEXTS } from './texts.ts';

const CHECKS = [
  callerHarm,
  batchHarm,
  endorsementHarm,
  keyHarm,
  collectionHarm,
  nodeHarm,
  authorityHarm,
  lockOuts,
  newFlaws,
];

/** The severities in the order of the report, with its word for each. */
const WORDS = [
  ['critical', 'refusal'],
  ['info', 'info'],
  ['error', 'harm'],
  ['warning', 'warning'],
] as const;

/** The first of these codes that a finding has settles the acceptance, unless the change is refused. */
const DOUBTS = ['unknown', 'needs_signatures'] as const;

/** Adds the checks that updates and definitions share, if the change has a result, and puts everything in words. */
export function report(
  of: Evidence | Change,
  changes: readonly RuleChange[],
  own: readonly PreflightFinding[],
): Preflight {
  const { channel, calls, before, store } = of;
  const all = [...own, ...('after' in of ? CHECKS.flatMap((check) => Array.from(check(of))) : [])];
  const having = (severity: PreflightFinding['severity']) => all.filter((one) => one.severity === severity);
  const doubt = DOUBTS.find((code) => all.some((one) => one.code === code));
  const acceptance = having('critical').length > 0 ? 'refused' : (doubt ?? 'accepted');
  const isHarmful = having('error').length > 0;
  // Without these caveats, "no harm" would read as a proof.
  const caveat = store.visibility ? TEXTS.limited() : calls.length === 0 ? TEXTS.noTraffic() : null;
  const noHarm = paragraph(having('warning').length > 0 ? TEXTS.mayHarm() : TEXTS.noHarm(), caveat);
  const harm = isHarmful ? TEXTS.harm() : 'after' in of ? noHarm : null;
  const [block, day] = [before.history.configs.at(-1)!.block, calls.at(-1)?.startedAt?.slice(0, 10)];
  const basis: typeof TEXTS.basis = of.isFromFile ? TEXTS.traffic : TEXTS.basis;
  const gaps = [
    ...(of.isFromFile ? [TEXTS.givenConfig()] : []),
    day ? basis({ block, count: calls.length, day }) : TEXTS.noTraffic(),
    'after' in of ? TEXTS.unseen() : TEXTS.noEffects(),
    ...(store.visibility ? [TEXTS.limited()] : []),
    ...having('unknown').map(({ text }) => text),
  ];
  const bySeverity = WORDS.flatMap(([severity, word]) =>
    having(severity).map(({ code, text }) => Object.assign({ code, severity: word }, messageOf(text))),
  );
  // An orderer refuses an update a second time, but "would refuse" reads as if the change had failed.
  const headline = all.some(({ code }) => code === 'already_applied') ? 'alreadyApplied' : acceptance;
  const summary = messageOf(paragraph(TEXTS[headline]({ channel }), harm));
  const [findings, notJudged] = [once(bySeverity), once(gaps.map(messageOf))];
  return { channel, acceptance, isHarmful, summary, changes: changes.map(inWords), findings, notJudged };
}

export const once = <T extends { message: string }>(all: T[]) => [
  ...new Map(all.map((one) => [one.message, one])).values(),
];
