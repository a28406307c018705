import { useSearchParams } from 'react-router';
import { keyLabel } from '../../../trace/keys/keyParts.ts';
import { formatCount } from '../shared/model/countWords.ts';
import { keyPath } from '../shared/model/paths.ts';
import { userText } from '../shared/model/userText.ts';
import { KeyText } from '../shared/parts/keyLink.tsx';
import { ReportHead, ReportPart } from '../shared/report/reportHead.tsx';
import { ReportLoading } from '../shared/report/reportLoading.tsx';
import { HistoryTable } from './historyTable.tsx';
import { KeyError } from './keyError.tsx';
import { useAddressedKey, useHashInAddress, useKeyHistory } from './keyQueries.ts';
import { KeyRules } from './keyRules.tsx';
import { countsText, FieldTrails, KeyState } from './keyState.tsx';
import { RecallReport } from './lineage/recallReport.tsx';
import { keyTexts } from './texts.ts';
import './keys.css';

const LISTED = 500;

/** `/reports/keys/:channel/:namespace?key=…`: a key's history up to `block`, or with `view=recall` its recall list, to print. */
export function KeyReportPage() {
  const { name } = useAddressedKey();
  const [params] = useSearchParams();
  const isRecall = params.get('view') === 'recall' && name.collection === undefined;
  return isRecall ? <RecallReport key={JSON.stringify(name)} /> : <HistoryReport />;
}

function HistoryReport() {
  const text = keyTexts.useText();
  const { name, block } = useAddressedKey();
  const { data: history, error, refetch } = useKeyHistory(name, { block, only: null, limit: LISTED });
  useHashInAddress(history?.key ?? name.key);
  if (history === undefined) {
    return error === null ? (
      <ReportLoading className="panel pad" rows={12} />
    ) : (
      <KeyError name={name} error={error} onRetry={() => void refetch()} />
    );
  }
  const times = history.items.flatMap(({ time }) => (time === null ? [] : [Date.parse(time)]));
  const isWhole = history.next === null;
  const facts = [
    ['key', <KeyText key="key" name={name.key} />],
    ['chaincode', userText([name.namespace, name.collection ?? []].flat().join(' / '))],
    ['channel', userText(name.channel)],
    ['wholeHistory', countsText(history)],
  ] as const;
  return (
    <article className="report panel key-report">
      <ReportHead
        title={text('reportTitle')}
        fileName={`FTL key ${name.namespace} ${keyLabel(name.key).slice(0, 60)}`}
        back={`${keyPath(name)}${block === null ? '' : `&block=${block}`}`}
        backText={text('back')}
        from={times.at(-1) ?? null}
        to={times[0] ?? null}
      />
      <table className="report-facts">
        <tbody>
          {facts.map(([label, value]) => (
            <tr key={label}>
              <th scope="row">{text(label)}</th>
              <td>{value}</td>
            </tr>
          ))}
        </tbody>
      </table>
      <ReportPart title={text('value')}>
        <KeyState history={history} block={block} />
        {!history.isCertain && history.gaps.length > 0 && <p className="warn-text">{text('uncertain')}</p>}
        <KeyRules history={history} />
        <FieldTrails history={history} />
      </ReportPart>
      <ReportPart title={text('history')}>
        <p>
          {block !== null && `${text('upToBlock', { block })} `}
          {!isWhole && <b>{text('reportCut', { number: formatCount(history.items.length) })} </b>}
          {history.gaps.length > 0 ? <b>{text('hasGaps')}</b> : isWhole && text('noGaps')}
        </p>
        <HistoryTable history={history} isPrinted />
      </ReportPart>
    </article>
  );
}
