import { Button, Skeleton, type SkeletonProps } from 'antd';
import type { ApiError } from '../api/client.ts';
import { problemWords } from '../model/problemWords.ts';
import { ErrorAlert } from './errorAlert.tsx';
import { partsTexts } from './texts.ts';

interface Props {
  readonly error: ApiError;
  readonly onRetry?: () => void;
  /** Content that is shown in spite of the error, such as earlier values. */
  readonly rest?: string;
}

/** Shows that one part of a page has failed, while the others still work. */
export function InlineError({ error: { problem }, onRetry, rest }: Props) {
  const text = partsTexts.useText();
  const { title, detail, detailLanguage } = problemWords(problem);
  // Names the server that did not respond, instead of all possible ones.
  const told = problem.code === 'monitoring_unavailable' && detail !== undefined && detailLanguage === undefined;
  return (
    <ErrorAlert
      action={
        onRetry && (
          <Button size="small" onClick={onRetry}>
            {text('tryAgain')}
          </Button>
        )
      }
    >
      <b>{told ? detail : title}</b>
      {!told && detail && <span lang={detailLanguage}> {detail}</span>}
      {rest && <span className="muted"> {rest}</span>}
    </ErrorAlert>
  );
}

export interface PendingProps extends SkeletonProps {
  readonly query: { readonly error: ApiError | null; refetch(): unknown };
}

/** Replaces one part of a page while its query has no data. */
export function PendingPart({ query, ...skeleton }: PendingProps) {
  return query.error === null ? <Skeleton active title={false} {...skeleton} /> : <QueryError query={query} />;
}

/** Shows the error of a query, if it has one, with a button to retry. */
export const QueryError = ({ query }: Pick<PendingProps, 'query'>) =>
  query.error && <InlineError error={query.error} onRetry={() => void query.refetch()} />;
