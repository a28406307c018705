import type { Incident } from '../shared/api/types.ts';
import { localSentence } from '../shared/incidents/localSentence.ts';
import { displayNames } from '../shared/model/names.ts';
import { formatDateTime } from '../shared/model/time.ts';
import { TableHead } from '../shared/parts/tableHead.tsx';
import { incidentsTexts } from './texts.ts';

type Evidence = Incident['evidence'];

const nodesOf = (evidence: Evidence) => new Set(evidence.flatMap(({ node }) => node ?? []));

/** `6 lines of 3 nodes`. */
export function evidenceWords(evidence: Evidence): string {
  const { text } = incidentsTexts;
  const [lines, count] = [text('lines', { count: evidence.length }), nodesOf(evidence).size];
  return count === 0 ? lines : text('linesOf', { lines, count });
}

/** The evidence from nodes and blocks, in time order. */
export function EvidenceTable({ evidence }: { readonly evidence: Evidence }) {
  const text = incidentsTexts.useText();
  const names = displayNames(nodesOf(evidence));
  return (
    <table className="evidence-table">
      <TableHead columns={['time', 'source', 'observation']} text={text} />
      <tbody>
        {evidence.map((line) => (
          <tr key={`${line.at} ${line.node} ${line.message} ${line.records[0]}`}>
            <td>{formatDateTime(line.at)}</td>
            <td>{line.node === null ? text('ledger') : names.get(line.node)}</td>
            <td>{localSentence(line.message, line.translations['zh-CN'], line.text)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
