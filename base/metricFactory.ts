import { Counter, Gauge, type Registry } from 'prom-client';

/** Registers metrics whose names start with the prefix. A gauge's `value` is called at each scrape. */
export function metricFactory(registry: Registry, prefix = '') {
  const named = (name: string, help: string) => ({ name: prefix + name, help, registers: [registry] });
  return {
    counter: <L extends string = string>(name: string, help: string, labelNames: readonly L[] = []) =>
      new Counter<L>({ ...named(name, help), labelNames }),
    gauge: (name: string, help: string, value?: () => number) =>
      new Gauge({
        ...named(name, help),
        collect() {
          if (value !== undefined) {
            this.set(value());
          }
        },
      }),
  };
}
