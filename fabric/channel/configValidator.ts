import { getOrMake } from '#base/getOrMake.ts';
import type { SignatureOrigin } from '#fabric/msp/mspIdentity.ts';
import type { Policy, PolicyResult, SignedData } from '#fabric/policy/policy.ts';
import { CURRENT_RULES, type RuleSet } from '#fabric/validation/ruleSets.ts';
import { ChannelError } from './channelError.ts';
import {
  checkChannelId,
  checkElementName,
  type ConfigElement,
  type ConfigElements,
  elementsOf,
  fabricPath,
  groupOf,
  sizeRefusal,
} from './configElements.ts';
import { type Config, type ConfigGroup, sameGroup } from './configGroup.ts';
import {
  type ConfigEnvelope,
  type ConfigUpdateEnvelope,
  decodeConfigUpdate,
  signedDataOf,
  updateOfEnvelope,
} from './configUpdate.ts';

/** The part of a channel's policies that a validator needs. */
export interface PolicySource {
  /** The policy at an absolute path; null if there is none. */
  policy(path: string): Policy | null;
}

/**
 * Validates an update of a channel's configuration and applies it (Fabric, `common/configtx`). The update must have read the current
 * versions, raise the version of each changed element by one, and carry signatures that satisfy the modification policy of each.
 */
export class ConfigValidator {
  readonly channelId: string;
  readonly sequence: number;
  /** See `ChannelBundle.refusal`. */
  readonly refusal: ChannelError | null;
  readonly #elements: ConfigElements;
  readonly #rules: RuleSet;
  readonly #policies: PolicySource;

  /** @throws ChannelError `bad_name`, `missing` */
  constructor(channelId: string, config: Config, policies: PolicySource, rules = CURRENT_RULES) {
    if (config.channelGroup === null) {
      throw new ChannelError('missing', null, 'the configuration has no channel group');
    }
    checkChannelId(channelId);
    this.channelId = channelId;
    this.sequence = config.sequence;
    this.#elements = elementsOf(config.channelGroup);
    this.#policies = policies;
    this.#rules = rules;
    this.refusal = sizeRefusal(this.#elements, 'whole', rules);
  }

  /**
   * The configuration that results from an update.
   * @param envelope a serialised `common.Envelope` of type CONFIG_UPDATE
   * @throws ChannelError
   */
  async proposeConfigUpdate(envelope: Uint8Array, origin: SignatureOrigin = 'internal'): Promise<ConfigEnvelope> {
    const channelGroup = await this.#authorize(updateOfEnvelope(envelope), origin);
    const config = { sequence: this.sequence + 1, channelGroup, unknown: new Uint8Array(0) };
    return { config, lastUpdate: envelope };
  }

  /**
   * Checks that a configuration is the result of applying its own update to the current one.
   * @throws ChannelError
   */
  async validate({ config, lastUpdate }: ConfigEnvelope): Promise<void> {
    if (config === null) {
      throw new ChannelError('missing', null, 'the envelope has no configuration');
    }
    if (config.sequence !== this.sequence + 1) {
      throw new ChannelError('wrong_sequence', null, `expected sequence ${this.sequence + 1}, got ${config.sequence}`);
    }
    const channelGroup = await this.#authorize(updateOfEnvelope(lastUpdate));
    if (config.channelGroup === null || !sameGroup(channelGroup, config.channelGroup)) {
      throw new ChannelError('wrong_result', null, 'the configuration does not match the result of its update');
    }
  }

  async #authorize(envelope: ConfigUpdateEnvelope, origin: SignatureOrigin = 'internal'): Promise<ConfigGroup> {
    const update = decodeConfigUpdate(envelope.configUpdate);
    if (update.channelId !== this.channelId) {
      const named = update.channelId.slice(0, 256);
      throw new ChannelError(
        'wrong_channel',
        null,
        `the update is for channel '${named}', not for '${this.channelId}'`,
        {
          words: `ConfigUpdate for channel '${named}' but envelope for channel '${this.channelId}'`,
        },
      );
    }
    const readSet = this.#elementsOf(update.readSet, 'read');
    this.#checkReadSet(readSet);
    const writeSet = this.#elementsOf(update.writeSet, 'write');
    const changes = changesOf(readSet, writeSet);
    await this.#checkChanges(
      changes,
      signedDataOf(envelope).map(({ data, identity, signature }) => ({ data, identity, signature, origin })),
    );
    const proposed = new Map([...this.#elements, ...changes]);
    for (const path of writeSet.keys()) {
      if (!proposed.has(path)) {
        throw new ChannelError(
          'incomplete_write_set',
          path,
          'is in the write set, but not in the proposed configuration',
          { words: `writeset contained key ${fabricPath(path)} which did not appear in proposed config` },
        );
      }
    }
    return groupOf(proposed);
  }

  #elementsOf(set: ConfigGroup | null, which: 'read' | 'write'): ConfigElements {
    const elements = elementsOf(set);
    const refusal = sizeRefusal(elements, which, this.#rules);
    if (refusal !== null) {
      throw refusal;
    }
    return elements;
  }

  #checkReadSet(readSet: ConfigElements): void {
    for (const [path, { content }] of readSet) {
      const existing = this.#elements.get(path)?.content;
      if (existing === undefined) {
        throw new ChannelError('stale_read_set', path, 'is in the read set, but not in the current configuration', {
          words: `existing config does not contain element for ${fabricPath(path)} but was in the read set`,
        });
      }
      if (existing.version !== content.version) {
        throw new ChannelError(
          'stale_read_set',
          path,
          `is at version ${content.version} in the read set, but at version ${existing.version} in the current configuration`,
          {
            words: `proposed update requires that key ${fabricPath(path)} be at version ${content.version}, but it is currently at version ${existing.version}`,
          },
        );
      }
    }
  }

  async #checkChanges(changes: ConfigElements, signed: readonly SignedData[]): Promise<void> {
    if (changes.size === 0) {
      throw new ChannelError('empty_update', null, 'the update changes nothing', {
        words: 'delta set was empty -- update would have no effect',
      });
    }
    // Evaluate each policy once, because many elements share a policy and its result does not depend on the element.
    const asked = new Map<string, Promise<PolicyResult>>();
    for (const [path, { content }] of changes) {
      checkModPolicy(content.modPolicy, path);
      const existing = this.#elements.get(path);
      if (existing === undefined) {
        if (content.version !== 0) {
          throw new ChannelError(
            'wrong_version',
            path,
            `is a new element with version ${content.version}, expected 0`,
            {
              words: `attempted to set key ${fabricPath(path)} to version ${content.version}, but key does not exist`,
            },
          );
        }
        continue;
      }
      if (content.version !== existing.content.version + 1) {
        throw new ChannelError(
          'wrong_version',
          path,
          `cannot change from version ${existing.content.version} to version ${content.version}`,
          {
            words: `attempt to set key ${fabricPath(path)} to version ${content.version}, but key is at version ${existing.content.version}`,
          },
        );
      }
      const policyPath = modPolicyPath(existing);
      const policy = policyPath === null ? null : this.#policies.policy(policyPath);
      if (policyPath === null || policy === null) {
        const named = existing.content.modPolicy;
        throw new ChannelError('missing_policy', path, `its modification policy '${named}' does not exist`, {
          words: `unexpected missing policy ${named} for item ${fabricPath(path)}`,
        });
      }
      const answer = getOrMake(asked, policyPath, () => policy.evaluate(signed));
      const { satisfied, reason, refusal } = await answer;
      if (!satisfied) {
        throw new ChannelError('policy_not_satisfied', path, `policy ${policyPath} is not satisfied: ${reason}`, {
          words: `policy for ${fabricPath(path)} not satisfied: ${refusal}`,
        });
      }
    }
  }
}

/** The changes in the write set: all elements that were not read at the same version. */
function changesOf(readSet: ConfigElements, writeSet: ConfigElements): ConfigElements {
  return new Map([...writeSet].filter(([path, { content }]) => readSet.get(path)?.content.version !== content.version));
}

function checkModPolicy(modPolicy: string, path: string): void {
  if (modPolicy === '') {
    throw new ChannelError('bad_mod_policy', path, 'has no modification policy in the update', {
      words: `invalid mod_policy for element ${fabricPath(path)}: mod_policy not set`,
    });
  }
  for (const part of (modPolicy.startsWith('/') ? modPolicy.slice(1) : modPolicy).split('/')) {
    try {
      checkElementName(part, path);
    } catch (cause) {
      throw new ChannelError('bad_mod_policy', path, `'${modPolicy.slice(0, 256)}' is not a valid policy name`, {
        cause,
      });
    }
  }
}

/**
 * Absolute path of an element's modification policy; null if it has none. A relative name starts from the group that contains the element,
 * or for a group, from the group itself.
 */
export function modPolicyPath({ kind, parents, name, content }: ConfigElement): string | null {
  const { modPolicy } = content;
  if (modPolicy === '') {
    return null;
  }
  if (modPolicy.startsWith('/')) {
    return modPolicy;
  }
  return `/${[...parents, ...(kind === 'Group' ? [name] : []), modPolicy].join('/')}`;
}
