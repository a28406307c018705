import { ASPECTS, type AspectCount, compareWithTruth, type Report } from './compare.ts';
import { type EvidenceSet, type RecordingName, recordingFolder, traceRecording } from './measure.ts';
import { readTruth } from './truth.ts';

interface Row {
  readonly recording: RecordingName;
  readonly title: string;
  readonly evidence: EvidenceSet;
}

export const EVIDENCE_ROWS: readonly Row[] = [
  { recording: 'fabric-v3.1.5', title: 'info logs and blocks', evidence: { logs: 'info', blocks: true } },
  { recording: 'fabric-v3.1.5', title: 'lean debug logs and blocks', evidence: { logs: 'lean', blocks: true } },
  { recording: 'fabric-v3.1.5', title: 'all debug logs, no blocks', evidence: { logs: 'all', blocks: false } },
  { recording: 'fabric-v3.1.5', title: 'blocks alone', evidence: { logs: null, blocks: true } },
  { recording: 'fabric-v3.1.5', title: 'all debug logs and blocks', evidence: { logs: 'all', blocks: true } },
  { recording: 'fabric-v3.1.5', title: 'info logs, no blocks', evidence: { logs: 'info', blocks: false } },
  { recording: 'fabric-v2.5.9', title: 'info logs and blocks', evidence: { logs: 'info', blocks: true } },
  { recording: 'fabric-v2.5.9', title: 'blocks alone', evidence: { logs: null, blocks: true } },
  { recording: 'fabric-v2.5.9', title: 'info logs, no blocks', evidence: { logs: 'info', blocks: false } },
];

const POINTS = ['gateway', 'endorse', 'broadcast', 'deliver', 'gossip', 'commit'] as const;

function share(count: AspectCount | undefined): string {
  if (count === undefined || (count.true === 0 && count.wrong === 0)) {
    return '–';
  }
  const percent =
    count.true === 0 ? '–' : `${(Math.floor((1000 * count.found) / count.true) / 10).toFixed(1).replace(/\.0$/, '')} %`;
  return count.wrong === 0 ? percent : `${percent} (${count.wrong} wrong)`;
}

/** Measures one row against the truth of its recording. */
export async function measureRow(row: Row): Promise<Report> {
  const { traces } = await traceRecording(recordingFolder(row.recording), row.evidence);
  return compareWithTruth(readTruth(row.recording), traces);
}

/** Generates `docs/reference/evidence-levels.md`, which shows how much of the recorded networks' truth each kind of evidence finds. */
export async function evidencePage(): Promise<string> {
  const rows: { row: Row; report: Report }[] = [];
  for (const row of EVIDENCE_ROWS) {
    rows.push({ row, report: await measureRow(row) });
  }
  const table = (
    recording: RecordingName,
    columns: readonly string[],
    cell: (report: Report, column: string) => string,
  ) => {
    const lines = rows
      .filter(({ row }) => row.recording === recording)
      .map(({ row, report }) => `| ${row.title} | ${columns.map((column) => cell(report, column)).join(' | ')} |`);
    return [`| evidence | ${columns.join(' | ')} |`, `| --- |${' ---: |'.repeat(columns.length)}`, ...lines].join('\n');
  };
  const aspects = (recording: RecordingName) =>
    table(recording, ASPECTS, (report, aspect) => share(report.aspects[aspect as (typeof ASPECTS)[number]]));
  const points = (recording: RecordingName) =>
    table(recording, POINTS, (report, point) => share(report.edgesByPoint[point]));
  return `<!-- Made by \`npm run docs\` from test/truth/evidencePage.ts; a test proves it current. -->
# What each log level shows

Each cell is the share of facts that FTL finds, measured over all transactions of two recorded Go Fabric networks (\`localnet/recording/\` and \`test/vectors/\`). \`ftl doctor --logging-spec\` prints the [settings](logging-spec.md).

| column | fact |
| --- | --- |
| outcome | the validation code, or that the transaction was never ordered |
| block | block number and position |
| creator, endorsers, orderer | who submitted, endorsed and accepted it |
| commits | the time at which each peer committed it |
| edges | calls and deliveries between nodes |

## Fabric 3.1.5 with block gossip

${aspects('fabric-v3.1.5')}

Edges by type:

${points('fabric-v3.1.5')}

## Fabric 2.5.9 with default settings

${aspects('fabric-v2.5.9')}

Edges by type:

${points('fabric-v2.5.9')}

Gossip edges are not counted here, because these peers also pull each block from the orderers.

## Cost

| level | loss of throughput (two peers and an orderer on two cores) |
| --- | --- |
| info | none |
| lean debug | 20 to 23 % |
| all debug | about 24 % |
`;
}
