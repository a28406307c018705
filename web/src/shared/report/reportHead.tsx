import { Button } from 'antd';
import { type ReactNode, useState } from 'react';
import { Link } from 'react-router';
import { useApi } from '../api/useApi.ts';
import { formatExact, isoOf } from '../model/time.ts';
import { usePageTitle } from '../parts/usePageTitle.ts';
import { useLimits } from '../session/useSession.ts';
import { useTypedName } from '../parts/useTypedName.ts';
import { reportPartsTexts } from './texts.ts';
import { offsetsText } from './offsetsText.ts';
import { timeZone } from '../model/timeZone.ts';
import './report.css';

interface Props {
  readonly title: string;
  /** The name that the browser suggests for the PDF file. */
  readonly fileName: string;
  readonly back: string;
  readonly backText: string;
  /** The time range of the report, in milliseconds since 1970; null if unknown. */
  readonly from: number | null;
  readonly to: number | null;
  /** More buttons beside the print button. */
  readonly tools?: ReactNode;
  readonly children?: ReactNode;
}

/** The title of a report, who made it, when, with what, and in which time zone. */
export function ReportHead({ title, fileName, back, backText, from, to, tools, children }: Props) {
  const text = reportPartsTexts.useText();
  const [now] = useState(Date.now);
  const limits = useLimits();
  const version = useApi(['version'], 'version', {}, { staleTime: Infinity });
  usePageTitle(fileName);
  const made = `${formatExact(isoOf(now)).slice(0, 19)} ${offsetsText(now, now)}`;
  return (
    <header>
      <h1>{title}</h1>
      <p className="report-tools">
        <Button type="primary" onClick={() => window.print()}>
          {text('print')}
        </Button>
        {tools}
        <Link to={back}>{backText}</Link>
      </p>
      <p>
        {text('made', { time: made, version: version.data?.version ?? '' })}{' '}
        {timeZone() === 'UTC'
          ? text('timesUtc')
          : text('times', { zone: timeZone(), offset: offsetsText(from ?? now, to ?? now) })}
      </p>
      <Author />
      {limits !== null && (
        <p>
          <b>{text('limited', { limits })}</b>
        </p>
      )}
      {children}
    </header>
  );
}

export function Author() {
  const text = reportPartsTexts.useText();
  const [name, setName] = useTypedName();
  return (
    <p className="report-author">
      <label>
        {text('preparedBy')}{' '}
        <input
          value={name}
          maxLength={200}
          placeholder={text('name')}
          onChange={({ target }) => setName(target.value)}
        />
      </label>
    </p>
  );
}

export function ReportPart({ title, children }: { readonly title: string; readonly children: ReactNode }) {
  return (
    <section>
      <h2>{title}</h2>
      {children}
    </section>
  );
}
