import type { Locator } from 'playwright-core';
import { expect } from 'vitest';
import { parseSearch, searchParameters } from '#trace/search/parseSearch.ts';

interface List {
  readonly total?: { count: number };
  readonly items: { channel: string; txId: string; block: { number: number } | null }[];
}

/** Sends the API request that the transaction list sends for this search. */
export async function listed({ url }: { readonly url: string }, search: string): Promise<List> {
  const parsed = parseSearch(search, { timeZone: 'UTC' });
  expect(parsed.problems, search).toEqual([]);
  const query = new URLSearchParams({ limit: '1', count: 'true' });
  for (const [name, values] of Object.entries(searchParameters(parsed, Date.now(), 'UTC'))) {
    [values].flat().forEach((value) => query.append(name, String(value)));
  }
  return (await (await fetch(`${url}/api/v1/traces?${query.toString()}`)).json()) as List;
}

/** Expects that a figure is not zero, and that its link lists the same number of transactions. */
export async function expectFigure(link: Locator): Promise<void> {
  const { origin, pathname, searchParams } = new URL((await link.getAttribute('href'))!, link.page().url());
  const url = origin + pathname.replace(/\/transactions$/, '');
  const { total } = await listed({ url }, searchParams.get('q') ?? '');
  expect(total?.count).toBeGreaterThan(0);
  expect(total?.count).toBe(Number(await link.getAttribute('data-figure')));
}
