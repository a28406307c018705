import { expect, it } from 'vitest';
import { ALWAYS, has } from '#trace/search/condition.ts';
import { nameIn, scopeOf } from '../../core/keys/indexedUses.ts';
import { KEYS_BY_SCOPE } from '../historyIndexes.ts';
import { openDatabase } from '../openDatabase.ts';
import { migrate } from '../schema.ts';
import { continueIndexes, INDEX_STEP } from '../steppedIndex.ts';
import { nextNames } from './keyNames.ts';

it.each([{ namespace: 'small' }, { channel: 'quiet' }, { shown: has('channel', 'is', ['quiet']) }])(
  'lists few keys behind many others in one step, and in several without the index: %j',
  (some) => {
    const db = openDatabase(':memory:');
    const [large, small] = [scopeOf('busy', { namespace: 'large' }), scopeOf('quiet', { namespace: 'small' })];
    db.run(
      `WITH RECURSIVE n (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM n WHERE n < 6000)
       INSERT INTO key_name SELECT 'a' || n, ?, n FROM n UNION ALL VALUES ('z', ?, 0)`,
      large,
      small,
    );
    const query = {
      channel: undefined,
      namespace: undefined,
      prefix: '',
      isWhole: false,
      after: null,
      limit: 20,
      shown: ALWAYS,
      ...some,
    };
    const whole = { rows: [['z', small]], last: undefined };
    expect(nextNames(db, query)).toEqual(whole);
    db.exec('DROP INDEX key_name_scope');
    const [name, scope] = nextNames(db, query).last!;
    expect(nextNames(db, { ...query, after: nameIn(scope, name) })).toEqual(whole);
    db.close();
  },
);

it('builds the index in steps for names that are empty, composite or in several scopes', () => {
  const db = openDatabase(':memory:');
  db.exec(`DROP INDEX key_name_scope;
    WITH RECURSIVE n (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM n WHERE n < ${INDEX_STEP + 100})
    INSERT INTO key_name SELECT char(0) || (n / 3), n % 3, n FROM n UNION ALL VALUES ('', 0, 0), ('7', 0, 0)`);
  migrate(db);
  expect(continueIndexes(db, [KEYS_BY_SCOPE])).toBe(true);
  db.exec(`DELETE FROM key_name WHERE hash = 3; INSERT INTO key_name VALUES ('', 1, 0)`);
  expect([1, 2].map(() => continueIndexes(db, [KEYS_BY_SCOPE]))).toEqual([true, false]);
  expect(db.all('PRAGMA integrity_check')).toEqual([['ok']]);
  db.close();
});
