import { PART_NAMES } from './parts.ts';
import type { Conditions, LinearCost, PartName, Results } from './results.ts';
import { situationOf } from './situations.ts';
import { fabricOf, kilobytes, milliseconds, percent, whole } from './units.ts';

type Row = [measured: string, figure: string, baseline: string];

const NOT_MEASURED = 'not measured';

function costRows({ cost }: Results): Row[] {
  const { sqlite, baseline } = cost.figures;
  return [
    [
      'a transaction in SQLite',
      `${milliseconds(sqlite.ms)} of CPU, ${kilobytes(sqlite.bytes)}`,
      baseline === null
        ? NOT_MEASURED
        : `only parsing its log lines: ${milliseconds(baseline.ms)}, ${kilobytes(baseline.bytes)}`,
    ],
  ];
}

const cpu = ({ fixedMs, ms }: LinearCost): string =>
  `${whole(fixedMs)} ms a second plus ${milliseconds(ms)} a transaction`;

function sizingRows({ sizing }: Results): Row[] {
  const { sqlite, elasticsearch } = sizing.figures;
  return [
    [
      'Elasticsearch after a warm-up',
      `FTL: ${cpu(elasticsearch.ftl)}. Elasticsearch: ${cpu(elasticsearch.cluster)}, ${kilobytes(elasticsearch.bytes)}`,
      `with SQLite: ${cpu(sqlite.ftl)}, ${kilobytes(sqlite.bytes)}`,
    ],
  ];
}

function besideRows({ beside }: Results): Row[] {
  return beside.figures.map((row) => [
    `following seven Go nodes: ${situationOf(row).en}`,
    `${percent(row.share)} of their CPU time, ${whole(row.megabytes)} MB`,
    `the nodes: ${(row.nodesMs / 1000).toFixed(3)} cores`,
  ]);
}

function alertRows({ alert }: Results): Row[] {
  const { seconds, electionSeconds } = alert.figures;
  const baseline = electionSeconds === null ? NOT_MEASURED : `until Raft has a new leader: ${whole(electionSeconds)} s`;
  return [['from a killed Raft leader to the alert', `${whole(seconds)} s`, baseline]];
}

function lookupRows({ lookup }: Results): Row[] {
  const { transactions, indexingMs, aloneMs, besideMs, aloneMb, besideMb } = lookup.figures;
  return [
    [
      `a lookup among ${whole(transactions)} transactions beside eight analysts, 95th percentile`,
      `${whole(besideMs)} ms, at most ${whole(besideMb)} MB`,
      `alone: ${whole(aloneMs)} ms, ${whole(aloneMb)} MB`,
    ],
    [
      'a lookup without analysts while FTL builds its ledger index, 95th percentile',
      `${whole(indexingMs)} ms`,
      `after that: ${whole(aloneMs)} ms`,
    ],
  ];
}

function nodeRows({ nodes }: Results): Row[] {
  const { goRelease, go, own } = nodes.figures;
  const cell = ({ rate, cpuMs }: typeof go): string =>
    `${whole(rate)} transactions/s, ${milliseconds(cpuMs)} of CPU each`;
  return [["two peers and an orderer of FTL's own", cell(own), `Go ${fabricOf(goRelease)}: ${cell(go)}`]];
}

const ROWS: Readonly<Record<PartName, (results: Results) => Row[]>> = {
  cost: costRows,
  sizing: sizingRows,
  beside: besideRows,
  alert: alertRows,
  lookup: lookupRows,
  nodes: nodeRows,
};

/** The figures of these parts, with a row of headings. */
export function headlineTable(results: Results, names: readonly PartName[] = PART_NAMES): string[][] {
  return [
    ['part', 'measured', 'FTL', 'baseline of the same run'],
    ...names.flatMap((name) => ROWS[name](results).map((row) => [`\`${name}\``].concat(row))),
  ];
}

function conditionsText({ machine, commit, date, load }: Conditions): string {
  const known = [
    machine,
    commit === null ? null : `commit ${commit}`,
    date,
    load === null ? null : `load average ${load}`,
  ];
  return known.filter((text) => text !== null).join(', ');
}

/** Says how each part ran. Parts of the same run share one sentence about the machine. */
export function conditionsOfRuns(results: Results): string {
  const runs = Map.groupBy(PART_NAMES, (name) => conditionsText(results[name].conditions));
  const methodLine = (name: PartName): string => {
    const { method, conditions } = results[name];
    const { busy } = conditions;
    const others = busy === null ? '' : `. Other programs used ${percent(busy)} of the CPU time before it`;
    return `- \`${name}\`: ${method}${others}.`;
  };
  return Array.from(
    runs,
    ([conditions, names]) => `Measured on ${conditions}:\n\n${names.map(methodLine).join('\n')}`,
  ).join('\n\n');
}
