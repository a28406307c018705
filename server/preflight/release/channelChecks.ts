import { parseGoDuration } from '#base/goDuration.ts';
import { giveWayIfDue } from '#base/priority.ts';
import { tryOr } from '#base/tryOr.ts';
import { isBefore } from '#trace/releases/release.ts';
import { finding, harmIf, notJudged, type PreflightFinding } from '../finding.ts';
import { releaseOfCapability } from '../orderingHarm.ts';
import { SYSTEM_CHAINCODES } from '../systemCalls.ts';
import { TEXTS } from './texts.ts';
import { type Channel, type GoNode, settingAfter, type Upgrade } from './upgrade.ts';

type Findings = Generator<PreflightFinding>;

const namesOf = (channels: readonly Channel[]) => ({ list: channels.map(({ name }) => name) });
const hasIdemix = ({ bundle }: Channel) => bundle.mspManager.idemixMspIds.length > 0;

/** A node does not run a channel with a capability of a later release. */
export function* capabilities({ channels, target: release }: Upgrade): Findings {
  for (const { name: channel, bundle } of channels) {
    const sections = [bundle, bundle.orderer, bundle.application];
    const names = new Set(sections.flatMap((section) => Array.from(section?.capabilities.names ?? [])));
    for (const name of names.values().filter((one) => isBefore(release, releaseOfCapability(one) ?? '0'))) {
      yield finding('error', 'capability', TEXTS.capability({ channel, name, release }));
    }
  }
}

/** Any restart ends in a crash, and a change of the release is a restart. */
export function* negativeTicks({ channels }: Upgrade): Findings {
  for (const { name: channel, bundle } of channels.filter((one) => one.bundle.orderer?.consensusType === 'etcdraft')) {
    const tick = tryOr(() => bundle.orderer!.raftMetadata()!.getOptions()!.getTickInterval(), '');
    if ((parseGoDuration(tick) ?? 0n) < 0n) {
      yield finding('error', 'tick_interval', TEXTS.negativeTick({ channel }));
    }
  }
}

export function* oldConsensus({ channels }: Upgrade): Findings {
  for (const { name: channel, bundle } of channels) {
    const type = bundle.orderer?.consensusType;
    if (type === 'solo' || type === 'kafka') {
      yield finding('error', 'old_consensus', TEXTS.oldConsensus({ channel, type }));
    }
  }
}

export async function* legacyLifecycle({ store, channels }: Upgrade): AsyncGenerator<PreflightFinding> {
  const chaincodes = new Set((await store.activity()).functions.map(({ chaincode }) => chaincode));
  for (const { name: channel, bundle, history } of channels.filter((one) => one.bundle.application !== null)) {
    const { names } = bundle.application!.capabilities;
    if (!names.has('V2_0') && !names.has('V2_5')) {
      yield finding('error', 'legacy_lifecycle', TEXTS.legacyChannel({ channel }));
      continue;
    }
    const defined = new Set([...history.definitions.map(({ value }) => value.name), ...SYSTEM_CHAINCODES]);
    for (const name of chaincodes.difference(defined)) {
      // The definition may be in a block that FTL has not read.
      if ((await store.countTraces({ channel, chaincode: name, state: 'valid' }, 1)) > 0) {
        yield finding('warning', 'legacy_lifecycle', TEXTS.legacyChaincode({ channel, name }));
      }
    }
  }
}

/** A node loads a channel's current configuration at each start, and the earlier ones only when it replays the channel. */
export async function* refusedConfigs({ channels, target: release }: Upgrade): AsyncGenerator<PreflightFinding> {
  for (const { name: channel, history, bundle, bundleAt } of channels) {
    let missing = history.configs.at(-1)!.value.sequence + 1;
    for (const [index, { block, value }] of history.configs.toReversed().entries()) {
      await giveWayIfDue();
      const loaded = index === 0 ? bundle : bundleAt(value.sequence);
      if (loaded?.refusal) {
        const text = index === 0 ? TEXTS.refusedConfig : TEXTS.refusedEarlier;
        const reason = { quote: loaded.refusal.message };
        yield finding(harmIf(index === 0), 'config_refused', text({ channel, block, release, reason }));
        missing = 0;
        break;
      }
      missing -= Number(loaded !== null);
    }
    if (missing > 0) {
      yield notJudged(TEXTS.missingConfigs({ channel, count: missing }));
    }
  }
}

export function* idemixWithV3({ channels, target: release }: Upgrade): Findings {
  for (const { name: channel } of channels.filter(
    (one) => hasIdemix(one) && one.bundle.capabilities.names.has('V3_0'),
  )) {
    yield finding('error', 'config_refused', TEXTS.idemixWithV3({ channel, release }));
  }
}

/** 3.1.6 changed verdicts without a capability. Peers change their release one by one, so each channel is mixed for a while. */
export function* mixedVerdicts(upgrade: Upgrade, peers: readonly GoNode[]): Findings {
  yield finding('info', 'mixed_verdicts', TEXTS.mixedVerdicts());
  const anonymous = upgrade.channels.filter(hasIdemix);
  if (anonymous.length > 0) {
    yield finding('warning', 'mixed_verdicts', TEXTS.mixedIdemix({ channels: namesOf(anonymous) }));
  }
  if (peers.some((node) => settingAfter(upgrade, node, 'ledger.state.stateDatabase') === 'CouchDB')) {
    yield finding('warning', 'mixed_verdicts', TEXTS.mixedCouchDb());
  }
}
