import type { Request } from 'express';
import { trailOf } from '../access/recordContents.ts';
import { callsOf } from '../access/requestTopics.ts';
import { ContentsAccess, type ContentsContext } from '../contents/contentsAccess.ts';
import type { ServerContext } from '../context.ts';
import type { SchedulingContext } from '../http/answer.ts';
import type { AuditedContext } from '../http/ask.ts';
import type { Principal } from '../http/principal.ts';
import type { SeenNetwork } from './networkApi.ts';

/**
 * The parts of a handler's context that belong to one request.
 * @param network is called only by operations that concern one network
 */
export function requestContext(
  { access, longReads }: ServerContext,
  principal: Principal,
  request: Request,
  network: () => SeenNetwork,
): ContentsContext & SchedulingContext & AuditedContext {
  const trail = trailOf(access, request);
  return {
    contents: new ContentsAccess(principal, trail, () => network().ledgers),
    noteFields: (fields) => void callsOf(request.res!).push(fields),
    schedule: (call) => longReads.run(call, { response: request.res!, trail }, () => network().readSource),
  };
}
