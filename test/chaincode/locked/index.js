'use strict';

const { Contract } = require('fabric-contract-api');

/** A contract that returns an object. Its lock file pins an older version of a dependency. */
class Locked extends Contract {
  async versions() {
    return { ms: require('ms/package.json').version, node: process.version };
  }
}

module.exports.contracts = [Locked];
