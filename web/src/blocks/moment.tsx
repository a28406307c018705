import { formatDateTime, formatWhen } from '../shared/model/time.ts';

/** A clock time, with its date unless it is on the same day as `day`. */
export const Moment = ({ at, day }: { readonly at: string; readonly day: number }) => (
  <time dateTime={at} title={formatDateTime(at)}>
    {formatWhen(at, day)}
  </time>
);
