import { z } from 'zod';
import { splitNetworks } from './listSyntax.ts';
import { option } from './optionSpec.ts';

/** Options of the process, except the server's options. */
export const PROCESS_OPTIONS = {
  metrics: option({
    type: z.union([
      z.literal(''),
      z.string().regex(/^(?:\[[\da-f:.]+\]|[\w.-]+):\d{1,5}$/i, 'HOST:PORT, such as 127.0.0.1:3851'),
    ]),
    fallback: '',
    placeholder: '<address>',
    meaning: 'Address at which `ftl collect` serves /metrics and /healthz, such as `127.0.0.1:3851`.',
  }),
  networks: option({
    type: z.union([z.array(z.string().min(1)), z.record(z.string(), z.unknown())]),
    fallback: [] as string[] | Record<string, unknown>,
    placeholder: '<name=store...>',
    list: splitNetworks,
    meaning:
      "Named networks, each with its own store: `trade=sqlite:trade.db food=sqlite:food.db`. In the configuration file, this can be a map from each name to that network's options.",
  }),
  open: option({ type: z.stringbool().or(z.boolean()), fallback: true, meaning: 'Open the page in a browser.' }),
  logLevel: option({
    type: z.enum(['trace', 'debug', 'info', 'warn', 'error', 'silent']),
    fallback: 'warn',
    placeholder: '<level>',
    meaning: "Level of FTL's log on standard error.",
  }),
} as const;
