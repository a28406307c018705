import { expect, onTestFinished, test } from 'vitest';
import { hasLowPriority } from '#base/priority.ts';
import { replacing, testServer } from '#test/kit/server/runningServer.ts';

test('runs the searches of lists and rule previews at low priority, but not the searches of the verdict', async () => {
  const priorities: boolean[] = [];
  const server = await testServer({}, [], (store) =>
    replacing({
      async traces(query) {
        priorities.push(hasLowPriority());
        return store.traces(query);
      },
    })(store),
  );
  onTestFinished(async () => server.stop());
  const prioritiesOf = async (path: string) => {
    priorities.length = 0;
    await (await fetch(`${server.url}/api/v1/${path}`)).text();
    return [...new Set(priorities)];
  };
  expect(await prioritiesOf('status')).toEqual([false]);
  expect(await prioritiesOf('traces')).toContain(true);
  expect(await prioritiesOf('rules/preview?search=state:invalid')).toContain(true);
});
