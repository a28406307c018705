'use strict';

const { Contract } = require('fabric-contract-api');

/**
 * A supply chain for the demonstration. Each lot names the lots that it was made from, and a lot that is used up is deleted. Every client
 * may harvest and inspect, so do not use it for real goods.
 */
class Goods extends Contract {
  constructor() {
    super('Goods');
  }

  async Exists(ctx, id) {
    return (await ctx.stub.getState(id)).length > 0;
  }

  Harvest(ctx, id, product, kg, farm) {
    return create(ctx, id, { product, kg: weightOf(kg), status: 'NEW', farm });
  }

  /**
   * Emits the event `Inspected`. Nothing stops a holder from inspecting its own lot, or an inspector from approving a rejected lot or using
   * a certificate twice. The demonstration leaves that for the regulator to find.
   */
  async Inspect(ctx, id, status, certificate) {
    if (status !== 'APPROVED' && status !== 'REJECTED') {
      throw new Error(`the result must be APPROVED or REJECTED, not ${status}`);
    }
    await write(ctx, id, { ...(await read(ctx, id)), status });
    ctx.stub.setEvent('Inspected', Buffer.from(JSON.stringify({ lot: id, status, certificate })));
  }

  /** `sources` is a JSON object with the kilograms to take from each lot. */
  async Merge(ctx, id, sources) {
    const madeFrom = Object.entries(JSON.parse(sources)).map(([lot, kg]) => ({ lot, kg: weightOf(kg) }));
    const lots = await Promise.all(madeFrom.map((part) => take(ctx, part)));
    if (new Set(lots.map(({ product }) => product)).size !== 1) {
      throw new Error('a merge needs lots of one product');
    }
    const kg = madeFrom.reduce((sum, part) => sum + part.kg, 0);
    await create(ctx, id, { product: lots[0].product, kg, status: 'APPROVED', madeFrom });
  }

  /** Makes `kg` of another product from `usedKg` of a lot. */
  async Process(ctx, id, product, kg, source, usedKg) {
    const part = { lot: source, kg: weightOf(usedKg) };
    await take(ctx, part);
    await create(ctx, id, { product, kg: weightOf(kg), status: 'NEW', madeFrom: [part] });
  }

  /** `ids` is a JSON list of the new lots, each of which gets `kg`. */
  async Split(ctx, source, ids, kg) {
    const part = { lot: source, kg: weightOf(kg) };
    const names = [...new Set(JSON.parse(ids))];
    const { product, status } = await take(ctx, { lot: source, kg: weightOf(part.kg * names.length) });
    await Promise.all(names.map((id) => create(ctx, id, { product, kg: part.kg, status, madeFrom: [part] })));
  }

  async Ship(ctx, id, to) {
    await write(ctx, id, { ...(await readUsable(ctx, id)), status: 'SHIPPED', holder: to });
  }
}

/** The common name in the client's ID, which has the form `x509::SUBJECT::ISSUER`. */
const callerOf = (ctx) => /CN=([^/:]+)/.exec(ctx.clientIdentity.getID())?.[1];

function weightOf(text) {
  const kg = Number(text);
  if (!Number.isSafeInteger(kg) || kg <= 0) {
    throw new Error(`${text} is not a positive whole number of kilograms`);
  }
  return kg;
}

const write = (ctx, id, lot) => ctx.stub.putState(id, Buffer.from(JSON.stringify(lot)));

async function create(ctx, id, lot) {
  if ((await ctx.stub.getState(id)).length > 0) {
    throw new Error(`the lot ${id} already exists`);
  }
  await write(ctx, id, { ...lot, holder: callerOf(ctx) });
}

async function read(ctx, id) {
  const bytes = await ctx.stub.getState(id);
  if (bytes.length === 0) {
    throw new Error(`the lot ${id} does not exist`);
  }
  return JSON.parse(Buffer.from(bytes).toString());
}

async function readUsable(ctx, id) {
  const lot = await read(ctx, id);
  if (lot.holder !== callerOf(ctx)) {
    throw new Error(`the lot ${id} is held by ${lot.holder}`);
  }
  if (lot.status === 'NEW' || lot.status === 'REJECTED') {
    throw new Error(`the lot ${id} is not approved`);
  }
  return lot;
}

/** Takes a part of a lot, and returns the lot as it was before. */
async function take(ctx, { lot: id, kg }) {
  const lot = await readUsable(ctx, id);
  if (kg > lot.kg) {
    throw new Error(`the lot ${id} has only ${lot.kg} kg`);
  }
  await (kg === lot.kg ? ctx.stub.deleteState(id) : write(ctx, id, { ...lot, kg: lot.kg - kg }));
  return lot;
}

module.exports.contracts = [Goods];
