import { ignoreRefusal } from '../../errors.ts';
import type { Cluster } from './cluster.ts';
import { CODEC, compressedIndices } from './mappings.ts';

interface Component {
  readonly template: { readonly settings?: { readonly index?: { readonly codec?: string } } };
  readonly version?: number;
  readonly _meta?: object;
}

/**
 * Adds the codec to the templates of a store that an earlier release created, so that its next indices are compressed. This needs no new
 * format, because every release can read and write such indices. Credentials that may not manage templates leave them as they are.
 */
export async function compressNextIndices(cluster: Cluster): Promise<void> {
  for (const name of compressedIndices(cluster.names)) {
    const path = `/_component_template/${name}`;
    type Found = { readonly component_templates?: readonly { readonly component_template: Component }[] };
    const found = await cluster.send<Found>({ method: 'GET', path, accept: [403, 404] });
    const component = found.body.component_templates?.[0]?.component_template;
    if (component === undefined || component.template.settings?.index?.codec !== undefined) {
      continue;
    }
    const { template, version, _meta: meta } = component;
    const settings = { ...template.settings, index: { ...template.settings?.index, ...CODEC } };
    const body = { template: { ...template, settings }, version, _meta: meta };
    await cluster.send({ method: 'PUT', path, body }).catch(ignoreRefusal);
  }
}
