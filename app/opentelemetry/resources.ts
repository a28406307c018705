import { type Resource, resourceFromAttributes } from '@opentelemetry/resources';
import {
  ATTR_SERVICE_INSTANCE_ID,
  ATTR_SERVICE_NAME,
  ATTR_SERVICE_NAMESPACE,
} from '@opentelemetry/semantic-conventions';
import { getOrMake } from '#base/getOrMake.ts';
import type { Identity } from '#trace/record/identity.ts';

/** The service of transactions that name no channel. */
const NO_CHANNEL = 'fabric';

/**
 * The resources of spans: a service for each channel and for each node. Returns the same object for the same service, because the exporters
 * group spans by it.
 */
export class Resources {
  readonly #network: string | null;
  readonly #known = new Map<string, Resource>();

  /** @param network name of the network; null if it has none */
  constructor(network: string | null) {
    this.#network = network;
  }

  channel(name: string): Resource {
    return this.#resource(`channel ${name}`, { [ATTR_SERVICE_NAME]: name === '' ? NO_CHANNEL : name });
  }

  node({ id, kind, msp }: Pick<Identity, 'id' | 'kind' | 'msp'>): Resource {
    return this.#resource(id, {
      [ATTR_SERVICE_NAME]: id.slice(id.indexOf('/') + 1),
      ...(msp === null ? {} : { [ATTR_SERVICE_NAMESPACE]: msp }),
      [ATTR_SERVICE_INSTANCE_ID]: id,
      'fabric.node.kind': kind,
    });
  }

  #resource(key: string, attributes: Record<string, string>): Resource {
    return getOrMake(this.#known, key, () =>
      resourceFromAttributes({
        ...attributes,
        ...(this.#network === null ? {} : { 'fabric.network.name': this.#network }),
      }),
    );
  }
}
