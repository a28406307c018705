import { peer } from '@hyperledger/fabric-protos';
import { keyHistory } from '#node/ledger/history/keyHistory.ts';
import type { PageRequest } from '#node/ledger/simulator/queryExecutor.ts';
import { decodeMessage } from '#fabric/protos/decodeMessage.ts';
import { ChaincodeError } from '../chaincodeError.ts';
import { encodeResponse, historyResults, nextResponse, stateResults } from './queryResponse.ts';
import { NO_CONTEXT, type Request, type RequestModules, withAccess, withSimulator } from './requestContext.ts';

export const getStateByRange: Request = async (payload, context, modules) => {
  const request = decodeMessage(peer.GetStateByRange, payload, 'protos.GetStateByRange');
  const collection = request.getCollection();
  const page = pageOf(request.getMetadata_asU8());
  const start = request.getStartkey();
  const end = request.getEndkey();
  const paginated = collection === '' && (page.size > 0 || page.bookmark !== '');
  const iterator = await withAccess(context, collection, 'read', modules, (simulator) => {
    if (collection !== '') {
      return simulator.getPrivateDataRange(context.namespace, collection, start, end);
    }
    return paginated
      ? simulator.getStateRangePage(context.namespace, page.bookmark === '' ? start : page.bookmark, end, page.size)
      : simulator.getStateRange(context.namespace, start, end);
  });
  const query = await context.openQuery(stateResults(iterator));
  const total = totalOf(page, modules);
  return withSimulator(context, collection, () => nextResponse(context, query, { total, paginated }));
};

export const getQueryResult: Request = async (payload, context, modules) => {
  const request = decodeMessage(peer.GetQueryResult, payload, 'protos.GetQueryResult');
  const collection = request.getCollection();
  const page = pageOf(request.getMetadata_asU8());
  const paginated = collection === '' && (page.size !== 0 || page.bookmark !== '');
  const iterator = await withAccess(context, collection, 'read', modules, (simulator) => {
    if (collection !== '') {
      return simulator.executePrivateQuery(context.namespace, collection, request.getQuery());
    }
    return paginated
      ? simulator.executeQueryPage(context.namespace, request.getQuery(), page)
      : simulator.executeQuery(context.namespace, request.getQuery());
  });
  const query = await context.openQuery(stateResults(iterator));
  const total = totalOf(page, modules);
  return withSimulator(context, collection, () => nextResponse(context, query, { total, paginated }));
};

export const getHistoryForKey: Request = async (payload, context, { channels, totalQueryLimit }) => {
  context.simulator(NO_CONTEXT);
  const { history, channelId } = context.invocation;
  const blocks = channels.channel(channelId)?.ledger.blocks;
  if (history === null || blocks === undefined) {
    throw new ChaincodeError('protocol', 'history database is not enabled');
  }
  const request = decodeMessage(peer.GetHistoryForKey, payload, 'protos.GetHistoryForKey');
  const query = await context.openQuery(
    historyResults(keyHistory(history, blocks, context.namespace, request.getKey())),
  );
  return nextResponse(context, query, { total: totalQueryLimit, paginated: false });
};

export const queryStateNext: Request = async (payload, context, { totalQueryLimit }) => {
  const request = decodeMessage(peer.QueryStateNext, payload, 'protos.QueryStateNext');
  const query = context.query(request.getId());
  if (query === null) {
    throw new ChaincodeError('protocol', 'query iterator not found');
  }
  return withSimulator(context, '', () => nextResponse(context, query, { total: totalQueryLimit, paginated: false }));
};

export const queryStateClose: Request = async (payload, context) => {
  const request = decodeMessage(peer.QueryStateClose, payload, 'protos.QueryStateClose');
  const query = context.query(request.getId());
  if (query !== null) {
    await context.closeQuery(query);
  }
  return encodeResponse(request.getId(), [], false, null);
};

function totalOf({ size }: PageRequest, { totalQueryLimit }: RequestModules): number {
  return size > 0 ? Math.min(size, totalQueryLimit) : totalQueryLimit;
}

function pageOf(bytes: Uint8Array): PageRequest {
  const metadata = decodeMessage(peer.QueryMetadata, bytes, 'protos.QueryMetadata');
  return { size: metadata.getPagesize(), bookmark: metadata.getBookmark() };
}
