// The proofs that compare records with the consenters of a channel's configuration.
import { quorumOf, toleratedFaults } from '#base/quorums.ts';
import { uniqueIds } from '../basics/distinct.ts';
import { KIND_OF_REPORT } from '../observations/ofMisbehaviour/accusations.ts';
import { claimsOf } from '../observations/ofMisbehaviour/claims.ts';
import { ProofChecker } from '../observations/ofMisbehaviour/proofs.ts';
import { canAvoid } from '../observations/ofOrdering/quorum.ts';
import { mutualCutsOf } from '../reach/cuts.ts';
import type { Claim } from '../refutations/claim.ts';
import { consentersOf } from '../signals/consenters.ts';
import { nodeOfContainer } from '#trace/topology/nodeOfContainer.ts';
import { APART_MS, NOTICE_MS } from '../signals/durations.ts';
import { recordOfBlock } from '../signals/recordOfBlock.ts';
import { between, endOf, groupedBy, isWithin, overlaps } from '../signals/time.ts';
import type { Timeline } from '../signals/timeline.ts';
import type { CitedRecords } from './citedRecords.ts';
import { startBetween } from './ownRecords.ts';
import { allOf, firstProof, prover } from './prover.ts';
import { complaintsAbout, resumption } from './silenceProofs.ts';

/** The configurations that were in force during a claim. The first collected one also stands for the time before it. */
function configsDuring(timeline: Timeline, claim: Claim) {
  return (claim.channel === null ? timeline.channels : [claim.channel]).flatMap((channel) =>
    consentersOf(timeline, channel)
      .configs.filter(({ at }, n, all) => (n === 0 || at <= endOf(claim)) && (all[n + 1]?.at ?? Infinity) > claim.from)
      .map((one) =>
        Object.assign({ channel, record: recordOfBlock(timeline, 'channel.config', channel, one.block) }, one),
      ),
  );
}

/** A record that shows that an orderer was unavailable, and after which it wrote no block of the channel until the claim began. */
function absenceOf(timeline: Timeline, cited: CitedRecords, claim: Claim, id: string, channel: string) {
  const own = cited.reports().filter(({ node, other }) => node === id && other === null);
  const events = cited
    .facts('container.event')
    .filter(({ record }) => nodeOfContainer(timeline.evidence.network, record.ftl.container!) === id)
    .map(({ id: record, record: fact }) => ({ at: Date.parse(fact['@timestamp']), record }));
  const holds = ({ at }: { readonly at: number }) =>
    at <= endOf(claim) + NOTICE_MS &&
    !between(timeline.node(id).work, at + APART_MS, claim.from).some(({ block }) => block.channel === channel);
  const shown = [...own, ...events, ...complaintsAbout(timeline, cited, id)].find(holds);
  return (shown ?? startBetween(timeline, id, claim.from, endOf(claim) + NOTICE_MS) ?? resumption(timeline, id, claim))
    ?.record;
}

/** The configuration needs more consenters than remain without those that records show as unavailable. */
export const countedQuorum = prover('recomputed', (claim, cited, timeline) =>
  firstProof(configsDuring(timeline, claim), ({ channel, record, orderers, isBft }) => {
    const blamed = orderers.filter((id) => claim.nodes.includes(id));
    const absences = blamed.flatMap((id) => absenceOf(timeline, cited, claim, id, channel) ?? []);
    return orderers.length - absences.length < quorumOf(orderers.length, isBft) ? allOf([record, ...absences]) : null;
  }),
);

/** The failed links leave no group of consenters that is large enough for a quorum. */
export const splitQuorum = prover('recomputed', (claim, cited, timeline) =>
  firstProof(configsDuring(timeline, claim), ({ channel, record, orderers, isBft }) => {
    const cuts = mutualCutsOf(timeline)
      .filter((link) => link.channel === channel && overlaps(link, claim))
      .map(({ ends, reports }) => ({ ends, record: reports.find((one) => cited.has(one.record))?.record }))
      .filter((link) => link.record !== undefined);
    // A consenter that reports failures is running, so only its links count.
    const absent = claim.nodes
      .filter((id) => orderers.includes(id) && !cuts.some(({ ends }) => ends[0] === id))
      .map((id) => ({ id, record: absenceOf(timeline, cited, claim, id, channel) }))
      .filter((one) => one.record !== undefined);
    const broken = cuts.filter(({ ends }) => !absent.some(({ id }) => ends.includes(id)));
    const spare = orderers.length - absent.length - quorumOf(orderers.length, isBft);
    return canAvoid(broken, spare) ? null : allOf([record, ...[...absent, ...broken].map((one) => one.record)]);
  }),
);

/** One configuration lists the orderer, and the next does not. */
export const comparedConsenters = prover('recomputed', (claim, _cited, timeline) => {
  const { channel, nodes } = claim;
  const configs = channel === null ? [] : consentersOf(timeline, channel).configs;
  const index = configs.findIndex(
    ({ at, orderers }, n) =>
      isWithin(at, claim, NOTICE_MS, NOTICE_MS) &&
      nodes.some((id) => !orderers.includes(id) && configs[n - 1]?.orderers.includes(id) === true),
  );
  const pair = index < 0 ? [] : configs.slice(index - 1, index + 1);
  return allOf(pair.map(({ block }) => recordOfBlock(timeline, 'channel.config', channel!, block)));
});

const accusationsIn = (timeline: Timeline, cited: CitedRecords) =>
  claimsOf(timeline).filter(({ record }) => cited.has(record));

/** The reports hold two valid signatures of one consenter for different blocks. */
export const conflictingSignatures = prover('recomputed', (claim, cited, timeline) => {
  const [proved] = new ProofChecker(timeline.evidence, claim.channel ?? '').proofsIn(accusationsIn(timeline, cited));
  if (proved === undefined) {
    return null;
  }
  const { commits, configBlock } = proved.proof;
  const holding = commits.map(({ signature }) =>
    proved.claims.find(({ misbehaviour }) => misbehaviour.commits?.some((one) => one.signature === signature)),
  );
  const config = recordOfBlock(timeline, 'channel.config', claim.channel!, configBlock);
  return allOf([config, ...holding.map((one) => one?.record)]);
});

/** A report presents signatures as a proof, and the blocks that are needed to verify them show that they are none. */
export const refutedSignatures = prover('recomputed', ({ channel }, cited, timeline) => {
  const checker = new ProofChecker(timeline.evidence, channel ?? '');
  const refuted = accusationsIn(timeline, cited).find(
    (one) =>
      one.misbehaviour.kind === 'conflicting_commits' &&
      !checker.lacksBlocksFor(one) &&
      checker.proofsIn([one]).length === 0,
  );
  return allOf([refuted?.record]);
});

/** More consenters report the same misbehaviour of another one than may be faulty. Differing votes may be the voter's lie. */
export const corroboratedReports = prover('recomputed', (claim, cited, timeline) => {
  const reports = accusationsIn(timeline, cited).filter(
    ({ reporter, suspect, misbehaviour: { kind } }) =>
      reporter !== suspect && kind !== 'differing_digest' && KIND_OF_REPORT[kind] === claim.kind,
  );
  return firstProof(configsDuring(timeline, claim), ({ record, orderers }) =>
    firstProof(
      groupedBy(reports, ({ suspect, misbehaviour }) => `${suspect} ${misbehaviour.kind}`),
      (alike) => {
        const reporters = uniqueIds(alike.map(({ reporter }) => reporter)).filter((id) => orderers.includes(id));
        const firsts = reporters.map((id) => alike.find(({ reporter }) => reporter === id)!.record);
        return reporters.length > toleratedFaults(orderers.length) ? allOf([record, ...firsts]) : null;
      },
    ),
  );
});
