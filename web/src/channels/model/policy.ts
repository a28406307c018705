export type PolicyWords =
  | { readonly key: 'majority'; readonly needed: number; readonly count: number }
  | { readonly key: 'any' | 'all' | 'channelPolicy' };

/**
 * Describes an implicit meta policy of the channel, which refers to the organisations' own policies. Null for rules such as
 * `OR('Org1MSP.peer')`, which `signatureWords` describes.
 *
 * @param organizations number of the channel's organisations that may endorse
 */
export function policyWords(expression: string, organizations: number): PolicyWords | null {
  if (expression === '/Channel/Application/Endorsement') {
    return { key: 'channelPolicy' };
  }
  switch (/^(ANY|ALL|MAJORITY) \S+$/.exec(expression)?.[1]) {
    case 'ANY':
      return { key: 'any' };
    case 'ALL':
      return { key: 'all' };
    case 'MAJORITY':
      return { key: 'majority', needed: Math.floor(organizations / 2) + 1, count: organizations };
    default:
      return null;
  }
}
