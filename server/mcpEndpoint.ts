import type { RequestHandler } from 'express';
import { loggedProblem } from './asProblem.ts';
import type { ServerContext } from './context.ts';
import { requestContext } from './fleet/requestContext.ts';
import { addressOf, type ServedNetworks } from './fleet/servedNetworks.ts';
import { principalOf } from './http/principal.ts';

/** Serves the Model Context Protocol for the network in the path. The first request loads the SDK. */
export function mcpEndpoint(server: ServerContext, networks: ServedNetworks): RequestHandler {
  const { logger, options } = server;
  return async (request, response) => {
    const { locals } = response;
    const name = request.params[0] ?? null;
    locals['route'] = name === null ? '/mcp' : '/networks/{network}/mcp';
    const principal = principalOf(locals);
    const network = networks.seenBy(principal).running(name);
    const root = options.publicUrl?.replace(/\/+$/, '') ?? `${request.protocol}://${request.host}`;
    const { answerRequest } = await import('./mcp/answerRequest.ts');
    await answerRequest(request, response, {
      version: options.version,
      principal,
      pageUrl: root + addressOf({ name }),
      run(use, call) {
        // For the audit trail.
        locals['toolCall'] = call;
        return use({ ...network.context, ...requestContext(server, principal, request, () => network) });
      },
      report: (error) => loggedProblem(error, logger, locals),
    });
  };
}
