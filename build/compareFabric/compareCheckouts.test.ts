import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { NotACheckout } from './checkout.ts';
import { compareCheckouts } from './compareCheckouts.ts';

type Files = Readonly<Record<string, string>>;

const ORDERER_CONFIG = 'orderer/common/localconfig/config.go';
const METRICS = 'docs/source/metrics_reference.rst';
const [RESOURCES, ACLS] = ['core/aclmgmt/resources/resources.go', 'core/aclmgmt/defaultaclprovider.go'];

/** A made-up checkout in the forms of Fabric's. */
const OLDER: Files = {
  Makefile: 'FABRIC_VER ?= 3.1.6\n',
  'go.mod':
    'module example.com/x\n\ngo 1.26.4\n\nrequire (\n\texample.com/kept v1.0.0\n\texample.com/gone v0.1.0 // indirect\n)\n',
  'sampleconfig/core.yaml': 'peer:\n  gossip:\n    sendBuffSize: 200\n',
  'sampleconfig/orderer.yaml': 'General:\n  ListenPort: 7050\n',
  [ORDERER_CONFIG]: 'type TopLevel struct {\n\tGeneral General\n}\n\ntype General struct {\n\tListenPort uint16\n}\n',
  [METRICS]: '| ledger_blockchain_height | gauge | Words. | channel | |\n',
  [RESOURCES]: 'Peer_Propose = "peer/Propose"\nPeer_Dream = "peer/Dream"\n',
  [ACLS]: 'd.cResourcePolicyMap[resources.Peer_Propose] = CHANNELWRITERS\n',
  'core/a.go': [
    '// A comment with one " in it.',
    'logger.Infof("Pulling next blocks from ordering service")',
    'return fmt.Errorf("chaincode fingerprint " +\n\t"mismatch: %s", err)',
    'logger.Warningf("Error reading from %s: %s", a, b)',
    'return fmt.Errorf("invalid channel name: %s", err)',
    'logger.Info("Words that nobody reads")',
  ].join('\n'),
};

const NEWER: Files = {
  ...OLDER,
  Makefile: 'FABRIC_VER ?= 3.1.99\n',
  'go.mod': 'go 1.27.3\n\nrequire example.com/kept v1.1.0\n',
  'sampleconfig/core.yaml': 'peer:\n  gossip:\n    sendBuffSize: 300\n',
  [ORDERER_CONFIG]: OLDER[ORDERER_CONFIG]!.replace(
    'uint16\n',
    'uint16\n\tDreams int\n\tHidden string `mapstructure:"-"`\n',
  ),
  [METRICS]: `${OLDER[METRICS]}| dreams_per_ | counter | Words. | pool | |\n| night | | | kind | |\n| dreams.%{pool} | counter | Words. |\n`,
  [ACLS]: `${OLDER[ACLS]}d.pResourcePolicyMap[resources.Peer_Dream] = policy.Admins\n`,
  'core/a.go': [
    'viper.GetInt("peer.dreamLimit")',
    'logger.Debugf("Error reading from %s: %s", a, b)',
    'return fmt.Errorf("invalid channel name: %w", err)',
  ].join('\n'),
  'core/a_test.go': 'want := "Pulling next blocks from ordering service"',
};

function compare(...checkouts: [Files, Files]) {
  using root = temporaryFolder();
  for (const [number, files] of checkouts.entries()) {
    for (const [name, text] of Object.entries(files)) {
      const path = join(root.path, String(number), name);
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, text);
    }
  }
  const { text, needsWork } = compareCheckouts(join(root.path, '0'), join(root.path, '1'));
  const sections = text
    .trim()
    .split('\n\n')
    .map((one) => one.split('\n  '));
  return { needsWork, section: (title: string) => sections.find(([first]) => first!.includes(title))!.slice(1) };
}

it('lists the changed settings, metrics, ACLs, dependencies and messages, and what FTL lacks', () => {
  const { needsWork, section } = compare(OLDER, NEWER);
  expect(section('of the peer')).toEqual(['+ peer.dreamLimit: (no value)', '~ peer.gossip.sendBuffSize: 200 → 300']);
  expect(section('of the orderer')).toEqual(['+ General.Dreams: (no value)']);
  expect(section('Metrics')).toEqual(['+ dreams_per_night: counter {pool, kind}']);
  expect(section('ACLs')).toEqual(['+ peer/Dream: Admins']);
  expect(section('Dependencies')).toEqual([
    '- example.com/gone: v0.1.0',
    '~ example.com/kept: v1.0.0 → v1.1.0',
    '~ go: 1.26.4 → 1.27.3',
  ]);
  expect(section('in vain')).toEqual([
    expect.stringMatching(/^"Pulling next blocks from ordering service": .*rules\/deliver\.ts:\d+/),
    expect.stringMatching(/^"chaincode fingerprint mismatch:": cause legacy_fingerprint_mismatch/),
  ]);
  expect(section('have changed')).toEqual([expect.stringMatching(/^"Error reading from %v:" \(level warn → debug\)/)]);
  const wrong = section('disagree').join('\n');
  for (const words of ['3.1.99', 'peer.dreamLimit', 'General.Dreams', '300 for', 'peer/Dream', 'dreams_per_night']) {
    expect(wrong).toContain(words);
  }
  expect(wrong).not.toMatch(/General\.ListenPort|peer\/Propose|ledger_blockchain_height/);
  expect(needsWork).toBe(true);
});

it('refuses a checkout in which a file has moved or has another format, instead of finding no change', () => {
  const { [ACLS]: _moved, ...without } = NEWER;
  expect(() => compare(OLDER, without)).toThrow(NotACheckout);
  expect(() => compare(OLDER, { ...NEWER, [METRICS]: 'A list.' })).toThrow('finds no metrics');
});
