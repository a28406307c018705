import { CodedError } from '#base/codedError.ts';

/**
 * Why discovery finds no endorsers, or cannot answer.
 *
 * - `bad_request`: an interest that names no chaincode, or disregards the only policy that there is;
 * - `no_chaincode`: the channel does not define it; `no_collection`: the chaincode does not define it;
 * - `bad_policy`: an endorsement policy that no signatures satisfy, or that cannot be read;
 * - `no_peers`: the peers that can be called do not satisfy the policies; `not_installed`: they would, but too few have the chaincode;
 * - `too_complex`: beyond this node's own limits.
 */
export type DiscoveryErrorCode =
  | 'bad_request'
  | 'no_chaincode'
  | 'no_collection'
  | 'bad_policy'
  | 'no_peers'
  | 'not_installed'
  | 'too_complex';

/** The error class of this folder. Its messages are Fabric's own where Fabric has one. */
export class DiscoveryError extends CodedError<DiscoveryErrorCode> {
  override readonly name = 'DiscoveryError';
}

/**
 * Enough peers have the chaincode, but at another sequence. The error lasts until they and this peer have all committed the new definition.
 */
export class UpgradeInProgressError extends DiscoveryError {}
