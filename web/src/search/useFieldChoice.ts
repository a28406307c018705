import { useSearchParams } from 'react-router';

/** The fields that the address adds to a search. The names are those of the API's parameters. */
export type FieldChoice = Readonly<Record<'column' | 'groupBy' | 'sum', readonly string[]>>;

export function useFieldChoice(): FieldChoice {
  const [params] = useSearchParams();
  const read = (name: string) =>
    [
      ...new Set(
        params
          .get(name)
          ?.split(',')
          .map((one) => one.trim()),
      ),
    ].filter(Boolean);
  return { column: read('column'), groupBy: read('groupBy'), sum: read('sum').slice(-1) };
}

export const isGrouped = ({ groupBy, sum }: FieldChoice): boolean => groupBy.length + sum.length > 0;
