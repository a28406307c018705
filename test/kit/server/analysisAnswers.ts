import type { KeyList } from '#server/keys/schemas.ts';
import type { TraceList } from '#server/traces/schemas.ts';
import type { z } from 'zod';

const RULES = [
  { name: 'Large values', search: 'AppraisedValue>120', severity: 'error' },
  { name: 'Of Tom', search: 'Owner:Tom', severity: 'info' },
  { name: 'Failures', search: 'state:failed', severity: 'info', threshold: { moreThan: 1, within: '1h', per: 'all' } },
];
const SEARCHES = [
  'text=Tom',
  'content=tom',
  'field=Owner:Tom',
  'field=AppraisedValue>120',
  'not.field=AppraisedValue>120',
  'key=m*',
];
/** Matches the values that differ between servers: the IDs and times of saved rules, and cursors. */
const OWN = /"[\da-f]{12}(-[\da-f]{16})?"|"(saved|author)":\{.*?\}|"(next|selectsSince)":"[^"]*"/g;

/**
 * Saves some rules, and returns a network's API responses, by path, about keys, contents, changes, behaviour, rules, advice, conflicts and
 * differences.
 * @param api the URL that ends with `/api/v1`
 * @param most the maximum number of keys and transactions to open
 */
export async function analysisAnswers(api: string, most: number): Promise<ReadonlyMap<string, string>> {
  const answers = new Map<string, string>();
  const ask = async (path: string, body?: object): Promise<string> => {
    const sent = body && {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(body),
    };
    const response = await fetch(`${api}/${path}`, sent);
    const text = await response.text();
    if (response.status !== 200) {
      throw new Error(`${api}/${path}: ${response.status} ${text}`);
    }
    return text;
  };
  const note = async (...paths: string[]) => {
    for (const path of paths) {
      answers.set(path, (await ask(path)).replaceAll(OWN, '…'));
    }
  };
  const spread = <T>(all: readonly T[]) => all.filter((_, n) => n % Math.ceil(all.length / most) === 0);

  for (const rule of RULES) {
    await ask('rules', { ...rule, includesPast: true, by: 'Ann' });
  }
  await note('rules', 'rules/preview?search=Tom', 'rules/preview?moreThan=2&within=1min', 'changes', 'unusual');
  await note('conflicts', 'advice', 'latency-map', 'differences?slowest=5', 'differences?state=invalid');
  await note('keys?limit=1000', 'keys?prefix=m', ...SEARCHES.map((search) => `traces?${search}&count=true`));
  await note('latency-map?field=AppraisedValue>120', 'differences?field=AppraisedValue>120');

  const keys = JSON.parse(await ask('keys?limit=1000')) as z.infer<typeof KeyList>;
  const mostVersions = keys.items.toSorted((a, b) => b.versions - a.versions).slice(0, 2);
  for (const { channel, namespace, collection, key } of [...mostVersions, ...spread(keys.items)]) {
    const name = new URLSearchParams({ channel, chaincode: namespace, ...(collection && { collection }), key });
    await note(...['history', 'history.csv', 'value'].map((what) => `keys/${what}?${name.toString()}`));
    await note(`keys/value?${name.toString()}&block=20`);
  }
  const traces = JSON.parse(await ask('traces?limit=1000&state=valid&state=invalid')) as z.infer<typeof TraceList>;
  const calls = traces.items.filter(({ chaincode, block }) => chaincode !== null && block !== null);
  for (const { channel, txId } of spread(calls)) {
    const parts = ['contents?', 'provenance?direction=sources&', 'provenance?direction=readers&'];
    await note(...parts.map((part) => `traces/${txId}/${part}channel=${channel}`));
  }
  for (const client of spread([...new Set(calls.flatMap(({ creator }) => creator ?? []))])) {
    await note(...['activity', 'unusual'].map((what) => `${what}?identity=${encodeURIComponent(client)}`));
  }
  return answers;
}
