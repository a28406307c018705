'use strict';

const { Contract } = require('fabric-contract-api');

const bytes = (hex) => Buffer.from(hex, 'hex');
const hex = (value) => Buffer.from(value).toString('hex');

async function pageText({ iterator, metadata }) {
  const found = [];
  for (let step = await iterator.next(); step.value; step = await iterator.next()) {
    found.push([step.value.key, hex(step.value.value)]);
  }
  await iterator.close();
  return JSON.stringify({ found, metadata });
}

/** Takes and returns values in hex, so that tests can write any bytes. An empty collection means the public state. */
class Bytes extends Contract {
  async put(ctx, collection, key, value) {
    await (collection === ''
      ? ctx.stub.putState(key, bytes(value))
      : ctx.stub.putPrivateData(collection, key, bytes(value)));
  }

  async get(ctx, collection, key) {
    return hex(await (collection === '' ? ctx.stub.getState(key) : ctx.stub.getPrivateData(collection, key)));
  }

  /** Copies the value of one key to another key. */
  async copy(ctx, from, to) {
    await ctx.stub.putState(to, await ctx.stub.getState(from));
  }

  async setPolicy(ctx, key, policy) {
    await ctx.stub.setStateValidationParameter(key, bytes(policy));
  }

  async page(ctx, start, end, size) {
    return pageText(await ctx.stub.getStateByRangeWithPagination(start, end, Number(size), ''));
  }

  async query(ctx, query, size) {
    return pageText(await ctx.stub.getQueryResultWithPagination(query, Number(size), ''));
  }
}

module.exports.contracts = [Bytes];
