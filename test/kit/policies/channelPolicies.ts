import { common } from '@hyperledger/fabric-protos';
import { ChannelBundle } from '#fabric/channel/bundle.ts';
import { computeUpdate } from '#fabric/channel/computeUpdate.ts';
import type { Config, ConfigGroup } from '#fabric/channel/configGroup.ts';
import { encodeConfigEnvelope, encodeConfigUpdate } from '#fabric/channel/configUpdate.ts';
import { configUpdateEnvelope, signConfigUpdate } from '#fabric/client/signConfigUpdate.ts';
import { WireWriter } from '#fabric/protos/wireWriter.ts';
import { capabilities, configPolicy, policies } from '#localnet/genesis/configParts.ts';
import type { PolicyRule } from '#trace/record/recordedNetwork.ts';
import { signedEnvelope } from '../blocks/signedBlocks.ts';
import { channelConfig, genesisEnvelope, type TestOrganization } from '../channel/signedChannel.ts';
import { withOrderers } from '../orderer/deliveringOrderer.ts';
import { APPLICATION, MSPS, outOf, ruleBytes } from './randomPolicies.ts';

export const CHANNEL = 'policies';

export interface Members {
  readonly organizations: readonly TestOrganization[];
  readonly orderers: TestOrganization;
  readonly ordererAddress: string;
}

/** A signature policy, an implicit meta policy such as `ANY Endorsement`, or null for none. */
type Setting = PolicyRule | string | null;

/** Policies by their path below the application's group. */
export type Settings = Readonly<Record<string, Setting>>;

const FIRST: Settings = {
  Endorsement: 'MAJORITY Endorsement',
  LifecycleEndorsement: 'MAJORITY Endorsement',
  ...Object.fromEntries(MSPS.map((msp) => [`${msp}/Endorsement`, outOf(1, `${msp}.peer`)])),
};

/** The channel's configuration, and the history of its endorsement policies. */
export class ChannelPolicies {
  readonly #members: Members;
  readonly #history = [{ block: 0, settings: FIRST }];
  #config: Config;

  constructor(members: Members) {
    const { organizations, orderers, ordererAddress } = members;
    this.#members = members;
    const config = withOrderers(channelConfig(organizations, orderers), [ordererAddress], 'etcdraft');
    const root = config.channelGroup!;
    // Fabric 3 wants the orderers' addresses only in their organisation.
    const values = new Map([...root.values].filter(([name]) => name !== 'OrdererAddresses'));
    this.#config = withGroup({ ...config, channelGroup: { ...root, values } }, ['Application'], (group) => ({
      ...group,
      values: new Map([['Capabilities', capabilities('V2_5')]]),
    }));
  }

  genesis(): Uint8Array {
    return genesisEnvelope(CHANNEL, this.#config);
  }

  /** Returns the configuration transaction for this block. */
  async update(block: number, changes: Settings): Promise<Uint8Array> {
    const { organizations, orderers } = this.#members;
    const wanted = Object.entries(changes).reduce((config, change) => withSetting(config, ...change), this.#config);
    const configUpdate = encodeConfigUpdate(computeUpdate(CHANNEL, this.#config, wanted));
    const signatures = await Promise.all(organizations.map(({ client }) => signConfigUpdate(configUpdate, client)));
    const update = await configUpdateEnvelope(CHANNEL, { configUpdate, signatures }, organizations[0]!.client);
    const proposed = await ChannelBundle.fromConfig(CHANNEL, this.#config).validator.proposeConfigUpdate(update);
    this.#config = proposed.config!;
    this.#history.push({ block, settings: { ...this.#history.at(-1)!.settings, ...changes } });
    const channelHeader = new WireWriter().number(1, common.HeaderType.CONFIG).string(4, CHANNEL).finish();
    const signatureHeader = new WireWriter().bytes(1, orderers.node.identity).string(2, `block ${block}`).finish();
    return signedEnvelope(channelHeader, signatureHeader, encodeConfigEnvelope(proposed), orderers.node);
  }

  /** The last block that changed what the policy with this path demands. */
  changedIn(path: string): number {
    const name = path.replace(new RegExp(`^(${APPLICATION}|Application)/`), '');
    const meaning = (settings: Settings) => {
      const setting = settings[name];
      return JSON.stringify([
        setting,
        typeof setting === 'string' && MSPS.map((msp) => settings[`${msp}/Endorsement`]),
      ]);
    };
    const history = this.#history;
    return history.findLast(({ settings }, n) => n === 0 || meaning(settings) !== meaning(history[n - 1]!.settings))!
      .block;
  }
}

function withSetting(config: Config, path: string, setting: Setting): Config {
  const parents = ['Application', ...path.split('/')];
  const name = parents.pop()!;
  return withGroup(config, parents, (group) => {
    const changed = new Map(group.policies);
    if (setting === null) {
      changed.delete(name);
    } else {
      const { policy, ...usual } =
        typeof setting === 'string'
          ? policies({ [name]: setting }).get(name)!
          : configPolicy({ type: common.Policy.PolicyType.SIGNATURE, value: ruleBytes(setting) });
      changed.set(name, { ...usual, ...changed.get(name), policy });
    }
    return { ...group, policies: changed };
  });
}

function withGroup(config: Config, path: readonly string[], change: (group: ConfigGroup) => ConfigGroup): Config {
  const below = (group: ConfigGroup, [name, ...rest]: readonly string[]): ConfigGroup =>
    name === undefined
      ? change(group)
      : { ...group, groups: new Map(group.groups).set(name, below(group.groups.get(name)!, rest)) };
  return { ...config, channelGroup: below(config.channelGroup!, path) };
}
