import { describe, expect, it } from 'vitest';
import { reasonOf, reasonOfStack } from './reason.ts';

const ID = 'a'.repeat(64);
const frames = (name: string) =>
  `\ngithub.com/x/y.(*${name}).Do\n\t/core/y.go:12\nruntime.goexit\n\t/src/asm_amd64.s:1650`;

describe('reasons', () => {
  it("removes Go's stack frames and the wrapping text from reasons", () => {
    const stack = `timeout expired while executing transaction${frames('A')}\nerror sending\nfailed to execute transaction ${ID}${frames('B')}`;
    expect(reasonOfStack(stack)).toBe('timeout expired while executing transaction');
    expect(
      reasonOf(
        `error in simulation: failed to execute transaction ${ID}: error sending: timeout expired while executing transaction`,
      ),
    ).toBe('timeout expired while executing transaction');
  });

  it('keeps the context that adds something to the cause', () => {
    const stack = `exit status 1${frames('A')}\nexternal builder 'k8s' failed to build${frames('B')}\ncould not launch chaincode c:1${frames('C')}\nfailed to execute transaction ${ID}${frames('D')}`;
    expect(reasonOfStack(stack)).toBe(
      "could not launch chaincode c:1: external builder 'k8s' failed to build: exit status 1",
    );
  });

  it('keeps the errors in order if the innermost error has no stack', () => {
    const stack = `context deadline exceeded\nerror creating grpc connection to cc:9999\nconnection to c:1 failed\ncould not launch chaincode c:1${frames('A')}\nfailed to execute transaction ${ID}${frames('B')}`;
    expect(reasonOfStack(stack)).toBe(
      'could not launch chaincode c:1: connection to c:1 failed: error creating grpc connection to cc:9999: context deadline exceeded',
    );
  });

  it("removes the gateway's wording around an endorser's error", () => {
    const refused = `chaincode response 500, error in simulation: failed to execute transaction ${ID}: could not launch chaincode c:1: no such network`;
    expect(reasonOf(refused)).toBe('could not launch chaincode c:1: no such network');
    expect(reasonOf('chaincode response 500, no such lot')).toBe('chaincode response 500, no such lot');
  });

  it("leaves a chaincode's own text unchanged", () => {
    const text = 'transaction returned with failure: Error: no such lot\n    at Lots.get (lots.js:7)';
    expect(reasonOfStack(`${text}${frames('A')}`)).toBe(text);
    expect(reasonOf('error in simulation: ')).toBe('error in simulation:');
  });
});
