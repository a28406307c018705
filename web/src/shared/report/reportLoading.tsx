import { Skeleton } from 'antd';
import './report.css';
import { reportPartsTexts } from './texts.ts';

/** A placeholder for a part that is still loading: grey bars on the screen, and a sentence in print. */
export function ReportLoading({ rows, className = '' }: { readonly rows: number; readonly className?: string }) {
  const text = reportPartsTexts.useText();
  return (
    <div className={`report-loading ${className}`}>
      <Skeleton active title={false} paragraph={{ rows }} />
      <p>
        <b>{text('notLoaded')}</b>
      </p>
    </div>
  );
}
