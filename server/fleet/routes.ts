import type { Logger } from 'pino';
import { z } from 'zod';
import { orTimeout } from '#base/race.ts';
import { Translations } from '#trace/trace.ts';
import { joined, SEMICOLON, verbatim } from '#trace/texts/phrases.ts';
import { english, translationsOf } from '#trace/texts/render.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Frozen } from '#base/frozen.ts';
import type { Text } from '#trace/texts/text.ts';
import { NetworkFigures, RANGES, type RangeName } from './figures.ts';
import { findInNetwork } from './findInNetwork.ts';
import { addressOf, type FleetContext, type ServedNetwork, STARTING } from './servedNetworks.ts';
import { checkHealth } from '../health/health.ts';
import { jsonOperation } from '../http/operation.ts';

const TEXTS = defineTexts('networks', {
  check: ['{component}: {reason}', '{component}：{reason}'],
});

const NetworkName = { name: z.string().nullable(), title: z.string().nullable(), path: z.string() };

const Network = z.object({
  ...NetworkName,
  state: z.enum(['running', 'unhealthy', 'starting', 'failed']),
  problem: z.string().nullable(),
  /** The problem in other languages, by language tag. */
  problemTranslations: Translations.optional(),
  figures: NetworkFigures.nullable(),
});
export const NetworkList = z.object({ items: z.array(Network) });
const NetworkMatches = z.object({
  ...NetworkName,
  transactions: z.array(z.object({ channel: z.string(), txId: z.string() })),
  organizations: z.array(z.string()),
  identities: z.array(z.string()),
});
export const NetworkSearch = z.object({
  items: z.array(NetworkMatches),
  unanswered: z.array(z.object({ ...NetworkName, problem: z.string() })),
});

const FIGURES_EXAMPLE: NetworkFigures = {
  at: '2026-11-21T00:30:00.000Z',
  from: '2026-11-20T23:30:00.000Z',
  verdict: {
    state: 'ok',
    headline: 'The network is in order',
    translations: { 'zh-CN': '网络运行正常' },
    openIncidents: 0,
  },
  transactions: 1204,
  submitted: 1204,
  failed: 3,
  unknown: 0,
  newestAt: '2026-11-21T00:29:58.541Z',
  ledgers: { state: 'same', channels: ['mychannel'] },
  peersBehind: 0,
  networkFindings: 0,
  alerts: { critical: 0, warning: 1, info: 0 },
};

const nameOf = (network: ServedNetwork) => ({
  name: network.name,
  title: network.title,
  path: addressOf(network),
});

export const listNetworks = jsonOperation({
  id: 'listNetworks',
  shows: 'records',
  path: '/api/v1/networks',
  tag: 'service',
  scope: 'server',
  summary: 'The networks of this server, with figures to compare them',
  description:
    '`path` is the prefix of the network’s pages and of its API: `/networks/trade/api/v1/traces`. It is empty for the unnamed network. With `range`, `figures` has the number of transactions that started within the range, among other figures. It is null until the figures have been read. Figures can be a minute old; `at` says when they were read.',
  query: z.strictObject({ range: z.enum(Object.keys(RANGES) as [RangeName, ...RangeName[]]).optional() }),
  answer: {
    name: 'NetworkList',
    schema: NetworkList,
    description: 'The networks',
    example: {
      items: [
        {
          name: 'trade',
          title: 'Trade finance',
          path: '/networks/trade',
          state: 'running' as const,
          problem: null,
          figures: FIGURES_EXAMPLE as z.output<typeof NetworkFigures>,
        },
      ],
    },
  },
  exampleQuery: 'range=1h',
  async handle({ query: { range } }, { networks }: FleetContext) {
    return { body: { items: await Promise.all(networks.all.map((network) => describe(network, range))) } };
  },
});

const problemOf = (text: Text) => ({ problem: english(text), problemTranslations: translationsOf(text) });

async function describe(
  network: ServedNetwork,
  range: RangeName | undefined,
): Promise<Frozen<z.output<typeof Network>>> {
  const { api, problem } = network;
  if (api === null) {
    return problem === null
      ? { ...nameOf(network), state: 'starting', problem, figures: null }
      : { ...nameOf(network), state: 'failed', ...problemOf(problem), figures: null };
  }
  const [{ status, failed_checks: failed = [] }, figures] = await Promise.all([
    checkHealth(api.context),
    range === undefined ? null : api.figures.get(range),
  ]);
  if (status === 'OK') {
    return { ...nameOf(network), state: 'running', problem: null, figures };
  }
  const reasons = failed.map(({ component, reason, translations }) =>
    TEXTS.check({
      component,
      reason: { en: reason, zh: translations?.['zh-CN'] ?? reason },
    }),
  );
  const trouble = verbatim(joined(reasons, SEMICOLON));
  return { ...nameOf(network), state: 'unhealthy', ...problemOf(trouble), figures };
}

/** Milliseconds after which the response leaves out a slow network. */
const PATIENCE_MS = 5000;

export const searchNetworks = jsonOperation({
  id: 'searchNetworks',
  shows: 'records',
  path: '/api/v1/networks/search',
  tag: 'service',
  scope: 'server',
  summary: 'Networks that contain a transaction, an organisation or an identity',
  description:
    '`text` is the beginning of a transaction ID (6 or more characters), or a part of an MSP ID or of the name of a node or client. At most 5 matches of each kind. `unanswered` lists networks that could not be searched.',
  query: z.strictObject({ text: z.string().trim().min(2).max(249) }),
  answer: {
    name: 'NetworkSearch',
    schema: NetworkSearch,
    description: 'The networks with a match',
    example: {
      items: [
        {
          name: 'trade',
          title: 'Trade finance',
          path: '/networks/trade',
          transactions: [],
          organizations: ['Org1MSP'],
          identities: [],
        },
      ],
      unanswered: [],
    },
  },
  exampleQuery: 'text=Org1MSP',
  async handle({ query: { text } }, { networks, logger }: FleetContext) {
    const answers = await Promise.all(networks.all.map((network) => search(network, text, logger)));
    return {
      body: {
        items: answers.flatMap(({ found }) => (found === null ? [] : found)).filter(hasMatches),
        unanswered: answers.flatMap(({ failed }) => (failed === null ? [] : failed)),
      },
    };
  },
});

type Found = Frozen<z.output<typeof NetworkMatches>>;
type Failed = Frozen<z.output<typeof NetworkSearch>>['unanswered'][number];

const hasMatches = ({ transactions, organizations, identities }: Found): boolean =>
  transactions.length + organizations.length + identities.length > 0;

async function search(
  network: ServedNetwork,
  text: string,
  logger: Logger,
): Promise<{ readonly found: Found | null; readonly failed: Failed | null }> {
  const name = nameOf(network);
  const fail = (problem: string) => ({ found: null, failed: { ...name, problem } });
  if (network.api === null) {
    return fail(english(network.problem ?? STARTING));
  }
  try {
    const matches = await orTimeout(findInNetwork(network.api.context.store, text), PATIENCE_MS, () => null);
    return matches === null ? fail('It did not respond in time.') : { found: { ...name, ...matches }, failed: null };
  } catch (error) {
    logger.warn({ err: error, network: network.name }, 'failed to search a network');
    return fail('Its store cannot be read.');
  }
}
