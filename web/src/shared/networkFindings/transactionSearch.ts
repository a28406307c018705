import { withToken } from '../model/query.ts';

/** Maps the API's parameters to their filter names in the search box. */
const TOKENS: Readonly<Record<string, string>> = {
  participant: 'who',
  startedBy: 'org',
  chaincode: 'chaincode',
  function: 'function',
  from: 'since',
};

/** The text for the search box that selects the same transactions as parameters of the API. */
export function transactionSearch(parameters: Readonly<Record<string, string>>): string {
  return Object.entries(parameters).reduce((text, [name, value]) => withToken(text, TOKENS[name] ?? name, value), '');
}
