import { withGeneratedPart } from '../../../build/generatedPart.ts';
import { sizingTable } from '../cost/sizing.ts';
import { readResults, type Results } from './results.ts';
import { situationOf } from './situations.ts';
import { conditionsOfRuns, headlineTable } from './table.ts';
import { fabricOf, kilobytes, milliseconds, percent, whole } from './units.ts';

const PAGE = 'docs/operate/performance.md';

/** One row of the README in each language: what was measured, and the figure. */
type ReadmeRow = Readonly<Record<'en' | 'zh', readonly [string, string]>>;

const tableRow = (cells: readonly string[]): string => `| ${cells.join(' | ')} |`;

function markdownTable([headings = [], ...rows]: readonly (readonly string[])[]): string[] {
  return [headings, headings.map(() => '---'), ...rows].map(tableRow);
}

function costRows({ cost, sizing }: Results): ReadmeRow[] {
  const [cpu, disk] = [milliseconds(cost.figures.sqlite.ms), kilobytes(cost.figures.sqlite.bytes)];
  const { ftl, cluster, bytes } = sizing.figures.elasticsearch;
  const [own, inCluster, size] = [milliseconds(ftl.ms), milliseconds(cluster.ms), kilobytes(bytes)];
  return [
    {
      en: ['A transaction in SQLite', `${cpu} of CPU, and ${disk} of disk`],
      zh: ['SQLite 中每笔交易的开销', `${cpu} CPU，${disk} 磁盘`],
    },
    {
      en: [
        'A transaction in a warm Elasticsearch, without the fixed cost',
        `${own} of CPU in FTL, ${inCluster} in Elasticsearch, and ${size} of disk`,
      ],
      zh: [
        '预热后的 Elasticsearch 中每笔交易的开销（不含固定开销）',
        `FTL ${own} CPU，Elasticsearch ${inCluster} CPU，${size} 磁盘`,
      ],
    },
  ];
}

/** The README has only the everyday cases, from the lowest rate to the highest. */
function besideRows({ beside }: Results): ReadmeRow[] {
  return beside.figures
    .filter(({ state, hasOverview }) => state === 'healthy' && !hasOverview)
    .toSorted((a, b) => a.rate - b.rate)
    .map((row) => {
      const [{ en, zh }, share, megabytes] = [situationOf(row), percent(row.share), whole(row.megabytes)];
      return {
        en: [`FTL beside seven Go nodes, ${en}`, `${share} of their CPU time, and ${megabytes} MB of memory`],
        zh: [`FTL 跟踪七个 Go 节点的开销（${zh}）`, `这些节点 CPU 时间的 ${share}，${megabytes} MB 内存`],
      };
    });
}

function readmeRows(results: Results): ReadmeRow[] {
  const { seconds } = results.alert.figures;
  const { transactions, aloneMs, besideMs } = results.lookup.figures;
  const { goRelease, go, own } = results.nodes.figures;
  return [
    ...costRows(results),
    ...besideRows(results),
    {
      en: ['Time from a killed Raft leader to the alert', `${whole(seconds)} s`],
      zh: ['从 Raft 领导者被终止到发出告警', `${whole(seconds)} s`],
    },
    {
      en: [
        `Lookup of an ID among ${whole(transactions)} transactions (95th percentile)`,
        `${whole(aloneMs)} ms alone, and ${whole(besideMs)} ms beside eight analysts`,
      ],
      zh: [
        `在 ${whole(transactions)} 笔交易中按 ID 查询（95 分位）`,
        `单独查询 ${whole(aloneMs)} ms，八名分析人员同时查询时 ${whole(besideMs)} ms`,
      ],
    },
    {
      en: [
        "Rate of FTL's own nodes (two peers, one orderer)",
        `${whole(own.rate)} transactions/s, and Go ${fabricOf(goRelease)} reaches ${whole(go.rate)}`,
      ],
      zh: [
        'FTL 自带节点的吞吐量（两个节点，一个排序节点）',
        `每秒 ${whole(own.rate)} 笔交易，Go 版 ${fabricOf(goRelease)} 为 ${whole(go.rate)} 笔`,
      ],
    },
  ];
}

function readme(path: string, language: keyof ReadmeRow): string {
  const rows = readmeRows(readResults()).map(({ [language]: [measured, figure] }) =>
    tableRow([measured, `[${figure}](${PAGE}#headline-figures)`]),
  );
  return withGeneratedPart(path, ['| | |', '| --- | --- |', ...rows]);
}

function performancePage(): string {
  const results = readResults();
  return withGeneratedPart(
    PAGE,
    [...markdownTable(headlineTable(results)), '', conditionsOfRuns(results)],
    sizingTable(results.sizing.figures),
  );
}

/** The pages that show the saved results of `npm run bench`, by path. */
export const HEADLINE_PAGES: Readonly<Record<string, () => string>> = {
  [PAGE]: performancePage,
  'README.md': () => readme('README.md', 'en'),
  'README.zh-CN.md': () => readme('README.zh-CN.md', 'zh'),
};
