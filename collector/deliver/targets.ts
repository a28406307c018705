import { hash } from 'node:crypto';
import { resolve } from 'node:path';
import { z } from 'zod';
import { DeliverTarget as ListedTarget } from '#base/settings/deliverTarget.ts';
import type { Signer } from '#fabric/crypto/sign.ts';
import { CollectorError } from '../errors.ts';
import { listFaults } from '../listFaults.ts';

/** The path of a PEM file, or the PEM itself. */
export type Material = string | Uint8Array;

export interface Endpoint {
  readonly address: string;
  /** The local end of a tunnel to `address`. FTL dials it, and shows it nowhere. */
  readonly via?: string | undefined;
  readonly tlsRoots?: Material | undefined;
  readonly serverName?: string | undefined;
  /** The node's identity. The read position is saved under this name, so that the node's address may change. */
  readonly node?:
    | {
        readonly name: string;
        readonly msp: string | null;
        /** True if the name may differ from the name in the node's certificate, which discovery reveals. */
        readonly isAlias?: boolean;
      }
    | undefined;
  /** URL of its operations service. Its metrics name its channels if the identity may not list them. */
  readonly operations?: string | undefined;
  /** The channels to read if the node does not list its own. */
  readonly expectedChannels?: readonly string[] | undefined;
}

/** A node to pull blocks from: an entry of a deliver list, or a node that a source has found. */
export interface DeliverTarget extends Endpoint, Pick<ListedTarget, 'service' | 'mspId' | 'from'> {
  /** An MSP folder, or the identity itself. */
  readonly msp: string | Signer;
  readonly clientCertificate?: { readonly certificate: Material; readonly key: Material } | undefined;
  /** If this is not set, FTL asks the node and its fallbacks, and reads each channel from one node that has it. */
  readonly channels?: readonly string[] | undefined;
  readonly fallbacks?: readonly Endpoint[] | undefined;
}

/** How FTL's machine reaches a node. Its advertised address may not work from here. */
export interface Route extends Endpoint, Pick<ListedTarget, 'service'> {
  readonly advertised?: string | undefined;
  /** Set if the user gave an identity for the node. It lists the node's channels. */
  readonly client?: DeliverTarget;
  /** The heights up to which the source has read, by channel. */
  readonly heights?: ReadonlyMap<string, number>;
  /** Whether FTL's own route is broken. */
  readonly isCut?: boolean | undefined;
}

export const targetName = ({ node, address }: Endpoint): string =>
  node === undefined ? address : `${node.msp ?? ''}/${node.name}`;

/** Equal for targets that connect in the same way. */
export const fingerprintOf = (target: DeliverTarget): string =>
  hash(
    'sha256',
    JSON.stringify({
      ...target,
      msp: typeof target.msp === 'string' ? target.msp : target.msp.certificate.fingerprint,
    }),
  );

const Targets = z.array(ListedTarget);

/**
 * Validates a list of nodes to pull blocks from.
 * @param folder base folder for relative paths
 * @throws CollectorError `bad_deliver_list` with all errors and their location
 */
export function parseTargets(content: unknown, folder: string): ListedTarget[] {
  const parsed = Targets.safeParse(content ?? []);
  if (!parsed.success) {
    throw new CollectorError('bad_deliver_list', `deliver: ${listFaults(parsed.error, 'the list')}`);
  }
  const seen = new Set<string>();
  const targets = parsed.data.map((target) => absolute(target, folder));
  for (const { address, channels = ['all channels'] } of targets) {
    for (const channel of channels) {
      const key = `${channel} at ${address}`;
      if (seen.has(key)) {
        throw new CollectorError('bad_deliver_list', `deliver: duplicate entry for ${key}`);
      }
      seen.add(key);
    }
  }
  return targets;
}

/** Returns the target and its fallbacks, each as a target without fallbacks. */
export function alternativesOf({
  fallbacks = [],
  ...target
}: DeliverTarget): readonly [DeliverTarget, ...DeliverTarget[]] {
  const { service, mspId, msp, from, clientCertificate, channels } = target;
  const shared = { service, mspId, msp, from, clientCertificate, channels };
  return [target, ...fallbacks.map((endpoint) => ({ ...shared, ...endpoint }))];
}

function absolute(target: ListedTarget, folder: string): ListedTarget {
  const { tlsRoots, clientCertificate: shown, fallbacks } = target;
  return {
    ...target,
    msp: resolve(folder, target.msp),
    ...(tlsRoots === undefined ? {} : { tlsRoots: resolve(folder, tlsRoots) }),
    ...(shown === undefined
      ? {}
      : { clientCertificate: { certificate: resolve(folder, shown.certificate), key: resolve(folder, shown.key) } }),
    ...(fallbacks === undefined
      ? {}
      : {
          fallbacks: fallbacks.map(({ tlsRoots: roots, ...one }) =>
            roots === undefined ? one : Object.assign(one, { tlsRoots: resolve(folder, roots) }),
          ),
        }),
  };
}
