type Filter = (document: object) => boolean;

const TOKEN = /"[^"]*"|>=|[():*]|[^\s():*"]+/g;

const step = (inner: unknown, name: string): unknown => (inner as Record<string, unknown> | undefined)?.[name];

/** The value of a field. A document may write the name with dots, or nest it. */
function valueAt(document: object, field: string): unknown {
  return step(document, field) ?? field.split('.').reduce(step, document);
}

/** Compiles the part of Kibana's query language that the saved searches use. @throws Error for any other syntax */
export function kqlFilter(query: string): Filter {
  const tokens: string[] = query.match(TOKEN) ?? [];
  const takes = (token: string): boolean => tokens[0] === token && tokens.shift() !== undefined;
  const expectToken = (token: string): void => {
    if (!takes(token)) {
      throw new Error(`expected ${token} before "${tokens.join(' ')}"`);
    }
  };
  const separated = (word: string, read: () => Filter): Filter[] => {
    const filters = [read()];
    while (takes(word)) {
      filters.push(read());
    }
    return filters;
  };

  /** `field` is set inside the parentheses after a field's name, where only values follow. */
  function anyOf(field?: string): Filter {
    const filters = separated('or', () => allOf(field));
    return (document) => filters.some((filter) => filter(document));
  }

  function allOf(field?: string): Filter {
    const filters = separated('and', () => term(field));
    return (document) => filters.every((filter) => filter(document));
  }

  function term(field?: string): Filter {
    if (takes('not')) {
      const filter = term(field);
      return (document) => !filter(document);
    }
    if (takes('(')) {
      const filter = anyOf(field);
      expectToken(')');
      return filter;
    }
    const token = tokens.shift() ?? '';
    if (field !== undefined) {
      const wanted: unknown = token === '*' ? undefined : JSON.parse(token);
      return (document) => (token === '*' ? valueAt(document, field) != null : valueAt(document, field) === wanted);
    }
    if (takes('>=')) {
      const lowest = Number(tokens.shift());
      return (document) => Number(valueAt(document, token)) >= lowest;
    }
    expectToken(':');
    return term(token);
  }

  const filter = anyOf();
  if (tokens.length > 0) {
    throw new Error(`unexpected "${tokens.join(' ')}"`);
  }
  return filter;
}
