import { afterEach, beforeEach, expect, it } from 'vitest';
import { TEXTS } from '#collector/containers/texts.ts';
import { KUBERNETES_TEXTS } from '#collector/kubernetes/texts.ts';
import { testServer } from '#test/kit/server/runningServer.ts';
import { nameOptions, withOptionNames } from '#trace/texts/optionNames.ts';
import { english, render } from '#trace/texts/render.ts';
import { chartValues } from './chartValues.ts';

const FROM_CHART = { FTL_FROM_CHART: 'true' };

beforeEach(() => nameOptions(chartValues(FROM_CHART)));
afterEach(() => nameOptions(undefined));

it('names Helm chart values instead of flags, in both languages', () => {
  expect(render(TEXTS.noIdentityForPod())).toEqual({
    en: 'FTL cannot access its ledger files. Add config.profile and config.wallet, or config.useSecrets=true and config.useNodeKeys=true.',
    zh: '无法访问其账本文件。请加上 config.profile 和 config.wallet，或加上 config.useSecrets=true 和 config.useNodeKeys=true。',
  });
});

it('names flags when FTL is not run by the Helm chart', () => {
  nameOptions(chartValues({}));
  expect(english(TEXTS.noIdentityForPod())).toContain('--use-secrets and --use-node-keys');
});

it('leaves the parameters of a message and the flags of a quoted command unchanged', () => {
  expect(english(KUBERNETES_TEXTS.failed({ resource: 'pods', reason: 'no --wallet', namespace: 'a' }))).toBe(
    'Kubernetes cannot serve pods (no --wallet). Check `kubectl describe pods --namespace a`.',
  );
});

it.each([
  ['Pass one of `kubectl get ns` to --namespace.', 'Pass one of `kubectl get ns` to kubernetes.namespace.'],
  ['List them: <code>ftl start --operations FILE</code>.', 'List them: <code>config.operations=FILE</code>.'],
  ['Start FTL with `--raw-logs on`.', 'Start FTL with `config.rawLogs=on`.'],
  ['See `--docker` or `--kubernetes`.', 'See `config.docker=true` or `kubernetes.enabled=true`.'],
  ['Give --wallet on one peer --operations-ca.', 'Give config.wallet on one peer config.operationsCa.'],
  ['Run `ftl replay --blocks LEDGER`, or add --twice.', 'Run `ftl replay --blocks LEDGER`, or add --twice.'],
])('rewrites %s', (message, expected) => {
  expect(withOptionNames(message)).toBe(expected);
});

it('passes the names of the chart values to the page', async () => {
  const server = await testServer();
  const session = await (await server.get('/api/v1/session')).json();
  await server.stop();
  expect(session).toMatchObject({ optionNames: { '--wallet': 'config.wallet' } });
});
