import { expect, it } from 'vitest';
import { transientReaders } from './transientReaders.ts';

const NAMES = ['Direct', 'Indirect', 'Plain'];
const readersIn = (...sources: string[]): string[] => NAMES.filter(transientReaders(sources));

it.each([
  [
    'Go',
    `func (s *Contract) Direct(ctx Context) (*Asset, error) {
      if isOpen(ctx) { data, err := ctx.GetStub().GetTransient() }
    }
    func (s *Contract) Indirect(ctx Context, id string) error { return s.check(ctx) }
    func (s *Contract) Plain(ctx Context) error { if isOpen(ctx) { run(func() { put() }) } }`,
    `func (s *Contract) check(ctx Context) error { _, err := secret(ctx) }
    func secret(ctx Context) ([]byte, error) { return ctx.GetStub().GetTransient() }`,
  ],
  [
    'TypeScript',
    `@Transaction()
    public async Direct(ctx: Context): Promise<void> { if (open) { ctx.stub.getTransient(); } }
    @Transaction(false)
    @Returns('string')
    public async Indirect(ctx: Context): Promise<string> { return secret(ctx); }
    @Transaction()
    public async Plain(ctx: Context): Promise<void> { if (open) { await put(ctx); } }`,
    `const secret = (ctx: Context): string => ctx.stub.getTransient().get('a');`,
  ],
  [
    'Java',
    `@Transaction(intent = Transaction.TYPE.SUBMIT)
    public Asset Direct(final Context ctx) throws Exception { try { run(); } catch (Exception e) { ctx.getStub().getTransient(); } }
    @Transaction()
    public void Indirect(final Context ctx) { Secrets.read(ctx); }
    @Transaction()
    public void Plain(final Context ctx) { try { run(); } catch (Exception e) { fail(); } }`,
    `static byte[] read(Context ctx) { return ctx.getStub().getTransient().get("a"); }`,
  ],
])('finds the functions that read transient data themselves or through helpers in %s', (_language, ...sources) => {
  expect(readersIn(...sources)).toEqual(['Direct', 'Indirect']);
});

it('does not count the callers of a helper that saves transient data as private data', () => {
  const source = `async Direct(stub) { await stub.putPrivateData('c', 'k', stub.getTransient().get('a')); }
    async Plain(stub) { await this.Direct(stub); }`;
  expect(readersIn(source)).toEqual(['Direct']);
});

it('counts every function of a contract whose hook reads transient data', () => {
  expect(readersIn(`async beforeTransaction(ctx) { ctx.key = ctx.stub.getTransient().get('key'); }`)).toEqual(NAMES);
});
