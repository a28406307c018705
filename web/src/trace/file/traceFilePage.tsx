import { useQuery } from '@tanstack/react-query';
import { Button, Skeleton } from 'antd';
import { useMemo, useRef } from 'react';
import { Link, useNavigate } from 'react-router';
import { tracePath } from '../../shared/api/client.ts';
import { traceFilePath } from '../../shared/model/paths.ts';
import { userText } from '../../shared/model/userText.ts';
import { AreLinked } from '../../shared/parts/nodeLink.tsx';
import { Notice } from '../../shared/parts/states.tsx';
import { usePageTitle } from '../../shared/parts/usePageTitle.ts';
import { pickFile, usePickedFile } from '../../shared/traceFile/pickedFile.ts';
import { TraceFileDrop } from '../../shared/traceFile/traceFileDrop.tsx';
import { useTrace } from '../traceQueries.ts';
import { TraceView } from '../traceView.tsx';
import { OpenedFile } from '../../shared/traceFile/openedFile.ts';
import { type ReadTraceFile, readTraceFile, TraceFileError } from './readTraceFile.ts';
import { fileTexts } from './texts.ts';
import './file.css';

/** `/trace-file`: a trace from a saved file. The URL takes the same parameters as a trace's page. */
export function TraceFilePage() {
  const text = fileTexts.useText();
  const picked = usePickedFile();
  const read = useQuery<ReadTraceFile, TraceFileError>({
    queryKey: ['trace-file', picked?.id],
    queryFn: () => (picked === null ? Promise.reject(new TraceFileError('unreadable')) : readTraceFile(picked.file)),
    enabled: picked !== null,
    retry: false,
    staleTime: Infinity,
  });
  usePageTitle(text('pageTitle'));
  const name = userText(picked?.file.name ?? '');
  return (
    <>
      <TraceFileDrop />
      {picked === null ? (
        <Notice symbol="⇪" title={text('title')}>
          <p>{fileTexts.rich('what', { b: <b />, c: <code /> })}</p>
          <p className="muted">{text('stays')}</p>
          <ChooseFile isPrimary />
        </Notice>
      ) : read.data !== undefined ? (
        <FromFile key={picked.id} file={read.data} name={name} />
      ) : read.error === null ? (
        <Skeleton active className="panel pad" aria-label={text('reading')} paragraph={{ rows: 8 }} />
      ) : (
        <Notice symbol="✘" title={text('cannot', { name })} role="alert">
          <p>
            {text(`problem_${read.error instanceof TraceFileError ? read.error.problem : 'unreadable'}`)}{' '}
            {read.error.problem === 'damaged' && <code>{userText(read.error.detail)}</code>}
          </p>
          <ChooseFile isPrimary />
        </Notice>
      )}
    </>
  );
}

function ChooseFile({ isPrimary = false }: { readonly isPrimary?: boolean }) {
  const text = fileTexts.useText();
  const navigate = useNavigate();
  const input = useRef<HTMLInputElement>(null);
  return (
    <>
      <input
        ref={input}
        type="file"
        accept=".json,.txt,application/json,text/plain"
        aria-label={text('choose')}
        hidden
        onChange={({ target }) => {
          const file = target.files?.[0];
          if (file !== undefined) {
            pickFile(file);
            void navigate(traceFilePath(), { replace: true });
          }
        }}
      />
      <Button
        type={isPrimary ? 'primary' : 'default'}
        size={isPrimary ? 'middle' : 'small'}
        onClick={() => input.current?.click()}
      >
        {text(isPrimary ? 'choose' : 'another')}
      </Button>
    </>
  );
}

function FromFile({ file, name }: { readonly file: ReadTraceFile; readonly name: string }) {
  const { trace, records, spans, hasLostCharacters } = file;
  const text = fileTexts.useText();
  const here = useTrace(trace.txId, trace.channel, false);
  // Only if this FTL has the same transaction do the file's nodes, channel and block refer to the same objects here.
  const known = here.data?.txId === trace.txId && here.data.block?.hash === trace.block?.hash;
  const opened = useMemo(() => ({ name, records, spans }), [name, records, spans]);
  return (
    <OpenedFile value={opened}>
      <AreLinked value={known}>
        <section className="panel file-source" aria-label={text('title')}>
          <p>
            {fileTexts.rich('source', { b: <b /> }, { name })} {records === null && text('withoutRecords')}{' '}
            {hasLostCharacters && text('lostCharacters')}{' '}
            {known && (
              <>
                {text('known')} <Link to={tracePath(trace.channel, trace.txId)}>{text('openHere')}</Link>
              </>
            )}
          </p>
          <ChooseFile />
        </section>
        <TraceView trace={trace} />
      </AreLinked>
    </OpenedFile>
  );
}
