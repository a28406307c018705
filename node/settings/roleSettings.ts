import type { FabricConfig } from './fabricConfig.ts';
import { badValue } from './fabricConfigError.ts';

/** The section `ftl.committer` of an endorser's `core.yaml`. */
export interface CommitterSettings {
  /** `host:port`. */
  readonly address: string;
  /** PEM of the certificates that the committer may sign with. */
  readonly certificates: readonly Uint8Array[];
  /** Blocks that the endorser may lack. A proposal waits for them, and is refused if there are more. */
  readonly maxLag: number;
  /** How long a proposal waits for the committer and its blocks. */
  readonly timeoutMs: number;
}

/** What a peer does in its organisation (`ftl.role`). */
export type RoleSettings =
  | { readonly name: 'full' | 'committer' }
  | { readonly name: 'endorser'; readonly committer: CommitterSettings };

/** @throws FabricConfigError */
export function roleSettings(config: FabricConfig): RoleSettings {
  const name = config.value('ftl.role', 'text');
  if (name === 'endorser') {
    return { name, committer: committerSettings(config) };
  }
  if (name !== 'full' && name !== 'committer') {
    throw badValue(`ftl.role is ${JSON.stringify(name)}, but must be full, committer or endorser`);
  }
  return { name };
}

function committerSettings(config: FabricConfig): CommitterSettings {
  const address = config.get('ftl.committer.address', 'text') ?? '';
  if (!/^\S+:\d{1,5}$/.test(address)) {
    throw badValue(
      `ftl.committer.address is ${JSON.stringify(address)}, but an endorser needs the host:port of its committer`,
    );
  }
  const certificates = config.readAll('ftl.committer.certificates');
  if (certificates.length === 0) {
    throw badValue(
      "ftl.committer.certificates is empty, but an endorser needs the file in its committer's msp/signcerts",
    );
  }
  const timeoutMs = config.value('ftl.committer.timeout', 'duration');
  if (timeoutMs < 100) {
    throw badValue('ftl.committer.timeout must be at least 100ms');
  }
  return { address, certificates, maxLag: config.value('ftl.committer.maxLag', 'count'), timeoutMs };
}
