import { OrdererError } from '#fabric/ordering/ordererError.ts';

/** The ways in which a topic does not continue the ledger. Their texts do not change between attempts, because each change is logged. */

const ADOPT = 'add its ID to Kafka.AdoptTopicIDs of every consenter, and restart them';
const REPLACE = `delete the topic, create it again, ${ADOPT}. Transactions that are in no block must then be submitted again`;

const failure = (message: string): OrdererError => new OrdererError('corrupt', message);

export const topicMissing = (topic: string): OrdererError =>
  failure(
    `Kafka topic ${topic} no longer exists. Check that the channel's brokers are those of the right cluster. If the topic is lost, create it again, ${ADOPT}`,
  );

export const topicReplaced = (topic: string, known: string, found: string): OrdererError =>
  failure(
    `Kafka topic ${topic} was created again: its ID is ${found}, but the channel was ordered on ${known}. If that one is lost for good, continue on the new one: ${ADOPT}. Transactions that are in no block must then be submitted again`,
  );

export const topicOfOtherChain = (topic: string): OrdererError =>
  failure(
    `Kafka topic ${topic} belongs to a channel with another genesis block. Give this channel another name or another cluster. If the other channel is gone, delete the topic and restart this orderer`,
  );

export const blocksMissing = (topic: string, block: number): OrdererError =>
  failure(
    `Kafka topic ${topic} continues the chain after block ${block}, which no orderer that answers has given to this one. Start an orderer that has it. If this orderer does not know that one's address, remove the channel from it and join it with the latest configuration block`,
  );

export const offsetsExpired = (topic: string, offset: number): OrdererError =>
  failure(
    `offset ${offset} of Kafka topic ${topic} has expired, and no orderer that answers has the blocks after it. This orderer resumes when one does. If it was joined with an old block, remove the channel from it and join it with the latest configuration block. If no orderer has the blocks, ${REPLACE}`,
  );

export const recordsLost = (topic: string, offset: number, block: number): OrdererError =>
  failure(
    `Kafka topic ${topic} has lost acknowledged records: offset ${offset} is not the record that block ${block} was cut at. Stop the channel's orderers and compare their last blocks. If they are of one chain, ${REPLACE}`,
  );

export const ledgerDiverged = (topic: string, offset: number, detail: string): OrdererError =>
  failure(
    `Kafka topic ${topic} does not match the ledger at offset ${offset}: ${detail}. Stop the channel's orderers and compare their last blocks. If they are of one chain, ${REPLACE}`,
  );

export const messageOfLaterRelease = (topic: string, offset: number): OrdererError =>
  failure(`offset ${offset} of Kafka topic ${topic} holds a message of a later release. Upgrade this orderer`);
