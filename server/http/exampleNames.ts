/** The subjects of the example responses in the OpenAPI document. A test checks each example against its schema. */
export const TX_ID = 'be8ab01d0afab9121a7de06e94f71f70767c7842172d1c8920f20747bc844ff7';
export const BLOCK_HASH = '0f5f4b2f5a1c9f7a6d0f6f0b7f1f2a3b4c5d6e7f8091a2b3c4d5e6f708192a3b';
export const CLIENT = 'Org1MSP/User1@org1.example.com';
export const PEER = 'Org1MSP/peer0.org1.example.com';
export const OTHER = 'Org2MSP/peer0.org2.example.com';
export const ORDERER = 'OrdererMSP/orderer1.example.com';
