import { expect, it, onTestFinished, vi } from 'vitest';
import { HOUR_MS } from '#base/timeUnits.ts';
import { ALWAYS } from '#trace/search/condition.ts';
import { conditionOf } from '../../core/searchQuery.ts';
import { Database } from '../database/database.ts';
import { ShapeSet, ShapeSets } from './shapeSets.ts';

it('forgets deleted shapes after a day, even if their set is in constant use', () => {
  const now = vi.spyOn(performance, 'now');
  onTestFinished(() => now.mockRestore());
  using db = new Database(':memory:');
  db.exec('CREATE TABLE shape (key INTEGER PRIMARY KEY); INSERT INTO shape VALUES (1), (2)');
  const sets = new ShapeSets(db);
  const keysAt = (hour: number) => {
    now.mockReturnValue(hour * HOUR_MS);
    return sets.select(ALWAYS).values[0];
  };
  expect(keysAt(1)).toBe('[1,2]');
  db.exec('DELETE FROM shape WHERE key = 1');
  expect([keysAt(13), keysAt(26)]).toEqual(['[1,2]', '[2]']);
});

const ofChannel = (n: number) => conditionOf({ channel: `channel${n}` });

it('keeps the sets of a request that goes through many channels', () => {
  using db = new Database(':memory:');
  const sets = new ShapeSets(db);
  const ofAll = () => Array.from({ length: 500 }, (_, n) => sets.of(ofChannel(n)));
  expect(new Set([...ofAll(), ...ofAll()]).size).toBe(500);
});

it('drops the oldest sets when large sets have filled the memory', () => {
  using db = new Database(':memory:');
  const bytes = vi.spyOn(ShapeSet.prototype, 'bytes', 'get');
  onTestFinished(() => bytes.mockRestore());
  const step = vi.spyOn(ShapeSet.prototype, 'step').mockReturnValue(false);
  onTestFinished(() => step.mockRestore());
  const sets = new ShapeSets(db);
  const made = Array.from({ length: 65 }, (_, n) => {
    bytes.mockReturnValue(1);
    const set = sets.of(ofChannel(n));
    // A set grows after it has been added.
    bytes.mockReturnValue(10 ** 8);
    sets.select(ofChannel(n));
    return set;
  });
  expect(sets.of(ofChannel(64))).toBe(made[64]);
  expect(sets.of(ofChannel(1))).toBe(made[1]);
  expect(sets.of(ofChannel(0))).not.toBe(made[0]);
});
