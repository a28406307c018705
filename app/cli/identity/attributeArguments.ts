import { InvalidArgumentError } from 'commander';
import type { Attributes } from '#fabric/crypto/certificateAttributes.ts';

/** Collects a repeated option of the form `name=value`. */
export function collectAttribute(text: string, earlier: Attributes = {}): Attributes {
  const at = text.indexOf('=');
  if (at < 1) {
    throw new InvalidArgumentError('Must have the form name=value, such as role=auditor.');
  }
  const [name, value] = [text.slice(0, at), text.slice(at + 1)];
  if (Object.hasOwn(earlier, name)) {
    throw new InvalidArgumentError(`${name} is given twice. An attribute has one value.`);
  }
  if (value.endsWith(':ecert')) {
    throw new InvalidArgumentError('Leave out :ecert, because --attribute always goes into the certificate.');
  }
  return { ...earlier, [name]: value };
}

/** Collects a repeated option whose values can also be separated by commas. */
export function collectNames(text: string, earlier: readonly string[] = []): readonly string[] {
  const names = text.split(',').map((name) => name.trim());
  if (names.includes('')) {
    throw new InvalidArgumentError('Must be a name, or a comma-separated list of names.');
  }
  return [...earlier, ...names];
}
