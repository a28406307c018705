import { z } from 'zod';
import { AssetEntry } from '#ledger/assets/mapping.ts';
import { option } from './optionSpec.ts';

/** How contents are interpreted when they are read. */
export const ASSET_OPTIONS = {
  assets: option({
    type: z.union([z.string(), z.array(z.unknown())], 'must be a list of mappings, or the path of a file'),
    entry: AssetEntry,
    fallback: '',
    placeholder: '<file>',
    meaning:
      'YAML file with a list of mappings, which say how the contents of a chaincode give transfers. In the configuration file, the list can be inline. Common contracts need none.',
  }),
} as const;
