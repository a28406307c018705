import { existsSync, readFileSync } from 'node:fs';
import type { Layout } from '#localnet/layout.ts';
import type { NetworkFolder } from '#localnet/networkFolder.ts';
import type { Namespace, Pod } from './cluster.ts';
import { bevelOperator, fabricOperator } from './podShapes.ts';

/** Creates a pod for each node of a running network, with the node's ports, its keys in Secrets, and its output as the log. */
export async function livePods(
  namespace: Namespace,
  { folder, layout }: { readonly folder: NetworkFolder; readonly layout: Layout },
  nodeOf: (host: string) => string | undefined = () => undefined,
): Promise<Disposable> {
  const outputs: { readonly pod: Pod; readonly file: string; lines: number }[] = [];
  for (const [index, organization] of layout.organizations.entries()) {
    for (const { host, port, operationsPort } of [...organization.orderers, ...organization.peers]) {
      const shape = index % 2 === 0 ? bevelOperator : fabricOperator;
      const pod = await namespace.run(
        shape({ host, mspId: organization.mspId, material: folder.organization(organization).node(host) }),
        nodeOf(host),
      );
      pod.listen(host.startsWith('peer') ? 7051 : 7050, port);
      pod.listen(9443, operationsPort);
      const { log, records } = folder.node(host);
      outputs.push(...[log, records].map((file) => ({ pod, file, lines: 0 })));
    }
  }
  return setInterval(() => {
    for (const output of outputs.filter(({ file }) => existsSync(file))) {
      const lines = readFileSync(output.file, 'utf8').split('\n').slice(output.lines, -1);
      output.lines += lines.length;
      output.pod.log.write(lines);
    }
  }, 200);
}
