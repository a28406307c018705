import { afterAll, beforeAll, expect, test } from 'vitest';
import { parseQuery } from '../model/parseQuery.ts';
import { showTimeZone } from '../model/timeZone.ts';
import { affectedSearch, periodWords } from './incidentWords.ts';
import { localSentence } from './localSentence.ts';

beforeAll(() => showTimeZone('UTC'));
afterAll(() => showTimeZone(null));

const FROM = '2026-11-21T22:12:19.400000Z';
const LATER = Date.parse('2026-11-21T23:00:00Z');

test('shows the period of an ended incident, with the day unless it is today', () => {
  const ended = { from: FROM, to: '2026-11-21T22:12:46.100000Z' };
  expect(periodWords(ended, null, LATER)).toBe('22:12:19 to 22:12:46 (27 s)');
  expect(periodWords(ended, null, LATER + 86_400_000)).toBe('11-21 22:12:19 to 22:12:46 (27 s)');
});

test('an incident that is open at the end of the logs lasts until then, not until now', () => {
  expect(periodWords({ from: FROM, to: null }, Date.parse(FROM) + 72_000, LATER)).toBe('since 22:12:19 (1 min 12 s)');
});

test('each count of an incident links to a search that the search box can parse', () => {
  const incident = { id: 'node_down:Org1MSP/peer 0,a', transactions: { lost: 8, rejected: 2, invalid: 0, delayed: 1 } };
  const filterOf = (effect?: 'lost' | 'delayed') => parseQuery(affectedSearch(incident, effect)).filter;
  expect(filterOf()).toEqual({ incident: incident.id });
  expect(filterOf('lost')).toEqual({ incident: incident.id, state: ['lost'] });
  expect(filterOf('delayed')).toEqual({ incident: incident.id, 'not.state': ['lost', 'rejected'] });
});

test('converts times in server messages to the time zone of the page, except inside quotations', () => {
  const text = { id: 'a', values: { cause: { id: 'b', values: { time: { time: FROM } } } } };
  showTimeZone('Asia/Shanghai');
  const sentence = localSentence('Down since 22:12:19.400. It wrote “deadline 22:12:20”.', null, text);
  showTimeZone('UTC');
  expect(sentence).toBe('Down since 06:12:19. It wrote “deadline 22:12:20”.');
});
