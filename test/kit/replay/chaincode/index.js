'use strict';

// The ledgers in test/vectors/replay/ were written with this code. After a change, run test/interop/replayRecord.ts.
const { KeyEndorsementPolicy, Shim } = require('fabric-shim');

const put = (stub, key, text) => stub.putState(key, Buffer.from(text));
const text = (bytes) => Buffer.from(bytes ?? []).toString();

async function readAsset(stub, id) {
  const bytes = await stub.getState(id);
  if (bytes.length === 0) {
    throw new Error(`asset ${id} does not exist`);
  }
  return JSON.parse(text(bytes));
}

/** Reads at most `limit` results and closes the iterator. */
async function take(iterator, limit = Infinity) {
  const found = [];
  while (found.length < limit) {
    const { value } = await iterator.next();
    if (!value) {
      break;
    }
    found.push(value);
  }
  await iterator.close();
  return found;
}

const sum = (results) => String(results.reduce((total, { value }) => total + Number(text(value)), 0));

const functions = {
  async Create(stub, id, owner) {
    if ((await stub.getState(id)).length > 0) {
      throw new Error(`asset ${id} exists`);
    }
    const asset = JSON.stringify({ ID: id, Owner: owner, Size: 5 });
    await put(stub, id, asset);
    stub.setEvent('Created', Buffer.from(asset));
  },

  async Transfer(stub, id, owner) {
    const asset = await readAsset(stub, id);
    console.log(`transferring ${id} to ${owner}`);
    await put(stub, id, JSON.stringify({ ...asset, Owner: owner }));
    return asset.Owner;
  },

  async Delete(stub, id) {
    await readAsset(stub, id);
    await stub.deleteState(id);
  },

  async Read(stub, key) {
    return text(await stub.getState(key));
  },

  async Put(stub, key, value) {
    await put(stub, key, value);
  },

  async Stamp(stub, key) {
    const { mspid, idBytes } = stub.getCreator();
    const [Time, TxId, Channel] = [stub.getDateTimestamp().toISOString(), stub.getTxID(), stub.getChannelID()];
    const creator = { Creator: mspid, CertificateBytes: idBytes.length, Binding: stub.getBinding() };
    await put(stub, key, JSON.stringify({ ...creator, Time, TxId, Channel }));
  },

  async Fill(stub, prefix, count) {
    for (let n = 0; n < Number(count); n++) {
      await put(stub, `${prefix}${String(n).padStart(3, '0')}`, String(n));
    }
  },

  async Sum(stub, start, end) {
    const total = sum(await take(await stub.getStateByRange(start, end)));
    await put(stub, 'sum', total);
    return total;
  },

  async SumFirst(stub, start, end, count) {
    await put(stub, 'sum', sum(await take(await stub.getStateByRange(start, end), Number(count))));
  },

  /** Fabric refuses writes after a paginated query. */
  async Page(stub, start, end, size, bookmark) {
    const { iterator, metadata } = await stub.getStateByRangeWithPagination(start, end, Number(size), bookmark);
    return JSON.stringify({ keys: (await take(iterator)).map(({ key }) => key), ...metadata });
  },

  async Tag(stub, tag, id) {
    await put(stub, stub.createCompositeKey('tag', [tag, id]), '1');
  },

  async ListTagged(stub, tag) {
    const found = await take(await stub.getStateByPartialCompositeKey('tag', [tag]));
    await put(stub, 'tagged', found.map(({ key }) => stub.splitCompositeKey(key).attributes[1]).join());
  },

  /** Writes only metadata. */
  async SetPolicy(stub, key, ...mspIds) {
    const policy = new KeyEndorsementPolicy();
    policy.addOrgs('MEMBER', ...mspIds);
    await stub.setStateValidationParameter(key, policy.getPolicy());
  },

  async GetPolicy(stub, key) {
    const policy = await stub.getStateValidationParameter(key);
    return policy?.length > 0 ? new KeyEndorsementPolicy(policy).listOrgs().join() : 'none';
  },

  async CreateWithPolicy(stub, id, owner, mspId) {
    await functions.Create(stub, id, owner);
    await functions.SetPolicy(stub, id, mspId);
  },

  async History(stub, key) {
    const changes = await take(await stub.getHistoryForKey(key));
    return JSON.stringify(
      changes.map(({ txId, timestamp, isDelete, value }) => [txId, String(timestamp.seconds), isDelete, text(value)]),
    );
  },

  async Call(stub, chaincode, ...args) {
    const { status, payload } = await stub.invokeChaincode(chaincode, args, '');
    await put(stub, 'called', `${status} ${text(payload)}`);
  },

  async PutPrivate(stub, key, value) {
    await stub.putPrivateData('secrets', key, Buffer.from(value));
  },

  async PublishPrivate(stub, key) {
    await put(stub, key, text(await stub.getPrivateData('secrets', key)));
  },

  async PublishHash(stub, key) {
    await put(stub, key, Buffer.from(await stub.getPrivateDataHash('secrets', key)).toString('hex'));
  },

  async NeedTransient(stub, key) {
    const value = stub.getTransient().get('value');
    if (value === undefined) {
      throw new Error('the value is missing');
    }
    await put(stub, key, text(value));
  },

  async DefaultTransient(stub, key) {
    await put(stub, key, text(stub.getTransient().get('value') ?? 'default'));
  },

  async Endorser(stub, key) {
    await put(stub, key, stub.getMspID());
  },

  async Random(stub, key) {
    await put(stub, key, JSON.stringify({ ID: key, Luck: Math.random() }));
  },

  async Query(stub, query) {
    await put(stub, 'found', (await take(await stub.getQueryResult(query))).map(({ key }) => key).join());
  },
};

const chaincode = {
  async Init(stub) {
    await put(stub, 'initialized', stub.getArgs().join());
    return Shim.success();
  },

  async Invoke(stub) {
    const { fcn, params } = stub.getFunctionAndParameters();
    try {
      return Shim.success(Buffer.from((await functions[fcn](stub, ...params)) ?? ''));
    } catch (error) {
      return Shim.error(error.message);
    }
  },
};

const { CHAINCODE_SERVER_ADDRESS: address, CORE_CHAINCODE_ID_NAME: ccid } = process.env;
if (address === undefined) {
  Shim.start(chaincode);
} else {
  void Shim.server(chaincode, { ccid, address }).start();
}
