import { Option } from 'commander';

/** An option that accepts a comma-separated list of these values. The help omits them, because the description lists them. */
export class OptionWithValues extends Option {
  readonly values: readonly string[];

  constructor(flags: string, description: string, values: readonly string[]) {
    super(flags, description);
    this.values = values;
  }
}
