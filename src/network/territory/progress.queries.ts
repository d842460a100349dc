// A territory's progress on its own pages, whether its label was given on this site or on its office's.

import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { labelStarts } from '#label/public.ts';
import type { ChangeLine } from '#register/public.ts';
import { liveDirectory } from '../members/directory.queries.ts';
import {
  type Followed,
  progressOf,
  resultDay,
  sinceFirstLabel,
  type TerritoryProgress,
} from '../progress/progress.rules.ts';
import { followedOn, linesOf, withBaseline } from '../progress/queries.ts';
import type { OwnSite } from '../summary/queries.ts';
import { givenLabel } from './label.queries.ts';
import { findOffice } from './queries.ts';

/** Whether `ownProgress` has an answer, without counting the directory. */
export async function hasOwnProgress(ctx: Ctx, id: string): Promise<boolean> {
  if (await givenLabel(ctx, id)) return true;
  return (await labelStarts(ctx)).some((one) => one.organisationId === id);
}

async function followedHere(ctx: Ctx, site: OwnSite, day: string): Promise<Followed | null> {
  const id = ctx.territory?.id;
  if (id === undefined) return null;
  const office = await findOffice(ctx, id);
  const given = await givenLabel(ctx, id);
  if (given) {
    const { slug, since } = given;
    const targets = (office?.content.parts?.targets ?? []).filter((one) => one.label === slug);
    const earlier = (office?.content.parts?.earlierLabels ?? []).filter((one) => one.label === slug);
    return sinceFirstLabel(
      await withBaseline(ctx, { slug, since, targets }, await liveDirectory(ctx, site, id), earlier),
      day,
    );
  }
  const own = (await labelStarts(ctx)).filter((one) => one.organisationId === id);
  const label = own.findLast((one) => (one.since ?? '') <= day) ?? own[0];
  return label ? followedOn(ctx, label.slug, day, site) : null;
}

/** Null without a label. */
export async function ownProgress(ctx: Ctx, site: OwnSite, year: number): Promise<TerritoryProgress | null> {
  const day = resultDay(year, civilDay(ctx.now()));
  const followed = await followedHere(ctx, site, day);
  return followed && progressOf(followed, day);
}

export async function ownChangeLines(
  ctx: Ctx,
  site: OwnSite,
  year: number,
  code: string,
): Promise<ChangeLine[]> {
  const day = resultDay(year, civilDay(ctx.now()));
  return linesOf(await followedHere(ctx, site, day), code, day);
}
