import { viewOf } from '#fabric/channel/viewOf.ts';
import { sameBytes } from '#base/bytes.ts';
import { catching } from '#base/tryOr.ts';
import { describeUpdate } from '#collector/blocks/configUpdate.ts';
import { channelConfigOf } from '#collector/blocks/networkFacts.ts';
import { ChannelBundle } from '#fabric/channel/bundle.ts';
import { ChannelError } from '#fabric/channel/channelError.ts';
import { computeUpdate } from '#fabric/channel/computeUpdate.ts';
import { type Config, decodeConfig, encodeConfig } from '#fabric/channel/configGroup.ts';
import { decodeConfigUpdate, encodeConfigUpdate, encodeConfigUpdateEnvelope } from '#fabric/channel/configUpdate.ts';
import { decodeToJson, encodeFromJson } from '#fabric/channel/json/protolator.ts';
import { asOrdererError } from '#fabric/ordering/ordererError.ts';
import { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import type { UserStore } from '#store/traceStore.ts';
import { configChanges } from '#trace/changes/configChanges.ts';
import { asPlanned } from '#trace/changes/plannedTexts.ts';
import type { RuleChange } from '#trace/changes/ruleChange.ts';
import { isRevokedBy, type Revocation, revocationsOf } from '#trace/topology/revocations.ts';
import { ApiProblem } from '../http/problems.ts';
import { applyUnsigned, checkAsOrderer, differingReleases, signatures, unsignedEnvelope } from './acceptance.ts';
import { findInEffect } from './alreadyInEffect.ts';
import { type Evidence, readEvidence } from './evidence.ts';
import { type Change, finding, type PreflightFinding } from './finding.ts';
import { mspChanges } from './mspChanges.ts';
import { capabilityHarm, downConsenters, endpointHarm, type Probe, quorumHarm } from './orderingHarm.ts';
import type { Proposal } from './proposal.ts';
import { report } from './report.ts';
import type { Preflight } from './schemas.ts';
import { TEXTS } from './texts.ts';

/** How many of the latest configurations are searched for an update that was already applied. */
const MAX_EARLIER = 20;

type UpdateOptions = Readonly<{
  channel?: string | undefined;
  probe?: Probe | undefined;
  original?: Config | undefined;
}>;

/** Predicts what a configuration update would do. @throws ApiProblem `invalid_request`, `channel_not_found` */
export async function judgeUpdate(store: UserStore, proposal: Proposal, options: UpdateOptions): Promise<Preflight> {
  const channels = (await store.channels()).flatMap(({ channel }) => channel || []);
  const channel = options.channel || proposal.channel || (channels.length === 1 && channels[0]);
  if (!channel) {
    throw new ApiProblem('invalid_request', { detail: TEXTS.whichChannel() });
  }
  let evidence = await readEvidence(store, channel, { original: options.original });
  requireConsensusState(proposal, evidence);
  let changes: RuleChange[] = [];
  let next: ChannelBundle | null = null;
  const findings: PreflightFinding[] = [];
  try {
    const envelope = envelopeOf(proposal, evidence);
    const block = await blockThatApplied(envelope, evidence);
    if (block !== null) {
      findings.push(finding('critical', 'already_applied', TEXTS.applied({ block })));
      evidence = await readEvidence(store, channel, { until: block });
    }
    const inEffect = block === null ? await findInEffect(envelope, evidence) : null;
    if (inEffect !== null) {
      return report(evidence, inEffect.changes, [finding('critical', 'already_applied', inEffect.text)]);
    }
    const { config, needed } = await applyUnsigned(evidence.before.bundle, envelope);
    findings.push(...(await Array.fromAsync(signatures(evidence.before.bundle, envelope, needed, proposal))));
    const change = changeTo(config, evidence);
    next = change.after.bundle;
    changes = describe(change, envelope).map((one) => (block === null ? asPlanned(one) : one));
    const down = block === null && changes.some(({ kind }) => kind === 'consenter') ? await downConsenters(change) : [];
    checkAsOrderer(change, envelope, down);
    for (const found of [quorumHarm(change, down), endpointHarm(change, options.probe), capabilityHarm(change)]) {
      findings.push(...(await Array.fromAsync(found)));
    }
    return report(change, changes, findings);
  } catch (error) {
    const { code, message: reason } = error instanceof ChannelError ? error : asOrdererError(error);
    const isStale = code === 'stale_read_set' || code === 'wrong_version';
    const why = TEXTS[isStale ? 'stale' : 'reason']({ reason });
    const refusal = finding('critical', isStale ? 'stale' : 'refused', why, differingReleases(error, next));
    return report(evidence, changes, [refusal, ...findings]);
  }
}

const consensusVersionOf = (root: Config['channelGroup']) =>
  root?.groups.get('Orderer')?.values.get('ConsensusType')?.version ?? 0;

/** Peers do not receive the block that begins maintenance mode, so their configuration would make a valid update look stale. */
function requireConsensusState(proposal: Proposal, { channel, before }: Evidence): void {
  const assumed =
    'update' in proposal
      ? consensusVersionOf(decodeConfigUpdate(proposal.update.configUpdate).writeSet) - 1
      : consensusVersionOf(proposal.config.channelGroup);
  if ((proposal.channel || channel) === channel && assumed > consensusVersionOf(before.bundle.config.channelGroup)) {
    throw new ApiProblem('channel_not_found', { detail: TEXTS.laterConfig({ channel }) });
  }
}

/** The configuration as configtxlator encodes it. That may change the bytes of values that nobody has edited. */
function reencoded(config: Config): Uint8Array {
  const bytes = encodeConfig(config);
  return catching(ChannelError, () => encodeFromJson('common.Config', decodeToJson('common.Config', bytes)), bytes);
}

function envelopeOf(proposal: Proposal, { channel, before, bundleAt }: Evidence): Uint8Array {
  if ('update' in proposal) {
    return proposal.envelope?.bytes ?? unsignedEnvelope(encodeConfigUpdateEnvelope(proposal.update));
  }
  // Compare with the configuration that was edited, so that later changes stay. An earlier one without edits is a rollback.
  const wanted = reencoded(proposal.config);
  const original = reencoded((bundleAt(proposal.config.sequence) ?? before.bundle).config);
  const base = sameBytes(original, wanted) ? reencoded(before.bundle.config) : original;
  const update = computeUpdate(channel, decodeConfig(base), decodeConfig(wanted));
  return unsignedEnvelope(encodeConfigUpdateEnvelope({ configUpdate: encodeConfigUpdate(update), signatures: [] }));
}

/** An update raises versions, so the last configuration that it fits is the only one to which it can have been applied. */
async function blockThatApplied(
  envelope: Uint8Array,
  { before, isFromFile, bundleAt }: Evidence,
): Promise<number | null> {
  let next: { readonly block: number; readonly config: Config } | null = null;
  for (const { block, value } of before.history.configs.slice(-MAX_EARLIER, isFromFile ? -1 : undefined).toReversed()) {
    const bundle = bundleAt(value.sequence);
    const result = bundle && (await applyUnsigned(bundle, envelope).catch(() => null));
    if (result) {
      return next && sameBytes(reencoded(result.config), reencoded(next.config)) ? next.block : null;
    }
    next = bundle && { block, config: bundle.config };
  }
  return null;
}

function changeTo(config: Config, evidence: Evidence): Change {
  const { history, definitions } = evidence.before;
  const bundle = ChannelBundle.fromConfig(evidence.channel, config);
  evidence.before.bundle.validateTransition(bundle);
  const configs = [...history.configs, { block: Infinity, at: '', value: channelConfigOf(viewOf(bundle)) }];
  return { ...evidence, after: { bundle, definitions, history: { ...history, configs } } };
}

function describe({ channel, before, after, certificates }: Change, envelope: Uint8Array): RuleChange[] {
  const { data } = EnvelopeView.fromBytes(envelope).payload;
  const { changes, truncated = false } = describeUpdate(data, viewOf(before.bundle), viewOf(after.bundle));
  const { configs } = after.history;
  const revocations = revocationsOf(channel, configs);
  const holderOf = (revocation: Revocation) => certificates.find((one) => isRevokedBy(one, revocation))?.name ?? null;
  const ofMsp = (path: string) => mspChanges(path, before.bundle.config, after.bundle.config);
  return configChanges({ config: configs.at(-1)!, configs, changes, truncated, revocations, holderOf, ofMsp });
}
