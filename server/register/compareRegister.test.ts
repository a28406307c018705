import { describe, expect, test } from 'vitest';
import { chineseMessage } from '#test/kit/trace/chineseMessage.ts';
import type { Certificate } from '#trace/topology/certificates.ts';
import type { JournalEntry } from '#store/journal.ts';
import type { Activity } from '#trace/statistics.ts';
import type { NodeSummary } from '#trace/topology/summaries.ts';
import { messageOf } from '#trace/texts/render.ts';
import { compareRegister } from './compareRegister.ts';
import { ADDED, REGISTER, type RegisterItem, REMOVED } from './register.ts';
import { allSeen } from './seen.ts';
import { unexpectedFindings } from './unexpectedFindings.ts';

const day = (n: number) => `2026-01-${String(n).padStart(2, '0')}T00:00:00Z`;
const identity = (name: string): RegisterItem => ({ kind: 'identity', name });

const registerOf = (...changes: readonly (readonly [kind: string, at: number, items: readonly RegisterItem[]])[]) => {
  const register = REGISTER.begin();
  for (const [n, [kind, at, items]] of changes.entries()) {
    const entry: JournalEntry = {
      seq: n + 1,
      at: day(at),
      by: 'Ann',
      verified: false,
      kind,
      subject: 'register',
      content: { items, note: 'why', wasExpected: at > 5 },
    };
    REGISTER.apply(register, entry);
  }
  return register;
};

/** Builds the activity of participants over a range of days. */
const active = (...names: readonly string[]): Activity => ({
  participants: names.map((id) => ({ id, count: 3, firstAt: day(5), lastAt: day(20) })),
  functions: [],
});
const called = (...names: readonly string[]): Activity => ({
  participants: [],
  functions: names.map((name) => {
    const [chaincode = '', own = null] = name.split('.');
    return { chaincode, function: own, count: 2, firstAt: day(5), lastAt: day(20) };
  }),
});

interface Known {
  readonly certified?: readonly string[];
  readonly nodes?: readonly string[];
}
const seenIn = (activity: Activity, { certified = [], nodes = [] }: Known = {}) =>
  allSeen({
    activity,
    channels: [],
    certificates: certified.map((id) => {
      const role = id.includes('peer') ? 'peer' : 'client';
      return { identity: id, msp: id.split('/')[0], role, seenAt: day(4) } as Certificate;
    }),
    nodes: nodes.map((id) => ({ id, kind: 'peer', firstSeenAt: day(3), lastSeenAt: day(21) }) as NodeSummary),
  });

const unexpected = (register: ReturnType<typeof registerOf>, seen: ReturnType<typeof seenIn>) =>
  unexpectedFindings(compareRegister(register, seen.items).unregistered).map(({ subject }) => subject);

const [ANN, BOB] = ['Org1MSP/ann', 'Org1MSP/bob'] as const;

test('dates a node from when it was first seen, not from the old blocks that it commits', () => {
  const late = 'Org3MSP/peer0';
  const { items } = allSeen({
    activity: { participants: [{ id: late, count: 3, firstAt: day(1), lastAt: day(2) }], functions: [] },
    certificates: [],
    nodes: [{ id: late, kind: 'peer', firstSeenAt: day(3), lastSeenAt: day(4) } as NodeSummary],
    channels: [],
  });
  expect(items.map(({ name, firstSeenAt, lastSeenAt }) => [name, firstSeenAt, lastSeenAt])).toEqual([
    ['Org3MSP', day(3), day(4)],
    [late, day(3), day(4)],
  ]);
});

describe('unexpected participants', () => {
  test('reports nothing as unexpected until an item of the same kind is registered', () => {
    const seen = seenIn(active(ANN));
    expect(unexpected(registerOf(), seen)).toEqual([]);
    expect(unexpected(registerOf([ADDED, 1, [{ kind: 'organization', name: 'Org2MSP' }]]), seen)).toEqual(['Org1MSP']);
  });

  test('reports an unregistered identity with a search for its transactions', () => {
    const register = registerOf([ADDED, 1, [identity(ANN)]]);
    const findings = unexpectedFindings(compareRegister(register, seenIn(active(ANN, BOB)).items).unregistered);
    expect(findings.map(({ text, ...finding }) => Object.assign(finding, messageOf(text)))).toEqual([
      expect.objectContaining({
        code: 'unexpected_identity',
        message: 'Org1MSP/bob is not in the register. In 3 transactions since 2026-01-05. Last seen on 2026-01-20.',
        search: { participant: BOB },
        firstSeenAt: day(5),
      }),
    ]);
    expect(chineseMessage(messageOf(findings[0]!.text))).toBe(
      'Org1MSP/bob 不在登记册中。自 2026-01-05 起，它出现在 3 笔交易中。最后出现于 2026-01-20。',
    );
  });

  test('reports a formerly expected identity only if it was active after its removal from the register', () => {
    const removedOn = (n: number) =>
      registerOf([ADDED, 1, [identity(ANN), identity(BOB)]], [REMOVED, n, [identity(BOB)]]);
    const seen = seenIn(active(ANN, BOB));
    expect(unexpected(removedOn(25), seen)).toEqual([]);
    const [finding] = unexpectedFindings(compareRegister(removedOn(10), seen.items).unregistered);
    expect(finding).toMatchObject({ firstSeenAt: day(10), search: { participant: BOB, from: day(10) } });
    expect(messageOf(finding!.text).message).toContain('removed from the register on 2026-01-10 (why)');
    expect(chineseMessage(messageOf(finding!.text), ['why'])).toContain(
      '已于 2026-01-10 从登记册中移除（why）。此后它仍有活动。',
    );
    const never = unexpectedFindings(compareRegister(removedOn(3), seen.items).unregistered);
    expect(never).toMatchObject([{ firstSeenAt: day(5), search: { participant: BOB } }]);
    const again = registerOf([ADDED, 1, [identity(BOB)]], [REMOVED, 2, [identity(BOB)]], [ADDED, 3, [identity(BOB)]]);
    expect(unexpected(again, seenIn(active(BOB)))).toEqual([]);
  });

  test.for<[string, Activity, Known]>([
    ['a client known only by its organisation', active('Org1MSP/client'), {}],
    ['an address', active('Org1MSP/10.0.0.5:7051', '10.0.0.5:7051', 'Org1MSP/10.0.0.5'), {}],
    ['a name without an organisation', active('peer0.org1.example.com'), {}],
    ['a hash', active('Org1MSP/pki-id 0123456789abcdef'), {}],
  ])('counts %s as unidentified instead of unexpected', ([, activity, known]) => {
    const seen = seenIn(activity, known);
    expect(unexpected(registerOf([ADDED, 1, [identity(ANN)]]), seen)).toEqual([]);
    expect(seen.unidentified).toBe(activity.participants.length);
  });

  test('reports functions only of chaincodes with a registered function, and ignores system chaincodes', () => {
    const items: RegisterItem[] = [
      { kind: 'function', name: 'basic.Create' },
      { kind: 'chaincode', name: 'basic' },
    ];
    const seen = seenIn(called('basic.Create', 'basic.Delete', 'other.Run', '_lifecycle.Commit'));
    expect(unexpected(registerOf([ADDED, 1, items]), seen)).toEqual(['basic.Delete', 'other']);
  });
});

describe('shortened names of nodes', () => {
  const full = 'Org1MSP/peer0.org1.example.com';
  test.for(['Org1MSP/peer0', 'Org1MSP/peer0.org1'])('matches the short name %s to the node’s full name', (short) => {
    expect(unexpected(registerOf([ADDED, 1, [identity(full)]]), seenIn(active(short)))).toEqual([]);
    // The register can also have the short name, from a time before the certificate was known.
    const certified = seenIn(active(full), { certified: [full] });
    expect(unexpected(registerOf([ADDED, 1, [identity(short)]]), certified)).toEqual([]);
  });

  test('does not match a short name of another MSP, or one that has its own certificate', () => {
    const other = 'Org1MSP/peer0';
    const register = registerOf([ADDED, 1, [identity(full)]]);
    expect(unexpected(register, seenIn(active(other), { certified: [other] }))).toEqual([other]);
    expect(unexpected(register, seenIn(active('Org2MSP/peer0')))).toEqual(['Org2MSP/peer0']);
    const client = 'Org1MSP/ann.evil';
    const seen = seenIn(active(client), { certified: [client] });
    expect(unexpected(registerOf([ADDED, 1, [identity(ANN)]]), seen)).toEqual([client]);
  });
});

test('lists a registered identity that was never seen, and shows no activity for it', () => {
  const register = registerOf([ADDED, 1, [identity(ANN), identity(BOB)]]);
  const { registered } = compareRegister(register, seenIn(active(ANN)).items);
  expect(registered.map(({ item, seen }) => [item.name, seen?.transactions ?? null])).toEqual([
    [ANN, 3],
    [BOB, null],
  ]);
});
