import type { TestProject } from 'vitest/node';
import { ElasticsearchNode } from '../kit/elasticsearch/elasticsearch.ts';
import { elasticsearchPlace } from '../kit/elasticsearch/elasticsearchDistribution.ts';

declare module 'vitest' {
  interface ProvidedContext {
    /** The URL of the cluster that the whole run shares. Each test file uses its own index prefix. */
    readonly elasticsearchUrl: string;
  }
}

/** Provides one cluster for the whole run: the one at ELASTICSEARCH_URL, or else a newly started node. */
export default async function setup(project: TestProject): Promise<() => Promise<void>> {
  const place = elasticsearchPlace();
  if ('notThere' in place) {
    throw new Error(place.notThere);
  }
  if ('url' in place) {
    project.provide('elasticsearchUrl', place.url);
    return async () => {};
  }
  const node = await ElasticsearchNode.start({ heapMiB: 1024 });
  project.provide('elasticsearchUrl', node.url);
  return () => node.stop();
}
