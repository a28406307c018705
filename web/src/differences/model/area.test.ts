import { expect, test } from 'vitest';
import { apiQuery, parseQuery } from '../../shared/model/parseQuery.ts';
import { areaOf, readSelection, searchOfArea, writeSelection } from './area.ts';

const MAP = {
  times: ['2026-05-01T12:00:00.000Z', '2026-05-01T12:00:05.000Z', '2026-05-01T12:00:10.000Z'],
  durationsUs: [1000, 2000, 5000],
};

test('round-trips an area of the heat map through the URL', () => {
  const area = areaOf(MAP, { column: 1, row: 0 }, { column: 0, row: 0 });
  expect(area).toEqual({ from: MAP.times[0], to: MAP.times[2], minDurationUs: 1000, maxDurationUs: 1999 });
  expect(readSelection(writeSelection(area))).toEqual(area);
  expect(readSelection('1_2_3')).toBeNull();
});

test('keeps the narrower bounds when an area of the heat map is added to a search', () => {
  const text = 'chaincode:basic duration:>1.5ms';
  const area = areaOf(MAP, { column: 1, row: 0 }, { column: 1, row: 1 });
  expect(apiQuery(parseQuery(searchOfArea(text, area, apiQuery(parseQuery(text), 0))), 0)).toEqual({
    chaincode: ['basic'],
    state: ['valid', 'invalid'],
    from: MAP.times[1],
    to: MAP.times[2],
    minDurationUs: 1500,
    maxDurationUs: 4999,
  });
});
