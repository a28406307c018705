import type { z } from 'zod';

// The types that tie an operation to its input and its answer. The page imports them too, so this file has no code.

/** An operation as its callers see it. `types` exists only for the type checker. */
export interface Signature<Id extends string = string, Input = unknown, Answer = unknown, Query = unknown> {
  readonly id: Id;
  readonly types?: { readonly input: Input; readonly answer: Answer; readonly query: Query };
}

/** The parameters of the path and of the query in one object, and `body` if the operation has one. */
export type InputOf<O extends Signature> = NonNullable<O['types']>['input'];

/** `never` for an operation that does not return JSON. */
export type AnswerOf<O extends Signature> = NonNullable<O['types']>['answer'];

/** The query as the handler gets it, after validation. */
export type QueryOf<O extends Signature> = NonNullable<O['types']>['query'];

/** A value is sent as text, so a number may be a text, and `true` stands for `'true'`. Only a coerced number has an unknown input. */
type OneValue<Input> = unknown extends Input
  ? number | string
  : Input extends 'true' | 'false'
    ? Input | boolean
    : Input;

/** A list may also be given as its only value. */
type Value<Input> = unknown extends Input
  ? OneValue<Input>
  : Input extends readonly (infer Item)[]
    ? OneValue<Item> | readonly OneValue<Item>[]
    : OneValue<Input>;

/** An optional parameter that is null or undefined is not sent. */
type Parameters<Input> = string extends keyof Input
  ? unknown
  : {
      readonly [Name in keyof Input]:
        | Value<Input[Name]>
        | (object extends Pick<Input, Name> ? null | undefined : never);
    };

export type InputFor<
  Params extends z.ZodType,
  Query extends z.ZodType,
  Body extends z.ZodType = z.ZodUndefined,
> = object &
  Parameters<z.input<Params>> &
  Parameters<z.input<Query>> &
  (Body extends z.ZodUndefined ? unknown : { readonly body: z.input<Body> });

type NamesOf<T> = T extends unknown ? keyof T : never;
type BodyOf<T> = T extends { readonly body: infer Body } ? Body : never;
type WithoutOthers<Given, Wanted> = { readonly [Name in Exclude<NamesOf<Given>, NamesOf<Wanted>>]: never };

/**
 * Refuses names that the operation does not have. TypeScript does that by itself only for a literal, so a renamed optional parameter would
 * go unnoticed in a variable or a spread.
 */
export type Exact<Given, Wanted> = Given &
  NoInfer<
    WithoutOthers<Given, Wanted> &
      ([BodyOf<Given>] extends [never] ? unknown : { readonly body: WithoutOthers<BodyOf<Given>, BodyOf<Wanted>> })
  >;
