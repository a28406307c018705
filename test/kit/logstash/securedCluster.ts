import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { createServer, request as httpsRequest } from 'node:https';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { stringify } from 'yaml';
import { FTL_ROLE, LOGSTASH_ROLE } from '../../../elk/setup/security.ts';
import { ElasticsearchNode } from '../elasticsearch/elasticsearch.ts';
import { ELASTICSEARCH_VERSION } from '../elasticsearch/elasticsearchDistribution.ts';

export const PASSWORD = 'password of the tests';

export interface SecuredCluster {
  readonly url: string;
  /** The cluster's URL in the form that Logstash needs. */
  readonly urlWithRoot: string;
  stop(): Promise<void>;
}

/**
 * An Elasticsearch with TLS and the users and roles of `elk/setup`. Logstash asks for `GET /`, which the minimal distribution lacks, so a
 * proxy answers this one request and forwards all others.
 * @param certificates the folder of `makeCertificates`
 */
export async function startSecuredCluster(certificates: string): Promise<SecuredCluster> {
  const [ca, cert, key] = ['ca.crt', 'tls.crt', 'tls.key'].map((name) =>
    readFileSync(join(certificates, 'elasticsearch', name), 'utf8'),
  ) as [string, string, string];
  const node = await ElasticsearchNode.start({
    settings: {
      'xpack.security.enabled': true,
      'xpack.security.autoconfiguration.enabled': false,
      'xpack.security.http.ssl.enabled': true,
      'xpack.security.http.ssl.key': 'tls.key',
      'xpack.security.http.ssl.certificate': 'tls.crt',
    },
    files: {
      'tls.key': key,
      'tls.crt': cert,
      users: `ftl:${PASSWORD}\nftl_logstash:${PASSWORD}\n`,
      users_roles: 'ftl:ftl\nftl_logstash:ftl_logstash\n',
      'roles.yml': stringify({ ftl: FTL_ROLE, ftl_logstash: LOGSTASH_ROLE }),
    },
  });
  const proxy = createServer({ cert, key }, (request, response) => {
    if (request.url === '/') {
      response.writeHead(200, { 'content-type': 'application/json', 'x-elastic-product': 'Elasticsearch' });
      response.end(
        JSON.stringify({ cluster_uuid: 'test', version: { number: ELASTICSEARCH_VERSION, build_flavor: 'default' } }),
      );
    } else {
      forward(request, response, node.url, ca);
    }
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  return {
    url: node.url,
    urlWithRoot: `https://127.0.0.1:${(proxy.address() as AddressInfo).port}`,
    async stop() {
      proxy.close().closeAllConnections();
      await node.stop();
    },
  };
}

function forward(request: IncomingMessage, response: ServerResponse, url: string, ca: string): void {
  const onward = httpsRequest(
    `${url}${request.url}`,
    { method: request.method, headers: request.headers, ca },
    (answer) => {
      answer.pipe(response.writeHead(answer.statusCode ?? 502, answer.headers));
    },
  );
  onward.once('error', () => response.destroy());
  request.pipe(onward);
}
