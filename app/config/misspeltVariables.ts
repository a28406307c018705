import { nearest } from '#base/nearest.ts';
import { environmentName, OPTIONS, type OptionKey } from './options.ts';

const PREFIX = 'FTL_';

/** Warns about variables whose names resemble an option's. Others may be intentional: Kubernetes sets `FTL_SERVICE_HOST`. */
export function misspeltVariables(environment: Readonly<Record<string, string | undefined>>): string[] {
  const known = (Object.keys(OPTIONS) as OptionKey[]).map(environmentName).concat('FTL_CONFIG');
  const endings = known.map((name) => name.slice(PREFIX.length));
  return Object.keys(environment)
    .filter((name) => name.toUpperCase().startsWith(PREFIX) && !known.includes(name))
    .flatMap((name) => {
      const meant = nearest(name.slice(PREFIX.length), endings);
      // Windows ignores the case of variable names, so no warning is needed if the correct name has the same value.
      return meant === undefined || environment[PREFIX + meant] === environment[name]
        ? []
        : [`the variable ${name} has no effect. Did you mean ${PREFIX}${meant}?`];
    });
}
