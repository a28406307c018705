'use strict';

const { Contract } = require('fabric-contract-api');

async function keysOf(iterator) {
  const keys = [];
  for (let step = await iterator.next(); !step.done; step = await iterator.next()) {
    keys.push(step.value.key);
  }
  await iterator.close();
  return keys;
}

/** Runs the rich queries that it is given, and returns the keys of their results. */
class Queries extends Contract {
  /** Later keys have smaller sizes. */
  async fill(ctx, count) {
    for (let n = 0; n < Number(count); n++) {
      const value = Buffer.from(JSON.stringify({ size: count - n, owner: n % 2 === 0 ? 'Zoe' : 'Max' }));
      const key = `k${String(n).padStart(3, '0')}`;
      await ctx.stub.putState(key, value);
      if (n < 4) {
        await ctx.stub.putPrivateData('secrets', key, value);
      }
    }
  }

  async query(ctx, query) {
    return JSON.stringify(await keysOf(await ctx.stub.getQueryResult(query)));
  }

  async page(ctx, query, size, bookmark, written) {
    const { iterator, metadata } = await ctx.stub.getQueryResultWithPagination(query, Number(size), bookmark);
    if (written !== '') {
      await ctx.stub.deleteState(written);
    }
    return JSON.stringify({ keys: await keysOf(iterator), ...metadata });
  }

  async queryPrivate(ctx, query) {
    const found = await ctx.stub.getPrivateDataQueryResult('secrets', query);
    return JSON.stringify(await keysOf(found.iterator ?? found));
  }
}

module.exports.contracts = [Queries];
