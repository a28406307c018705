import type { ReactNode } from 'react';
import { useParams, useSearchParams } from 'react-router';
import { useApi } from '../../shared/api/useApi.ts';
import { TableHead } from '../../shared/parts/tableHead.tsx';
import { RuleFindings } from '../findings.tsx';
import { TraceIncidents } from '../traceIncidents.tsx';
import { tracePath } from '../../shared/api/client.ts';
import { useNodes } from '../../shared/api/monitoring.ts';
import type { Trace } from '../../shared/api/types.ts';
import { calledText, hiddenTexts, isHidden } from '../../shared/model/hidden.ts';
import { EvidenceButton } from '../../shared/evidence/evidenceButton.tsx';
import { gravestFirst, outcomeOf } from '../../shared/model/outcome.ts';
import { formatDate, formatDuration, formatExact } from '../../shared/model/time.ts';
import { serverText } from '../../shared/model/serverText.ts';
import { userText } from '../../shared/model/userText.ts';
import { ErrorNotice, NotFound } from '../../shared/parts/states.tsx';
import { ReportHead, ReportPart } from '../../shared/report/reportHead.tsx';
import { ReportLoading } from '../../shared/report/reportLoading.tsx';
import { anonymousText } from '../anonymousText.ts';
import { sentencesOf, conclusionOf } from '../model/sentences.ts';
import { AppliedPolicies } from '../appliedPolicies.tsx';
import { policyLook } from '../model/policy.ts';
import { useRecords, useTrace } from '../traceQueries.ts';
import { Applications } from './applications.tsx';
import { protectionOf } from './protection.ts';
import { ReportedFinding } from './reportedFinding.tsx';
import { ReportPicture } from './reportPicture.tsx';
import { reportTexts } from './texts.ts';
import { NamedText } from '../../shared/names/namedText.tsx';

/** `/report/:channel/:txId`: everything that is known about a transaction, as a document for the file of an audit. */
export function ReportPage() {
  const { channel, txId = '' } = useParams();
  const [params] = useSearchParams();
  const trace = useTrace(txId, channel, params.get('exact') === '1');
  if (trace.data === undefined) {
    if (trace.error === null) {
      return <ReportLoading className="panel pad" rows={12} />;
    }
    return trace.error.status === 404 || trace.error.status === 400 ? (
      <NotFound asked={txId} channel={channel} />
    ) : (
      <ErrorNotice error={trace.error} onRetry={() => void trace.refetch()} />
    );
  }
  return <Report trace={trace.data} />;
}

function Report({ trace }: { readonly trace: Trace }) {
  const text = reportTexts.useText();
  const began = Date.parse(trace.startedAt ?? trace.endedAt ?? '') || null;
  const policyReason = serverText(trace.policy.reason ?? '', trace.policy.translations);
  return (
    <article className="report panel">
      <ReportHead
        title={text('title')}
        fileName={`FTL report ${trace.txId.slice(0, 16)}`}
        back={tracePath(trace.channel, trace.txId)}
        backText={text('back')}
        from={began}
        to={Date.parse(trace.endedAt ?? '') || began}
        tools={trace.channel !== '' && <EvidenceButton about={{ txId: trace.txId, channel: trace.channel }} />}
      >
        {trace.settlesAt !== null && <p>{text('notFinal', { time: formatExact(trace.settlesAt) })}</p>}
      </ReportHead>
      <p className="report-conclusion">
        <NamedText text={conclusionOf(trace)} />
      </p>
      <Facts trace={trace} />
      <Steps trace={trace} />
      <Applications trace={trace} />
      <ReportPart title={text('policy')}>
        <p>
          {policyLook(trace).words} {trace.policy.expression !== null && <code>{trace.policy.expression}</code>}
        </p>
        {trace.policy.reason !== null && <p lang={policyReason.lang}>{policyReason.text}</p>}
        {trace.policy.applied !== undefined && <AppliedPolicies trace={trace} applied={trace.policy.applied} />}
        {trace.endorsers.length > 0 && <p>{trace.endorsers.map(userText).join(', ')}</p>}
      </ReportPart>
      <Commits trace={trace} />
      <TraceIncidents trace={trace} />
      <ReportPart title={text('findings')}>
        <ul>
          {gravestFirst(trace.findings).map((finding) => (
            <ReportedFinding key={`${finding.code} ${finding.message}`} finding={finding} />
          ))}
          <RuleFindings trace={trace} />
        </ul>
      </ReportPart>
      <Certificates trace={trace} />
      <Integrity trace={trace} />
    </article>
  );
}

function Facts({ trace }: { readonly trace: Trace }) {
  const text = reportTexts.useText();
  const { block } = trace;
  const details = useApi(
    ['block', trace.channel, block?.number],
    'getBlock',
    { channel: trace.channel, number: block?.number ?? 0 },
    { enabled: block !== null },
  );
  const place = block?.index ?? null;
  const { chaincode } = trace;
  const facts: readonly (readonly [string, ReactNode])[] = [
    [
      text('id'),
      <code key="id">
        {trace.txId} {trace.txIdPrefix !== undefined && trace.state !== 'reported' && text('onlyPrefix')}
      </code>,
    ],
    [text('channel'), trace.channel === '' ? text('none') : userText(trace.channel)],
    [text('called'), chaincode === null ? text('unknown') : calledText({ ...trace, chaincode })],
    [text('type'), trace.type ?? text('unknown')],
    [
      text('creator'),
      isHidden(trace, 'creator')
        ? hiddenTexts.text('hidden')
        : trace.creator === null
          ? (anonymousText(trace) ?? text('unknown'))
          : userText(trace.creator),
    ],
    [text('began'), formatExact(trace.startedAt)],
    [text('ended'), formatExact(trace.endedAt)],
    [text('took'), trace.durationUs === null ? text('unknown') : formatDuration(trace.durationUs)],
    [text('outcome'), outcomeOf(trace).label],
    ...(block === null
      ? []
      : ([
          [
            text('block'),
            place === null
              ? String(block.number)
              : text('position', {
                  number: block.number,
                  place: place + 1,
                  size: details.data?.txCount ?? text('unknown'),
                }),
          ],
          [text('blockHash'), <code key="hash">{block.hash ?? details.data?.hash ?? text('unknown')}</code>],
          [text('previousHash'), <code key="previous">{details.data?.previousHash ?? text('unknown')}</code>],
          [text('dataHash'), <code key="data">{details.data?.dataHash ?? text('unknown')}</code>],
        ] as const)),
  ];
  return (
    <ReportPart title={text('transaction')}>
      <table className="report-facts">
        <tbody>
          {facts.map(([name, value]) => (
            <tr key={name}>
              <th scope="row">{name}</th>
              <td>{value}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </ReportPart>
  );
}

function Steps({ trace }: { readonly trace: Trace }) {
  const text = reportTexts.useText();
  const edges = new Map(trace.edges.map((edge) => [edge.seq, edge]));
  return (
    <ReportPart title={text('steps')}>
      {trace.edges.length > 0 && <ReportPicture trace={trace} />}
      <table>
        <TableHead columns={['stepNumber', 'time', 'step']} text={text} />
        <tbody>
          {sentencesOf(trace).map(({ seq, text: sentence }) => {
            const edge = seq === null ? undefined : edges.get(seq);
            const at = edge?.at ?? edge?.respondedAt ?? null;
            return (
              <tr key={`${seq} ${sentence}`}>
                <td className="report-time">{seq}</td>
                <td className="report-time">{at === null ? '' : formatExact(at).slice(11)}</td>
                <td>
                  <NamedText text={sentence} />
                </td>
              </tr>
            );
          })}
        </tbody>
      </table>
    </ReportPart>
  );
}

function Commits({ trace }: { readonly trace: Trace }) {
  const text = reportTexts.useText();
  if (trace.commits.length + trace.missing.length + trace.unobserved.length === 0) {
    return null;
  }
  return (
    <ReportPart title={text('commits')}>
      <table>
        <TableHead columns={['peer', 'time', 'code', 'commitHash']} text={text} />
        <tbody>
          {trace.commits.map(({ peer, at, code, commitHash }) => (
            <tr key={`${peer} ${at}`}>
              <td>{userText(peer)}</td>
              <td className="report-time">{formatExact(at)}</td>
              <td>{code ?? text('unknown')}</td>
              <td>
                <code>{commitHash ?? text('unknown')}</code>
              </td>
            </tr>
          ))}
          {trace.missing.map((peer) => (
            <tr key={peer}>
              <td>{userText(peer)}</td>
              <td colSpan={3}>{text('missing')}</td>
            </tr>
          ))}
          {trace.unobserved.map((peer) => (
            <tr key={peer}>
              <td>{userText(peer)}</td>
              <td colSpan={3}>{text('unobserved')}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </ReportPart>
  );
}

function Certificates({ trace }: { readonly trace: Trace }) {
  const text = reportTexts.useText();
  const known = useApi(['certificates', 'report'], 'listCertificates', {});
  const certified = trace.participants.filter(({ fingerprint }) => fingerprint !== undefined);
  return (
    <ReportPart title={text('certificates')}>
      {certified.length === 0 ? (
        <p>{text('noCertificates')}</p>
      ) : (
        <table>
          <TableHead columns={['identity', 'subject', 'serial', 'valid', 'fingerprint']} text={text} />
          <tbody>
            {certified.map(({ id, fingerprint }) => {
              const own = known.data?.items.find((one) => one.fingerprint === fingerprint);
              return (
                <tr key={id}>
                  <td>{userText(id)}</td>
                  <td>
                    {own === undefined ? (
                      text('unknown')
                    ) : (
                      <>
                        {userText(own.subject)}
                        <br />
                        {userText(own.issuer)}
                      </>
                    )}
                  </td>
                  <td>
                    <code>{own?.serial ?? text('unknown')}</code>
                  </td>
                  <td>
                    {own === undefined
                      ? text('unknown')
                      : text('range', { from: formatDate(own.notBefore), to: formatDate(own.notAfter) })}
                  </td>
                  <td>
                    <code>{fingerprint}</code>
                  </td>
                </tr>
              );
            })}
          </tbody>
        </table>
      )}
    </ReportPart>
  );
}

function Integrity({ trace }: { readonly trace: Trace }) {
  const text = reportTexts.useText();
  const records = useRecords(trace, true);
  const nodes = useNodes();
  if (records.data === undefined || nodes.data === undefined) {
    const failed = records.error ?? nodes.error;
    return failed === null ? (
      <ReportLoading rows={2} />
    ) : (
      <ErrorNotice error={failed} onRetry={() => void Promise.all([records.refetch(), nodes.refetch()])} />
    );
  }
  const { records: count, chained, broken } = protectionOf(trace, records.data.items, nodes.data.items);
  const isPartHidden = nodes.data.items.some(({ hidden }) => hidden?.includes('streamBreaks') === true);
  const how = chained === 0 ? 'noneChained' : chained === count ? 'allChained' : 'someChained';
  return (
    <ReportPart title={text('integrity')}>
      <p>
        {text('recordCount', { count })} {text(how, { chained })}{' '}
        {chained > 0 && broken.length === 0 && !isPartHidden && text('intact')}
        {broken.length > 0 && text('broken', { nodes: broken.map(userText).join(', ') })}{' '}
        {chained > 0 && isPartHidden && text('hiddenBreaks')}
      </p>
    </ReportPart>
  );
}
