import { catching, tryOr } from '#base/tryOr.ts';
import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import { MspError } from '#fabric/msp/mspError.ts';
import type { MspIdentity } from '#fabric/msp/mspIdentity.ts';
import { principalText } from '#fabric/protos/policyText.ts';
import type { IdentityView, NodeRole } from '#fabric/protos/serializedIdentity.ts';
import { roleOf } from '#trace/topology/principals.ts';

/** A client, administrator or node. Without a certificate, only its role is judged. Without an ID, it is only assumed to exist. */
export interface Member {
  readonly id?: string;
  readonly msp: string;
  readonly role: string;
  readonly certificate?: IdentityView;
}

/** Each signer counts for one principal, so this is the size of the largest policy that `anybody` satisfies. */
const MAX_SIGNERS = 200;

function hasRole({ mspManager }: ChannelBundle, { msp: mspId, role }: Member): boolean {
  const msp = mspManager.msp(mspId);
  return msp === null || role === 'member' || (role === 'admin' && msp.admins.length > 0)
    ? mspManager.has(mspId)
    : msp.units.enforced && msp.units.names(role as NodeRole);
}

/** A signer without a certificate, for policies only. It may be the holder of any unit or certificate that a policy names. */
function standIn(bundle: ChannelBundle, member?: Member): MspIdentity {
  const satisfies: MspIdentity['satisfies'] = (principal) => {
    const text = tryOr(() => principalText(principal), '');
    const named = roleOf(text);
    const fits =
      !member || (text.startsWith(`${member.msp}.`) && [undefined, 'member', member.role].includes(named?.role));
    return fits && (named === null || hasRole(bundle, named)) ? null : 'another role';
  };
  return { mspId: member?.msp ?? '', label: '', satisfies } as MspIdentity;
}

/** The members as the MSPs of a configuration see them, without those that they do not know. */
export const identitiesOf = (bundle: ChannelBundle, members: readonly Member[]): MspIdentity[] =>
  members.flatMap((one) =>
    one.certificate
      ? catching(MspError, () => bundle.mspManager.identityOf(one.certificate!), [])
      : standIn(bundle, one),
  );

export const allows = (bundle: ChannelBundle, path: string, ...members: readonly Member[]): boolean =>
  bundle.policies.policyOrReject(path).evaluateIdentities(identitiesOf(bundle, members)).satisfied;

/** Everybody to whom the channel's CAs could issue a certificate. */
export const anybody = (bundle: ChannelBundle) => Array.from({ length: MAX_SIGNERS }, () => standIn(bundle));

export const isSatisfiable = (bundle: ChannelBundle, path: string): boolean =>
  bundle.policies.policyOrReject(path).evaluateIdentities(anybody(bundle)).satisfied;
