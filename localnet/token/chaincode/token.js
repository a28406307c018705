'use strict';

const { Contract } = require('fabric-contract-api');

/** The payer of a mint and the payee of a burn, as in ERC-20. */
const NOBODY = '0x0';

/** A token for the demonstration. An account is a client's ID. Every client may mint, so do not use it for anything of value. */
class Token extends Contract {
  constructor() {
    super('Token');
  }

  ClientAccountID(ctx) {
    return ctx.clientIdentity.getID();
  }

  BalanceOf(ctx, account) {
    return balanceOf(ctx, account);
  }

  Mint(ctx, amount) {
    return move(ctx, NOBODY, ctx.clientIdentity.getID(), amount);
  }

  Burn(ctx, amount) {
    return move(ctx, ctx.clientIdentity.getID(), NOBODY, amount);
  }

  Transfer(ctx, to, amount) {
    return move(ctx, ctx.clientIdentity.getID(), to, amount);
  }
}

const keyOf = (ctx, account) => ctx.stub.createCompositeKey('balance', [account]);

async function balanceOf(ctx, account) {
  return Number(Buffer.from(await ctx.stub.getState(keyOf(ctx, account))).toString());
}

async function move(ctx, from, to, amount) {
  const value = Number(amount);
  if (!Number.isSafeInteger(value) || value <= 0) {
    throw new Error(`${amount} is not a positive whole number`);
  }
  // A transaction does not read its own writes, so a payment to oneself would create money.
  if (from === to) {
    throw new Error('the payer and the payee are the same account');
  }
  await changeBalance(ctx, from, -value);
  await changeBalance(ctx, to, value);
  ctx.stub.setEvent('Transfer', Buffer.from(JSON.stringify({ from, to, value })));
}

async function changeBalance(ctx, account, change) {
  if (account === NOBODY) {
    return;
  }
  const balance = (await balanceOf(ctx, account)) + change;
  if (balance < 0 || !Number.isSafeInteger(balance)) {
    throw new Error(balance < 0 ? 'the payer has insufficient funds' : 'the balance would be too large');
  }
  await ctx.stub.putState(keyOf(ctx, account), Buffer.from(String(balance)));
}

module.exports.contracts = [Token];
