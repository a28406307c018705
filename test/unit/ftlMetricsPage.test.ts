import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { testServer } from '#test/kit/server/runningServer.ts';
import { ftlMetricsPage } from '../../build/ftlMetricsPage.ts';
import { familiesOf } from '#test/kit/monitoring/operationsBodies.ts';
import { RULES } from '#test/kit/monitoring/ruleFiles.ts';
import { selectorsOf } from '#test/kit/monitoring/promql.ts';
import { inCheckout } from '#test/kit/setup/vectorPath.ts';

const page = readFileSync(inCheckout('docs/reference/ftl-metrics.md'), 'utf8');
const named = new Set([...page.matchAll(/^\| `(\w+)`/gm)].map(([, name]) => name!));

describe('the page of FTL’s own metrics', () => {
  it('the generated page equals the page in docs', () => {
    expect(page).toBe(ftlMetricsPage());
  });

  it('lists every metric that a server exports', async () => {
    const server = await testServer({ traceMetrics: {} });
    try {
      const told = familiesOf(await (await server.get('/metrics')).text()).filter((name) => name.startsWith('ftl_'));
      expect(told.length).toBeGreaterThan(15);
      expect(told.filter((name) => !named.has(name))).toEqual([]);
    } finally {
      await server.stop();
    }
  });

  it('no two metrics form one family in OpenMetrics, which drops `_total` from a counter’s name', () => {
    const rows = [...page.matchAll(/^\| `(\w+)` \| (\w+)/gm)];
    const families = rows.map(([, name, type]) => (type === 'counter' ? name!.replace(/_total$/, '') : name!));
    expect(families.filter((name, index) => families.indexOf(name) !== index)).toEqual([]);
  });

  it('this page and the nodes’ page together list every FTL metric that the rules use', () => {
    const nodes = readFileSync(inCheckout('docs/nodes/metrics.md'), 'utf8');
    const asked = RULES.flatMap(({ expr }) => selectorsOf(expr)).map(({ name }) => name);
    const ours = asked.filter((name) => name.startsWith('ftl_'));
    expect(ours.length).toBeGreaterThan(5);
    expect(ours.filter((name) => !named.has(name) && !nodes.includes(`\`${name}\``))).toEqual([]);
  });
});
