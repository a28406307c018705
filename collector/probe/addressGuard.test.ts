import { expect, it } from 'vitest';
import type { ConfigView } from '#fabric/protos/configView.ts';
import type { DeliverTarget } from '../deliver/targets.ts';
import { forbiddenKind, isAllowable } from './addressGuard.ts';
import { type Member, probeTargets } from './probeTargets.ts';

// These tests call pure functions, and open no connection.
const PODMAN_HOST = '169.254.1.2';

it("refuses Podman's host unless the operator has allowed it", () => {
  expect([forbiddenKind(PODMAN_HOST), forbiddenKind(PODMAN_HOST, PODMAN_HOST)]).toEqual(['link-local', null]);
  expect(isAllowable(PODMAN_HOST)).toBe(true);
});

it.each(['169.254.1.1', '169.254.1.20', '::ffff:169.254.1.2', '64:ff9b::a9fe:102', 'fe80::1'])(
  "still refuses %s if Podman's host is allowed",
  (ip) => expect(forbiddenKind(ip, PODMAN_HOST)).toBe('link-local'),
);

it.each([
  '169.254.169.254',
  '169.254.169.253',
  '169.254.170.2',
  '169.254.170.23',
  '169.254.0.23',
  '169.254.42.42',
  '100.100.100.200',
  '168.63.129.16',
  '192.0.0.192',
  '::ffff:169.254.169.254',
  'fd00:ec2::254',
])('refuses the metadata address %s even if it is named as allowed', (ip) => {
  expect([forbiddenKind(ip, ip), isAllowable(ip)]).toEqual(['cloud metadata', false]);
});

it.each(['169.254.0.0/16', '169.254.1.*', '169.254.1.2:7051', 'peer.test', 'fe80::1', 'fe80::1%eth0', '10.0.0.1', ''])(
  'does not let the operator allow "%s"',
  (text) => expect(isAllowable(text)).toBe(false),
);

it("applies the allowed address to the sources' routes, but not to addresses from the channel or from discovery", () => {
  const [own, listed] = ['host.containers.internal:7051', 'host.containers.internal:7050'];
  const client: DeliverTarget = { service: 'peer', address: own, mspId: 'A', msp: 'msp', from: 0, channels: ['trade'] };
  const config = { organizations: [{ mspId: 'A', tlsCertificates: [] }] } as unknown as ConfigView;
  const members: Member[] = [
    { kind: 'orderer', msp: 'A', address: listed },
    { kind: 'orderer', msp: 'A', address: 'host.containers.internal:22' },
    { kind: 'peer', msp: 'A', address: `${PODMAN_HOST}:7051` },
  ];
  const routes = [
    { ...client, client },
    { service: 'orderer', address: listed },
  ] as const;
  const targets = probeTargets(routes, new Map([['trade', { config, members }]]), PODMAN_HOST);
  expect(Array.from(targets.values(), ({ route, allowedAddress }) => [route.address, allowedAddress])).toEqual([
    [own, PODMAN_HOST],
    [listed, PODMAN_HOST],
    ['host.containers.internal:22', undefined],
    [`${PODMAN_HOST}:7051`, undefined],
  ]);
});
