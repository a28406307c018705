import { ConfigError } from '#app/config/loadOptions.ts';
import type { InputIssue } from '#server/http/parseInput.ts';
import { flagOf } from '../arguments/issueText.ts';
import type { Format } from './printList.ts';

type TextFlags<Name extends string> = { readonly [One in Name]?: string | undefined };

type ScopeFlags = TextFlags<'chaincode' | 'channel' | 'mapping' | 'asset' | 'firstBlock' | 'block' | 'from' | 'to'>;

/** The arguments and flags of all subcommands. A flag that is named like a parameter of the API has the same meaning and validation. */
export interface AssetFlags
  extends Format,
    ScopeFlags,
    TextFlags<'account' | 'type' | 'min' | 'max' | 'order' | 'sort' | 'at'> {
  readonly limit?: string | number;
  readonly perOwner?: true;
  readonly back?: true;
  readonly steps?: number;
}

export const scopeOf = ({ chaincode, channel, mapping, asset, firstBlock, block, from, to }: ScopeFlags) => ({
  chaincode,
  channel,
  mapping,
  asset,
  firstBlock,
  block,
  from,
  to,
});

/** The parameters for an account as a person has typed it. */
export const typedAccount = (account: string | undefined) => ({ account, byName: true });

export function refuseFlags(issues: readonly InputIssue[]): never {
  throw new ConfigError(issues.map(({ path, message }) => `${flagOf(path)}: ${message}`).join('\n'));
}
