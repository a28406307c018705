import type { ChannelConfig, ConfigChange } from '../record/recordedNetwork.ts';
import type { Text } from '../texts/text.ts';
import { ruleText, thresholdOf } from '../topology/principals.ts';
import type { Revocation } from '../topology/revocations.ts';
import type { FromBlock } from '../topology/summaries.ts';
import { groupPolicyChange, policyChange } from './policyChange.ts';
import { CHANNEL_ENDORSEMENT, resolvePolicy } from './resolvePolicy.ts';
import type { RuleChange } from './ruleChange.ts';
import { settingChanges } from './settingChanges.ts';
import { CHANGE_TEXTS as TEXTS } from './texts.ts';

export interface ConfigEvidence {
  readonly config: FromBlock<ChannelConfig>;
  /** All collected configurations of the channel. */
  readonly configs: readonly FromBlock<ChannelConfig>[];
  /** The changes that the update's transaction lists; null if that transaction is not in the store. */
  readonly changes: readonly ConfigChange[] | null;
  readonly truncated: boolean;
  /** All revocations of the channel. */
  readonly revocations: readonly Revocation[];
  readonly holderOf: (revocation: Revocation) => string | null;
  /** Describes the changes of the MSP at a path, if the caller has both versions of it. */
  readonly ofMsp?: (path: string) => RuleChange[] | null;
}

const MAX_NAMED = 10;

/**
 * Lists the changes of a configuration block. Changes of members, consenters and revocations come from comparing two configurations, which
 * outlive retention. The rest comes from the update's transaction.
 */
export function configChanges(evidence: ConfigEvidence): RuleChange[] {
  const { config, configs, changes, truncated } = evidence;
  const now = config.value;
  if (config.block === 0) {
    const members = { list: [...new Set(now.organizations.map(({ msp }) => msp))] };
    return [{ kind: 'member', effect: 'founds', text: TEXTS.created({ members }) }];
  }
  const old = configs.find(({ value }) => value.sequence === now.sequence - 1)?.value ?? null;
  const compared = old === null ? [] : [...memberChanges(old, now), ...consenterChanges(old, now)];
  const listed = changes ?? (old === null ? [] : comparedChanges(old, now));
  const gaps = [
    old === null && TEXTS.noEarlierConfig(),
    old !== null && changes === null && TEXTS.noUpdate(),
    truncated && TEXTS.truncated(),
  ];
  return [
    ...compared,
    ...revocationChanges(evidence),
    ...listed
      .filter((one) => !isAmong(compared, one))
      .flatMap(
        (one) =>
          (one.kind === 'value' && one.path.endsWith('/MSP') && evidence.ofMsp?.(one.path)) || describe(one, old, now),
      ),
    ...gaps.flatMap((text) => (text === false ? [] : [{ kind: 'unknown', text } as const])),
  ];
}

const membersOf = ({ organizations }: ChannelConfig, role: string): string[] =>
  organizations.filter((one) => one.role === role).map(({ msp }) => msp);

const without = (all: readonly string[], some: readonly string[]): string[] => all.filter((one) => !some.includes(one));

const joins = (text: Text): RuleChange => ({ kind: 'member', effect: 'joins', text });
const ofMembers = (text: Text): RuleChange => ({ kind: 'member', text });

function memberChanges(old: ChannelConfig, now: ChannelConfig): RuleChange[] {
  const [was, is] = [membersOf(old, 'application'), membersOf(now, 'application')];
  const [ordered, orders] = [membersOf(old, 'orderer'), membersOf(now, 'orderer')];
  const changes = [
    ...without(is, was).map((msp) => joins(TEXTS.joined({ msp }))),
    ...without(was, is).map((msp) => ofMembers(TEXTS.left({ msp }))),
    ...without(orders, ordered).map((msp) => joins(TEXTS.joinedOrdering({ msp }))),
    ...without(ordered, orders).map((msp) => ofMembers(TEXTS.leftOrdering({ msp }))),
  ];
  const implicit = now.endorsement?.implicit;
  if (implicit !== undefined && implicit === old.endorsement?.implicit && was.length !== is.length) {
    const [needed, neededBefore] = [thresholdOf(implicit, is.length), thresholdOf(implicit, was.length)];
    changes.push(ofMembers(TEXTS.threshold({ needed, count: is.length, neededBefore, countBefore: was.length })));
  }
  return changes;
}

function consenterChanges(old: ChannelConfig, now: ChannelConfig): RuleChange[] {
  const [was = [], is = []] = [old, now].map(({ consenters = [] }) => consenters.map(({ address }) => address));
  return [
    ...without(is, was).map((address) => TEXTS.consenterAdded({ address })),
    ...without(was, is).map((address) => TEXTS.consenterRemoved({ address })),
  ].map((text) => ({ kind: 'consenter', text }));
}

function revocationChanges({ config: { block, value }, revocations, holderOf }: ConfigEvidence): RuleChange[] {
  const byOrganization = (some: readonly Revocation[], sentence: typeof TEXTS.revoked): Text[] =>
    [...Map.groupBy(some, ({ msp }) => msp)].map(([msp, own]) => {
      const named = own.slice(0, MAX_NAMED).map((one) => holderOf(one) ?? TEXTS.serial({ serial: one.serial }));
      const more = own.length > MAX_NAMED ? [TEXTS.more({ count: own.length - MAX_NAMED })] : [];
      return sentence({ msp, names: { list: [...named, ...more] } });
    });
  const isMember = ({ msp }: Revocation) => value.organizations.some((one) => one.msp === msp);
  return [
    ...byOrganization(
      revocations.filter((one) => one.isNew && one.block === block),
      TEXTS.revoked,
    ).map((text): RuleChange => ({ kind: 'revocation', text })),
    ...byOrganization(
      revocations.filter((one) => one.lifted?.block === block && isMember(one)),
      TEXTS.unrevoked,
    ).map((text): RuleChange => ({ kind: 'revocation', effect: 'opens', text })),
  ];
}

const policiesOf = ({ endorsement, organizations }: ChannelConfig) =>
  new Map([
    [CHANNEL_ENDORSEMENT, endorsement?.expression],
    ...organizations
      .filter(({ role }) => role === 'application')
      .map(
        (one) => [`/Channel/Application/${one.msp}/Endorsement`, one.endorsement && ruleText(one.endorsement)] as const,
      ),
  ]);

/** Compares the endorsement policies and settings that the configuration records themselves contain. */
export function comparedChanges(old: ChannelConfig, now: ChannelConfig): ConfigChange[] {
  const earlier = policiesOf(old);
  const policies = [...policiesOf(now)].flatMap(([path, after]): ConfigChange[] => {
    const before = earlier.get(path);
    return before && after && before !== after ? [{ path, kind: 'policy', change: 'changed', before, after }] : [];
  });
  return [...policies, ...settingChanges(old, now)];
}

const ORGANIZATION = /^\/Channel\/(Application|Orderer)\/[^/]+$/;
const CONSENTERS = /^\/Channel\/Orderer\/(ConsensusType|Orderers)$/;
/** The type and state of the consensus, without the addresses of its consenters. */
const consensusOf = (text = ''): string => text.replaceAll(/, [^,]+:\d+/g, '');

/** Whether the comparison of the configurations already describes this change, and does so better. */
function isAmong(compared: readonly RuleChange[], { path, kind, change, before, after }: ConfigChange): boolean {
  const has = (wanted: RuleChange['kind']) => compared.some((one) => one.kind === wanted);
  return kind === 'group'
    ? change !== 'changed' && ORGANIZATION.test(path) && has('member')
    : CONSENTERS.test(path) &&
        has('consenter') &&
        (path.endsWith('/Orderers') || consensusOf(before) === consensusOf(after));
}

function describe(of: ConfigChange, old: ChannelConfig | null, now: ChannelConfig): RuleChange {
  const { path, kind, change, before, after } = of;
  const values = { element: path, ...(before !== undefined && { before }), ...(after !== undefined && { after }) };
  const [parent = '', name] = path.split('/').slice(-2);
  if (kind === 'policy') {
    const policy = path === CHANNEL_ENDORSEMENT ? TEXTS.ofChannel() : TEXTS.ofPath({ path });
    if (before !== undefined && after !== undefined) {
      const resolved = (expression: string, config: ChannelConfig | null) => ({
        expression,
        rule: resolvePolicy(expression, path, config),
      });
      const [was, is] = [resolved(before, old), resolved(after, now)];
      return (parent === 'Channel' ? groupPolicyChange : policyChange)({ element: path, policy }, was, is);
    }
    // A missing `after` means that both texts were equal. Otherwise the previous configuration, and so the old text, is unknown.
    const changed = after === undefined ? TEXTS.policyRewritten : TEXTS.unknown;
    const sentence = change === 'added' ? TEXTS.policyAdded : change === 'removed' ? TEXTS.policyRemoved : changed;
    const mayOpen = change === 'removed' || (change === 'changed' && after !== undefined);
    return { kind, policy, text: sentence({ policy }), ...(mayOpen && { effect: 'may_open' }), ...values };
  }
  if (kind === 'group') {
    return change === 'changed'
      ? { kind: 'policy', text: TEXTS.group({ path }) }
      : { kind: ORGANIZATION.test(path) ? 'member' : 'setting', text: TEXTS[change]({ path }) };
  }
  if (name === 'MSP' || name === 'ACLs') {
    return name === 'MSP'
      ? { kind: 'member', text: TEXTS.msp({ name: parent }) }
      : { kind: 'policy', effect: 'may_open', text: TEXTS.acls(), ...values };
  }
  if (CONSENTERS.test(path)) {
    const isDetail = old !== null && change === 'changed' && (after === undefined || after.includes('='));
    return { kind: 'consenter', text: isDetail ? TEXTS.consenterDetails() : TEXTS[change]({ path }), ...values };
  }
  return { kind: 'setting', text: TEXTS[change]({ path }), ...values };
}
