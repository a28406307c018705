import type { Text } from '../texts/text.ts';
import type { Strength } from './policyStrength.ts';

/** A change of the kind `unknown` says which evidence is missing. */
export const CHANGE_KINDS = [
  'policy',
  'chaincode',
  'member',
  'consenter',
  'revocation',
  'collection',
  'setting',
  'unknown',
] as const;

/** One change that a configuration update or a chaincode definition made. */
export interface RuleChange {
  readonly kind: (typeof CHANGE_KINDS)[number];
  readonly text: Text;
  /** Marks the set-up of a channel or chaincode, a new member, and a change that admits more signers, or may do so, but has no `strength`. */
  readonly effect?: 'founds' | 'deploys' | 'joins' | 'opens' | 'may_open';
  /** Identifies the policy or setting within its channel. Only a change with an element can be undone. */
  readonly element?: string;
  /** The name of the policy, as the subject of a sentence. */
  readonly policy?: Text;
  /** The old and the new value, if they are not `before` and `after`. */
  readonly transition?: readonly [before: string | number, after: string | number];
  /** For a policy that replaced another: how its strength compares. */
  readonly strength?: Strength;
  /** A policy or setting in Fabric's notation. */
  readonly before?: string;
  readonly after?: string;
  /** The block whose change this change reversed. */
  readonly undoes?: number;
}
