import { describe, expect, it } from 'vitest';
import type { ChaincodeDefinition, ChannelConfig, ConfigChange } from '../record/recordedNetwork.ts';
import { english } from '../texts/render.ts';
import { revocationsOf } from '../topology/revocations.ts';
import { configChanges } from './configChanges.ts';
import { definitionChanges } from './definitionChanges.ts';

const inBlock = <T>(block: number, value: T) => ({ block, at: '2026-11-21T00:00:00.000000Z', value });
const member = (msp: string) => ({ msp, role: 'application', endorsement: { principal: `${msp}.peer` } }) as const;
const config = (sequence: number, more: Partial<ChannelConfig> = {}): ChannelConfig => ({
  sequence,
  organizations: ['A', 'B', 'C'].map(member),
  consenters: [{ node: 1, address: 'o1:7050' }],
  endorsement: { expression: 'MAJORITY Endorsement', implicit: 'MAJORITY' },
  ...more,
});

const holderOf = ({ serial }: { serial: string }) => (serial === '0a' ? 'User2' : null);

const revoking = (sequence: number, ...serials: string[]) =>
  config(sequence, { organizations: [{ ...member('A'), revoked: serials.map((serial) => ({ serial })) }] });

function updated(now: ChannelConfig, changes: readonly ConfigChange[] | null, old = config(0)) {
  const configs = [inBlock(0, old), inBlock(9, now)];
  const revocations = revocationsOf('c', configs);
  const found = configChanges({ config: configs[1]!, configs, changes, truncated: false, revocations, holderOf });
  return found.map(({ kind, text }) => `${kind}: ${english(text)}`);
}

describe('a configuration update', () => {
  it('names a member that was removed, and the new majority', () => {
    const change = { path: '/Channel/Application/OrgC', kind: 'group', change: 'removed' } as const;
    expect(updated(config(1, { organizations: ['A', 'B'].map(member) }), [change])).toEqual([
      'member: C was removed from the channel.',
      expect.stringContaining('needs 2 of 2 organisations. Before, it needed 2 of 3.'),
    ]);
  });

  it.each(['ANY Admins', "OR('A.admin')"])(
    'marks the change of a majority of administrators to %s as weakened',
    (after) => {
      const change = { path: '/Channel/Application/Admins', kind: 'policy', change: 'changed' } as const;
      expect(updated(config(1), [{ ...change, before: 'MAJORITY Admins', after }])).toEqual([
        'policy: The policy /Channel/Application/Admins was weakened: one organisation is now enough. Before, 2 were needed.',
      ]);
    },
  );

  it('marks the change of a policy of the whole channel from MAJORITY to ANY as weakened', () => {
    const change = { path: '/Channel/Admins', kind: 'policy', change: 'changed' } as const;
    expect(updated(config(1), [{ ...change, before: 'MAJORITY Admins', after: 'ANY Admins' }])[0]).toContain(
      'was weakened',
    );
  });

  it('lists a new consenter once, and also lists a switch to maintenance mode in the same update', () => {
    const now = config(1, { consenters: [1, 2].map((node) => ({ node, address: `o${node}:7050` })) });
    const change = {
      path: '/Channel/Orderer/ConsensusType',
      kind: 'value',
      change: 'changed',
      before: 'etcdraft, o1:7050',
    } as const;
    expect(updated(now, [{ ...change, after: 'etcdraft, o1:7050, o2:7050' }])).toEqual([
      'consenter: o2:7050 became a consenter.',
    ]);
    expect(updated(now, [{ ...change, after: 'etcdraft, in maintenance, o1:7050, o2:7050' }])).toHaveLength(2);
  });

  it('names revoked certificates by holder or serial number, and revocations that were lifted', () => {
    expect(updated(revoking(1, '0a', '0b'), [], revoking(0, '0c'))).toEqual([
      'revocation: A revoked certificates: User2 and serial number 0b.',
      'revocation: A no longer lists these certificates as revoked: serial number 0c.',
    ]);
  });

  it('still shows a weakened endorsement policy after retention has deleted its transaction', () => {
    expect(updated(config(1, { endorsement: { expression: 'ANY Endorsement', implicit: 'ANY' } }), null)).toEqual([
      expect.stringContaining('default endorsement policy was weakened'),
      expect.stringMatching(/^unknown: The transaction of this update is not in the store/),
    ]);
  });

  it("lists changed settings without the update's transaction, except settings that only one record has", () => {
    const organizations = [{ ...member('A'), anchor_peers: ['p:7051'] }, member('B'), member('C')];
    const now = config(1, { organizations, batch_timeout_us: 1e6, max_message_count: 10 });
    expect(updated(now, null, config(0, { batch_timeout_us: 2e6 }))).toEqual([
      expect.stringMatching(/^setting: .*Orderer\/BatchTimeout.*changed/),
      expect.stringMatching(/^setting: .*A\/AnchorPeers.*added/),
      expect.stringContaining('import the update’s block without --since'),
    ]);
  });

  it('does not attribute changes to an update if an uncollected update may have made them', () => {
    expect(updated(config(2, { organizations: [member('A')] }), [])).toEqual([
      expect.stringMatching(/^unknown: The previous configuration was not collected/),
    ]);
  });
});

function committed(values: readonly ChaincodeDefinition[], configs = [inBlock(0, config(0))]) {
  const definitions = values.map((value) => inBlock(value.sequence, value));
  return definitionChanges(definitions.at(-1)!, { configs, definitions }).map(({ text }) => english(text));
}

const MEMBERS_ONLY = { member_only_read: true, member_only_write: true };

describe('a chaincode definition', () => {
  const reference = '/Channel/Application/Endorsement';
  const first: ChaincodeDefinition = { name: 'basic', sequence: 1, version: '1', expression: reference, reference };
  const alone = { expression: "'A.peer'", rule: { principal: 'A.peer' } };
  it("compares a definition's policy with the last policy that is known to have been in force", () => {
    const second = { name: 'basic', sequence: 2, version: '2', expression: 'unchanged' };
    expect(committed([first, second])).toEqual(['The chaincode basic changed from version 1 to 2.']);
    expect(committed([first, second, { name: 'basic', sequence: 3, ...alone }])[1]).toContain('was weakened');
  });

  it('does not mark a definition as weakened if the channel’s policy at that time is unknown', () => {
    const configs = [inBlock(0, config(0)), inBlock(9, config(2))];
    expect(committed([first, { name: 'basic', sequence: 2, ...alone }], configs)[1]).toContain('cannot tell');
  });

  it('says that the previous definition was not collected if a sequence number is missing', () => {
    expect(committed([first, { name: 'basic', sequence: 3, ...alone }])[1]).toContain('was not collected');
  });

  type Policies = NonNullable<ChaincodeDefinition['collections']>[number]['policies'];
  function redefined(...both: Policies[]) {
    const definitions = both.map((policies, n) => {
      const collections = [{ name: 'prices', members: ['A'], required_peer_count: 0, ...(policies && { policies }) }];
      return inBlock(n + 1, { ...first, sequence: n + 1, collections });
    });
    return definitionChanges(definitions[1]!, { configs: [inBlock(0, config(0))], definitions })
      .slice(1)
      .map(({ strength, text }) => `${strength}: ${english(text)}`);
  }

  it('compares a collection’s own endorsement policy with the chaincode’s, which applies without it', () => {
    const own = { ...MEMBERS_ONLY, endorsement: alone };
    expect(redefined(MEMBERS_ONLY, own)).toEqual([
      'weakened: The endorsement policy of the collection prices of basic was weakened: one organisation is now enough. Before, 2 were needed.',
    ]);
    expect(redefined(own, MEMBERS_ONLY)).toEqual([expect.stringMatching(/^different: /)]);
    expect(redefined(own, own)).toEqual([]);
  });

  it('marks a collection as weakened if more roles are members, or if non-members may read it', () => {
    const peers = { ...MEMBERS_ONLY, members: { principal: 'A.peer' } };
    expect(redefined(peers, { ...peers, members: { principal: 'A.member' }, member_only_read: false })).toEqual([
      expect.stringMatching(/^weakened: The member policy of the collection prices/),
      expect.stringMatching(/^weakened: Reading the collection prices/),
    ]);
  });

  it('says that a collection’s policies are not compared if an earlier release stored the previous definition', () => {
    expect(redefined(undefined, MEMBERS_ONLY)).toEqual([expect.stringContaining('so they are not compared')]);
  });

  it('names new collections, and the organisations that gain or lose access to one', () => {
    const prices = { name: 'prices', members: ['A', 'B'], required_peer_count: 1, policies: MEMBERS_ONLY };
    const collections = [
      { ...prices, members: ['A', 'C'] },
      { ...prices, name: 'bids' },
    ];
    expect(
      committed([
        { ...first, collections: [prices] },
        { ...first, sequence: 2, collections },
      ]).slice(1),
    ).toEqual([
      'The private data collection prices of basic was opened to C.',
      'The private data collection prices of basic was closed to B.',
      'The chaincode basic has the private data collection bids, for A and B.',
    ]);
  });
});
