// Each recording is imported as each of its members would collect it: the blocks, and the logs of its own peers.
import { globSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { expect, test } from 'vitest';
import type { Incident } from '#diagnosis/basics/incident.ts';
import { commonValues } from '#diagnosis/basics/statistics.ts';
import { importedRecording, importedVectors } from '#test/kit/collector/importedRecording.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import type { Fault } from '#test/perf/faults/recording.ts';
import { gradeSide } from '#test/perf/faults/score/judgeSide.ts';
import { replay } from '#test/perf/faults/score/replay.ts';
import { sidesOf } from '#test/perf/faults/sides.ts';
import { readAndClose } from '#test/truth/incidents/readAndClose.ts';
import { english } from '#trace/texts/render.ts';

/** `peer0.bank.log.gz` is the log of peer0.bank.example.com of BankMSP. */
function nodeOf(path: string) {
  const name = basename(path, '.log.gz');
  const organization = name.split('.')[1] ?? '';
  return {
    log: path,
    name: `${name}.example.com`,
    mspId: `${organization.replace(/^./, (one) => one.toUpperCase())}MSP`,
  };
}

const statedBy = ({ responsibility }: Incident): string[] => {
  const { side, organizations } = responsibility!;
  return side === 'unknown' ? [] : side === 'other_member' ? organizations.map((one) => `${side}:${one}`) : [side];
};

/** Customs never gets the input that crashes everybody's chaincode. It only sees the other members' services fail, and names them. */
const UNDECIDABLE = 'chaincode_crashes_on_one_input as CustomsMSP';

async function gradesOf(recording: string, member: string) {
  const faults = JSON.parse(readFileSync(vectorPath(recording, 'incidents.json'), 'utf8')) as Fault[];
  const nodes = globSync(vectorPath(recording, 'logs/*')).map(nodeOf);
  const logs = nodes.filter(({ mspId }) => mspId === member).map(({ log }) => log);
  const store = await importedVectors([...logs, ...globSync(vectorPath(recording, '*blocks.gz'))]);
  const { incidents, affected } = (await readAndClose(store)).report;
  const faultOfCall = new Map(
    faults.flatMap((one) =>
      Object.values(one.affected)
        .flat()
        .map((id) => [id, one] as const),
    ),
  );
  return incidents.flatMap((incident) => {
    const [ofCalls] = commonValues(affected.get(incident.id)!, ({ txId }) => [faultOfCall.get(txId)], 0.5);
    const fault = ofCalls ?? faults.findLast(({ from }) => Date.parse(from) - 5000 <= Date.parse(incident.from))!;
    const [stated, right] = [statedBy(incident), sidesOf(fault, member, nodes)];
    const words = `${fault.kind} as ${member}: ${stated.join()} for “${english(incident.title)}”`;
    return incident.severity === 'warning' || fault.quiet ? [] : { grade: gradeSide(stated, right), words };
  });
}

test.each([
  ['fabric-common-faults', ['PortMSP', 'LinerMSP', 'CustomsMSP']],
  ['fabric-production-faults', ['BankMSP', 'CarrierMSP', 'MakerMSP']],
  ['fabric-grey-failures', ['Org1MSP', 'Org2MSP', 'Org3MSP']],
])('in %s, no member is given a wrong side, and most get the right one', async (recording, members) => {
  const grades = [];
  for (const member of members) {
    grades.push(...(await gradesOf(recording, member)));
  }
  expect(grades.filter(({ grade, words }) => grade === 'wrong' && !words.startsWith(UNDECIDABLE))).toEqual([]);
  expect(grades.filter(({ grade }) => grade === 'right').length / grades.length).toBeGreaterThan(0.75);
});

test('the first notification about a firewall around a member suspects its connection, and not the orderers', async () => {
  const paths = ['logs/*pharmacy*', 'firewall/*', '*blocks.gz'].flatMap((part) =>
    globSync(vectorPath('fabric-member-faults', part)),
  );
  const { records } = await readAndClose(await importedVectors(paths));
  const [from, to] = [Date.parse('2027-01-04T13:13:50Z'), Date.parse('2027-01-04T13:14:20Z')];
  const steps = await Array.fromAsync(
    replay({ records: [...records], metrics: [] }, { since: from, from, to, stepMs: 2000 }),
  );
  const pages = steps.flatMap((step) => step.pages).filter(({ labels }) => labels['channel'] === 'supply');
  expect(pages.map(({ annotations }) => annotations)).toMatchObject([
    {
      side: 'own_connection',
      summary: expect.stringContaining('Our peers cannot reach the ordering service'),
      remedy: expect.stringMatching(/^Check the firewall, proxy and DNS on the path from peer0.pharmacy/),
    },
  ]);
});

test('every notification about a wrong name, a partner’s outdated ledger and a member’s own firewall has the right side', async () => {
  const { records } = await readAndClose(await importedRecording('fabric-member-variations'));
  const from = Date.parse('2027-01-04T19:39:31Z');
  const steps = await Array.fromAsync(
    replay({ records: [...records], metrics: [] }, { since: from, from, to: Infinity, stepMs: 4000 }),
  );
  expect(steps.flatMap(({ pages }) => pages).map(({ annotations }) => annotations)).toMatchObject([
    { side: 'own_application' },
    {
      side: 'other_member',
      side_organizations: 'Org2MSP',
      summary: expect.stringContaining('endorses on an outdated ledger'),
    },
    { side: 'own_connection' },
  ]);
});
