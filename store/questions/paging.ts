export interface Paging {
  readonly limit: number;
  readonly offset: number;
}

export const pageSql = ({ limit, offset }: Paging): string =>
  `LIMIT ${Math.trunc(limit)} OFFSET ${BigInt(Math.min(offset, Number.MAX_SAFE_INTEGER))}`;

/** Absent and unknown values come last in both orders. */
export const orderSql = (column: string, order: 'asc' | 'desc' = 'asc'): string =>
  `sort_key(nullif(${column}, '')) ${order} NULLS LAST`;
