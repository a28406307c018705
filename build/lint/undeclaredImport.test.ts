import { expect, test } from 'vitest';
import { undeclaredImport } from './undeclaredImport.ts';

test.for([
  ['node/peer/peer.ts', 'long/umd/index.js', 'long to "dependencies"'],
  ['app/cli/main.ts', '@hyperledger/fabric-gateway', '@hyperledger/fabric-gateway to "dependencies"'],
  ['node/peer/peer.test.ts', '@grpc/proto-loader/build', '@grpc/proto-loader to "devDependencies"'],
  ['web/src/app.tsx', 'scheduler', 'scheduler to "devDependencies"'],
] as const)('lint forbids %s to import the undeclared package %s', ([file, specifier, problem]) => {
  expect(undeclaredImport(file, specifier)).toContain(problem);
});

test.for([
  ['node/peer/peer.ts', 'google-protobuf/google/protobuf/timestamp_pb.js'],
  ['node/peer/peer.ts', 'node:fs'],
  ['node/peer/peer.ts', '#base/bytes.ts'],
  ['node/peer/peer.test.ts', 'vitest'],
  ['web/src/app.tsx', 'react'],
] as const)('lint needs no further declaration when %s imports %s', ([file, specifier]) => {
  expect(undeclaredImport(file, specifier)).toBeNull();
});
