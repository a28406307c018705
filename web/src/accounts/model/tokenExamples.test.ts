import { expect, test } from 'vitest';
import { tokenExamples } from './tokenExamples.ts';

test('the example for a metrics token is a Prometheus configuration', () => {
  const { curl, prometheus } = tokenExamples('ftl_x', 'metrics', 'https://ftl.example');
  expect(curl).toBe("curl -H 'Authorization: Bearer ftl_x' https://ftl.example/metrics");
  expect(prometheus).toContain('scheme: https\n    authorization:\n      credentials: ftl_x');
  expect(prometheus).toContain("targets: ['ftl.example:443']");
});

test('gives an API example, and no Prometheus configuration, for a read token', () => {
  expect(tokenExamples('ftl_x', 'read', 'http://localhost:3850')).toEqual({
    curl: "curl -H 'Authorization: Bearer ftl_x' http://localhost:3850/api/v1/traces",
    prometheus: null,
  });
});

test('the examples contain the base path', () => {
  const { curl, prometheus } = tokenExamples('ftl_x', 'metrics', 'https://example.com/ftl');
  expect([curl, prometheus]).toEqual([
    expect.stringContaining(' https://example.com/ftl/metrics'),
    expect.stringContaining('\n    metrics_path: /ftl/metrics\n'),
  ]);
});
