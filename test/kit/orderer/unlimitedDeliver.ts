import type { Method } from '#fabric/grpc/service.ts';
import type { DeliverService } from '#node/deliver/deliverService.ts';
import { ORDERER_DELIVERY } from '#node/deliver/ordererDeliver.ts';

/** Deliver without the limits of a node, which are in `node/orderer/limits/`. */
export function unlimitedDeliver(service: DeliverService): Method {
  return { kind: 'stream', handle: (requests, context) => service.handle(ORDERER_DELIVERY, requests, context) };
}
