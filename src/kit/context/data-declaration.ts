import type { Ctx } from './ctx.ts';
import type { Declaration, Step } from './declaration-shape.ts';
import type { IssuedShape } from './issued-shape.ts';

/** What a feature says about its tables: see docs/reference/extending.md#data-declarations. */
export type DataDeclaration = Declaration<Ctx>;
export type RetentionStep = Step<Ctx>;
export type IssuedKind = IssuedShape<Ctx>;
