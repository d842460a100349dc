import type { Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Purchase } from '#register/actors/needs/purchase.rules.ts';

/** By slug, the title of each company's latest cohort; without `slugs`, for the whole territory. `champions` has them, and `app/` passes this in. */
export type FindCohorts = (ctx: Ctx, slugs: readonly string[] | null) => Promise<ReadonlyMap<string, Said>>;

/** What the cards of a page say of their companies' standing, by slug. */
export interface CardMarks {
  readonly purchases: ReadonlyMap<string, Purchase>;
  readonly cohorts?: ReadonlyMap<string, Said> | undefined;
}
