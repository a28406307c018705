'use strict';

const { Contract } = require('fabric-contract-api');
const { KeyEndorsementPolicy } = require('fabric-shim');

const COLLECTION = '_implicit_org_Org1MSP';

function policyOf(organizations) {
  const policy = new KeyEndorsementPolicy();
  policy.addOrgs('MEMBER', ...['Org1MSP', 'Org2MSP'].slice(0, 1 + (organizations % 2)));
  return policy.getPolicy();
}

const STEPS = {
  get: (stub, key) => stub.getState(key),
  put: (stub, key, bytes) => stub.putState(key, Buffer.alloc(bytes, 'v')),
  remove: (stub, key) => stub.deleteState(key),
  guard: (stub, key, organizations) => stub.setStateValidationParameter(key, policyOf(organizations)),
  getHash: (stub, key) => stub.getPrivateDataHash(COLLECTION, key),
  getPrivate: (stub, key) => stub.getPrivateData(COLLECTION, key),
  putPrivate: (stub, key, bytes) => stub.putPrivateData(COLLECTION, key, Buffer.alloc(1 + bytes, 'v')),
  purge: (stub, key) => stub.purgePrivateData(COLLECTION, key),
  guardPrivate: (stub, key, organizations) =>
    stub.setPrivateDataValidationParameter(COLLECTION, key, policyOf(organizations)),
  scan: async (stub, start) => {
    for await (const _ of stub.getStateByRange(start, '')) {
    }
  },
};

/** Reads and writes what its caller says. */
class Scripted extends Contract {
  /** @param script JSON: a list of steps, each with its name, a key and a number */
  async run(ctx, script) {
    for (const [name, key, number] of JSON.parse(script)) {
      await STEPS[name](ctx.stub, key, number);
    }
  }
}

module.exports.contracts = [Scripted];
