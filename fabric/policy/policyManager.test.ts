import { common, peer } from '@hyperledger/fabric-protos';
import { describe, expect, it } from 'vitest';
import { Signer } from '#fabric/crypto/sign.ts';
import { MspManager } from '#fabric/msp/mspManager.ts';
import { authority, definition, type Holder, issue } from '#test/kit/organization/authority.ts';
import { vendoredChannel } from '#test/kit/channel/recordedChannel.ts';
import { X509Msp } from '#fabric/msp/x509Msp.ts';
import { applicationPolicy } from './applicationPolicy.ts';
import { parseImplicitMeta } from './implicitMeta.ts';
import type { SignedData } from './policy.ts';
import { parsePolicy } from './policyDsl.ts';
import { type PolicyGroup, PolicyManager } from './policyManager.ts';
import { SignaturePolicy } from './signaturePolicy.ts';
import { validIdentities } from './validIdentities.ts';

const { PolicyType } = common.Policy;
const roots = Object.fromEntries(['A', 'B', 'C'].map((name) => [name, authority(`root of ${name}`)]));
const msps = new MspManager(
  Object.entries(roots).map(([mspId, root]) => new X509Msp(definition([root], { mspId }), '3.0')),
);

function signerOf(mspId: string, holder: Holder): Signer {
  const keyPem = holder.privateKey.export({ type: 'pkcs8', format: 'pem' });
  return new Signer({ mspId, keyPem, certificatePem: holder.pem });
}
const holders = Object.fromEntries(
  Object.entries(roots).map(([mspId, root]) => [mspId, issue(root, { name: 'peer0', units: ['peer'] })]),
) as Record<'A' | 'B' | 'C', Holder>;
const peers = {
  A: signerOf('A', holders.A),
  B: signerOf('B', holders.B),
  C: signerOf('C', holders.C),
};

const data = Buffer.from('what is signed');
const signed = (...signers: Signer[]): SignedData[] =>
  signers.map((signer) => ({ data, identity: signer.identity, signature: signer.signSync(data) }));

function configPolicy(type: number, value: Uint8Array): common.ConfigPolicy {
  const policy = new common.Policy();
  policy.setType(type);
  policy.setValue(value);
  const message = new common.ConfigPolicy();
  message.setPolicy(policy);
  return message;
}
const signature = (text: string) => configPolicy(PolicyType.SIGNATURE, parsePolicy(text).serializeBinary());
const implicit = (text: string) => configPolicy(PolicyType.IMPLICIT_META, parseImplicitMeta(text).serializeBinary());

function group(
  policies: Readonly<Record<string, common.ConfigPolicy>>,
  groups: Readonly<Record<string, PolicyGroup>> = {},
): PolicyGroup {
  return { policies: new Map(Object.entries(policies)), groups: new Map(Object.entries(groups)) };
}

const organization = (mspId: string) =>
  group({ Writers: signature(`OR('${mspId}.member')`), Peers: signature(`OR('${mspId}.peer')`) });
const channel = (...organizations: string[]) =>
  PolicyManager.fromGroup(
    group(
      { Any: implicit('ANY Any') },
      {
        Application: group(
          {
            Any: implicit('ANY Peers'),
            All: implicit('ALL Peers'),
            Majority: implicit('MAJORITY Peers'),
            Missing: implicit('ALL Nobody'),
            Fixed: signature("AND('A.peer', 'B.peer')"),
          },
          Object.fromEntries(organizations.map((name) => [name, organization(name)])),
        ),
      },
    ),
    msps,
  );

describe('implicit meta policies', () => {
  const three = channel('A', 'B', 'C');
  const { A, B, C } = peers;
  it.each([
    ['Any', [], false],
    ['Any', [B], true],
    ['Majority', [A], false],
    ['Majority', [A, A], false],
    ['Majority', [A, C], true],
    ['All', [A, C], false],
    ['All', [A, B, C], true],
    ['Missing', [A, B, C], false],
  ] as const)('evaluates the implicit meta policy %s over three organisations', async (name, signers, satisfied) => {
    const policy = three.policyOrReject(`/Channel/Application/${name}`);
    const result = await policy.evaluate(signed(...signers));
    expect(result.satisfied).toBe(satisfied);
    expect(result.reason).toContain(satisfied ? 'is satisfied' : 'is not satisfied');
    expect(result.refusal === null).toBe(satisfied);
  });

  it('treats an implicit meta policy as satisfied if there are no subgroups', async () => {
    const none = channel();
    const answers = ['Any', 'All', 'Majority'].map((name) =>
      none.policyOrReject(`Application/${name}`).evaluateIdentities([]),
    );
    expect(answers.map(({ satisfied }) => satisfied)).toEqual([true, true, true]);
  });

  it('needs both of two subgroups for a majority', async () => {
    const policy = channel('A', 'B').policyOrReject('/Channel/Application/Majority');
    expect([(await policy.evaluate(signed(A))).satisfied, (await policy.evaluate(signed(A, B))).satisfied]).toEqual([
      false,
      true,
    ]);
  });

  it('evaluates nested groups, and reports the satisfying identities', async () => {
    const result = await three.policyOrReject('/Channel/Any').evaluate(signed(C));
    expect(result).toMatchObject({
      satisfied: true,
      expression: 'ANY Any',
      satisfiedBy: [{ principal: 'C.peer', identity: { label: 'C/peer0' } }],
    });
    const failed = await three.policyOrReject('/Channel/Application/All').evaluate(signed(A, B));
    expect(failed.reason).toBe(
      "ALL Peers is not satisfied: 2 of 3 'Peers' policies are satisfied, 3 required " +
        "(C: OR('C.peer') is not satisfied: missing C.peer)",
    );
    expect(failed.refusal).toBe(
      "implicit policy evaluation failed - 2 sub-policies were satisfied, but this policy requires 3 of the 'Peers' sub-policies to be satisfied",
    );
    expect(failed.unsatisfied[0]?.reasons).toEqual([
      'A/peer0: a member of MSP A, not of C',
      'B/peer0: a member of MSP B, not of C',
    ]);
  });

  it('reports subgroups sorted by name', () => {
    const { reason } = channel('B', 'C', 'A').policyOrReject('/Channel/Application/All').evaluateIdentities([]);
    expect([...reason.matchAll(/(\w): OR/g)].map(([, name]) => name)).toEqual(['A', 'B', 'C']);
  });

  it('reports at most 10 subgroups and 50 principals', () => {
    const names = Array.from({ length: 12 }, (_, index) => `Org${String(index).padStart(2, '0')}`);
    const { reason, unsatisfied } = channel(...names)
      .policyOrReject('/Channel/Application/All')
      .evaluateIdentities([]);
    expect([...reason.matchAll(/Org\d\d: /g)].map(([name]) => name.slice(0, 5))).toEqual(names.slice(0, 10));
    expect(unsatisfied).toHaveLength(12);
    const six = Array.from({ length: 6 }, () => "'A.peer'").join(',');
    const many = group({ Peers: signature(`AND(${six})`) });
    const groups = Object.fromEntries(names.map((name) => [name, many]));
    const policy = PolicyManager.fromGroup(group({ All: implicit('ALL Peers') }, groups), msps).policyOrReject('All');
    expect(policy.evaluateIdentities([]).unsatisfied).toHaveLength(50);
  });

  // Go, common/policies/implicitmeta.go: the threshold stays zero.
  it('reports the satisfied subgroups as the reason when a policy with an unknown rule fails', () => {
    const message = parseImplicitMeta('ANY Peers');
    message.setRule(7 as 0);
    const own = { A: organization('A') };
    const policies = { Odd: configPolicy(PolicyType.IMPLICIT_META, message.serializeBinary()) };
    const odd = PolicyManager.fromGroup(group(policies, own), msps).policyOrReject('Odd');
    expect(odd.evaluateIdentities([]).satisfied).toBe(true);
    expect(odd.evaluateIdentities([msps.deserializeIdentity(peers.A.identity)])).toMatchObject({
      satisfied: false,
      reason: "7 Peers is not satisfied: 1 of 1 'Peers' policies are satisfied, 0 required",
    });
  });

  it('parses implicit meta policies from the notation of configuration files', () => {
    const errors = ['ANY', 'ANY  Readers', 'SOME Readers', ''].map((text) => {
      try {
        return parseImplicitMeta(text).getSubPolicy();
      } catch (error) {
        return (error as Error).message;
      }
    });
    expect(errors).toEqual([
      'expected two space separated tokens, but got 1',
      'expected two space separated tokens, but got 3',
      "unknown rule type 'SOME', expected ALL, ANY, or MAJORITY",
      'expected two space separated tokens, but got 1',
    ]);
  });

  it('treats a policy with an unknown rule as satisfied only if no subgroup is satisfied, as Go does', () => {
    const message = new common.ImplicitMetaPolicy();
    message.setRule(7 as 0);
    message.setSubPolicy('Peers');
    const manager = PolicyManager.fromGroup(
      group({ Odd: configPolicy(PolicyType.IMPLICIT_META, message.serializeBinary()) }, { A: organization('A') }),
      msps,
    );
    const peerOfA = msps.deserializeIdentity(peers.A.identity);
    const ask = (...list: (typeof peerOfA)[]) => manager.policyOrReject('Odd').evaluateIdentities(list).satisfied;
    expect([ask(), ask(peerOfA)]).toEqual([true, false]);
  });
});

describe('the policy manager', () => {
  it('finds policies by absolute and relative path', () => {
    const root = channel('A', 'B');
    const wanted = root.policy('/Channel/Application/A/Peers');
    expect(wanted).not.toBeNull();
    expect(root.policy('Application/A/Peers')).toBe(wanted);
    expect(root.manager(['Application'])?.policy('A/Peers')).toBe(wanted);
    expect(root.manager(['Application', 'A'])?.policy('/Channel/Application/A/Peers')).toBe(wanted);
    expect(root.manager([])).toBe(root);
    expect(root.manager(['Nowhere', 'A'])).toBeNull();
    expect(
      [
        '',
        '/',
        '/Channel',
        '/Channel/',
        '/Channel/Nothing',
        '/Application/A/Peers',
        '/Another/Application/A/Peers',
      ].map((id) => root.policy(id)),
    ).toEqual(Array.from({ length: 7 }, () => null));
    expect(root.policyOrReject('/Channel/Nothing').evaluateIdentities([])).toMatchObject({
      satisfied: false,
      reason: "no such policy: '/Channel/Nothing'",
    });
  });

  it('compiles all policies of real channels', () => {
    const { root, msps: real } = vendoredChannel('v3.1.5');
    const manager = PolicyManager.fromGroup(root, real);
    expect(manager.names).toEqual(
      expect.arrayContaining([
        'Admins',
        'Application/Endorsement',
        'Application/Org1MSP/Admins',
        'Orderer/BlockValidation',
      ]),
    );
    expect(manager.policy('/Channel/Application/Endorsement')?.expression).toBe('MAJORITY Endorsement');
  });

  it.each([
    ['of an unknown type', configPolicy(PolicyType.MSP, new Uint8Array(0)), 'unsupported', 'unknown policy type: 2'],
    ['that is none', new common.ConfigPolicy(), 'malformed', 'was nil'],
    ['of bad bytes', configPolicy(PolicyType.SIGNATURE, Uint8Array.of(255)), 'malformed', 'did not compile'],
    ['of bad bytes below', configPolicy(PolicyType.IMPLICIT_META, Uint8Array.of(255)), 'malformed', 'did not compile'],
  ])('refuses a policy %s', (_, policy, code, message) => {
    expect(() => PolicyManager.fromGroup(group({}, { Application: group({ Bad: policy }) }), msps)).toThrow(
      expect.objectContaining({ name: 'PolicyError', code, message: expect.stringContaining(message) as string }),
    );
  });
});

const bytes = (build: (policy: peer.ApplicationPolicy) => void) => {
  const message = new peer.ApplicationPolicy();
  build(message);
  return message.serializeBinary();
};

describe('application policies', () => {
  const context = { policies: channel('A', 'B', 'C'), msps };
  it('reads an application policy as a signature policy or as a reference to a channel policy', async () => {
    const own = applicationPolicy(
      bytes((one) => one.setSignaturePolicy(parsePolicy("OR('B.peer')"))),
      context,
    );
    const referred = applicationPolicy(
      bytes((one) => one.setChannelConfigPolicyReference('/Channel/Application/Majority')),
      context,
    );
    expect([own.expression, referred.expression]).toEqual(["OR('B.peer')", 'MAJORITY Peers']);
    expect((await own.evaluate(signed(peers.B))).satisfied).toBe(true);
    expect((await referred.evaluate(signed(peers.B))).satisfied).toBe(false);
  });

  it.each([
    [
      'a reference to nothing',
      bytes((one) => one.setChannelConfigPolicyReference('/Channel/Nothing')),
      'unknown_policy',
    ],
    ['neither', bytes(() => {}), 'unsupported'],
    ['garbage', Uint8Array.of(0xff), 'malformed'],
  ])('refuses an application policy that is %s', (_, policy, code) => {
    expect(() => applicationPolicy(policy, context)).toThrow(expect.objectContaining({ name: 'PolicyError', code }));
  });

  it('evaluates a key-level policy as a signature policy', async () => {
    const policy = SignaturePolicy.fromBytes(parsePolicy("AND('A.peer', 'C.peer')").serializeBinary(), msps);
    expect((await policy.evaluate(signed(peers.A, peers.C))).satisfied).toBe(true);
    expect((await policy.evaluate(signed(peers.A))).satisfied).toBe(false);
    expect(() => SignaturePolicy.fromBytes(Uint8Array.of(0xff), msps)).toThrow(
      expect.objectContaining({ code: 'malformed' }),
    );
  });
});

const labels = async (list: readonly SignedData[]) => {
  const { identities, rejected } = await validIdentities(list, msps);
  return [identities.map(({ label }) => label), rejected.map(({ index, reason }) => `${index}: ${reason}`)];
};

describe('the list of valid signers', () => {
  const { A, B } = peers;
  const [a, b] = signed(A, B) as [SignedData, SignedData];
  const bad = { ...a, data: Buffer.from('something else') };

  it('lists valid signers in signing order, without duplicates', async () => {
    expect(await labels([b, a, b])).toEqual([['B/peer0', 'A/peer0'], ['2: B/peer0 signed more than once']]);
  });

  it('excludes an identity with an invalid signature, and gives the reason', async () => {
    expect(await labels([bad, b])).toEqual([['B/peer0'], ['0: the signature of A/peer0 is not valid']]);
  });

  it('accepts a valid signature after an invalid one of the same identity', async () => {
    expect(await labels([bad, b, a])).toEqual([['B/peer0', 'A/peer0'], ['0: the signature of A/peer0 is not valid']]);
  });

  it('skips malformed and untrusted identities', async () => {
    const stranger = signerOf('A', issue(authority('stranger'), { units: ['peer'] }));
    const list = [
      { ...a, identity: Uint8Array.of(1) },
      ...signed(stranger),
      { ...b, identity: Buffer.concat([b.identity, Uint8Array.of(0x80)]) },
      a,
    ];
    const [who, why] = await labels(list);
    expect([who, why?.length]).toEqual([['A/peer0'], 3]);
  });

  it('does not count an identity twice if its PEM is formatted differently', async () => {
    const text = Buffer.from(A.certificate.pem).toString().replaceAll('\n', '\r\n');
    const again = new Signer({
      mspId: 'A',
      certificatePem: `a comment\n${text}`,
      keyPem: holders.A.privateKey.export({ type: 'pkcs8', format: 'pem' }),
    });
    expect((await labels([a, ...signed(again)]))[0]).toEqual(['A/peer0']);
  });
});
