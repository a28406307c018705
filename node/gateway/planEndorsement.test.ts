import { peer } from '@hyperledger/fabric-protos';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { interestIn } from '#fabric/client/discovery.ts';
import { UpgradeInProgressError } from '#node/discovery/discoveryError.ts';
import type { EndorsementPlan } from '#node/discovery/endorsementPlan.ts';
import type { ChannelPeer } from '#node/gossip/gossipPeer.ts';
import type { PeerChannel } from '#node/peer/peerChannel.ts';
import type { GatewayEndorser } from './endorsers.ts';
import type { GatewayModules } from './gatewayModules.ts';
import { planEndorsement, planForTransientData } from './planEndorsement.ts';

const channel = { channelId: 'trade' } as PeerChannel;
const endorser = (pkiId: string) => ({ pkiId }) as GatewayEndorser;

/** Each group has one peer of the same name. */
function modulesOf(
  layouts: readonly Readonly<Record<string, number>>[],
  options: { readonly gone?: readonly string[]; readonly refuses?: (interest: peer.ChaincodeInterest) => boolean } = {},
): GatewayModules {
  const { gone = [], refuses = () => false } = options;
  const groups = new Set(layouts.flatMap((layout) => Object.keys(layout)));
  const plan: EndorsementPlan = {
    chaincode: 'basic',
    layouts: layouts.map((layout) => new Map(Object.entries(layout))),
    endorsers: new Map(Array.from(groups, (name) => [name, [{ pkiId: name } as ChannelPeer]])),
  };
  return {
    planner: {
      plan: async (_: string, interest: peer.ChaincodeInterest) =>
        refuses(interest) ? Promise.reject(new Error('no peers')) : plan,
    },
    endorsers: {
      ranked: (_: unknown, peers: readonly ChannelPeer[]) =>
        peers.filter(({ pkiId }) => !gone.includes(pkiId)).map(({ pkiId }) => endorser(pkiId)),
    },
  } as unknown as GatewayModules;
}

const plan = async (modules: GatewayModules, first: GatewayEndorser | null = null): Promise<readonly string[]> =>
  (await planEndorsement(channel, interestIn('basic'), first, modules)).layouts.map((layout) =>
    [...layout.keys()].join('+'),
  );

const isGuarded = (interest: peer.ChaincodeInterest): boolean =>
  interest.getChaincodesList().every((call) => !call.getNoPrivateReads());

describe('a proposal during a chaincode upgrade', () => {
  afterEach(() => void vi.useRealTimers());

  it.each([
    ['waits for peers that announce the new definition 200 ms later', 200, ['a']],
    ['is refused if they have not announced it after a second', Infinity, 'FAILED_PRECONDITION'],
  ])('%s', async (_, lagMs, expected) => {
    vi.useFakeTimers();
    const announcedAt = Date.now() + lagMs;
    const refuses = (): boolean => {
      if (Date.now() < announcedAt) {
        throw new UpgradeInProgressError('not_installed', 'not installed');
      }
      return false;
    };
    const outcome = plan(modulesOf([{ a: 1 }], { refuses })).catch(({ status }: { status: string }) => status);
    await vi.advanceTimersByTimeAsync(1000);
    expect(await outcome).toEqual(expected);
  });
});

describe('the combinations of endorsers', () => {
  it('prefers the combinations that need the fewest further calls', async () => {
    const modules = modulesOf([
      { a: 1, b: 1, c: 1 },
      { b: 1, c: 1 },
      { a: 1, d: 1 },
    ]);
    expect(await plan(modules, endorser('a'))).toEqual(['a+d', expect.any(String), expect.any(String)]);
    expect((await plan(modules)).at(-1)).toBe('a+b+c');
  });

  it('leaves out combinations with unreachable peers', async () => {
    const layouts = [{ a: 1 }, { b: 1, c: 1 }];
    expect(await plan(modulesOf(layouts, { gone: ['a'] }))).toEqual(['b+c']);
    await expect(plan(modulesOf(layouts, { gone: ['a', 'b'] }))).rejects.toMatchObject({
      status: 'FAILED_PRECONDITION',
      message: expect.stringMatching(/due to unavailability of peers: \[a b\]$/),
    });
  });
});

describe('a proposal with transient data', () => {
  const call = new peer.ChaincodeCall();
  call.setName('basic');
  call.setCollectionNamesList(['secrets']);
  call.setNoPrivateReads(true);
  const interest = new peer.ChaincodeInterest();
  interest.setChaincodesList([call]);

  it('sends transient data only to members of the collections', async () => {
    const asked: boolean[] = [];
    const modules = modulesOf([{ a: 1 }], { refuses: (one) => asked.push(isGuarded(one)) === 0 });
    await planForTransientData(channel, interest, endorser('a'), modules);
    expect(asked).toEqual([true]);
  });

  it('refuses the proposal if non-members of a collection would have to endorse it', async () => {
    const outsiders = planForTransientData(
      channel,
      interest,
      endorser('a'),
      modulesOf([{ a: 1 }], { refuses: isGuarded }),
    );
    await expect(outsiders).rejects.toMatchObject({
      status: 'FAILED_PRECONDITION',
      message: expect.stringMatching(/not in the distribution policy .*\[secrets\]; retry specifying trusted/),
    });
    const nobody = planForTransientData(
      channel,
      interest,
      endorser('a'),
      modulesOf([{ a: 1 }], { refuses: () => true }),
    );
    await expect(nobody).rejects.toMatchObject({ message: expect.stringContaining('no combination of peers') });
  });
});
