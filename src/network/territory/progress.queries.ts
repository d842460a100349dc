// A territory's progress on its own pages, whether its label was given on this site or on its office's.

import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { labelStarts } from '#label/public.ts';
import type { ChangeLine } from '#register/public.ts';
import { liveDirectory } from '../members/directory.queries.ts';
import { keptDirectory, yearReading, yearRows } from '../members/years.queries.ts';
import type { ReadDirectory } from '../model/directory.rules.ts';
import { yearOf } from '../model/member.rules.ts';
import type { YearReading } from '../model/year.rules.ts';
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

/** The directory of a territory that follows an office, as that year keeps it. */
export async function ownDirectoryIn(
  ctx: Ctx,
  site: OwnSite,
  id: string,
  year: number,
  reading: YearReading,
): Promise<ReadDirectory | null> {
  const kept = (await yearRows(ctx, id)).findLast((one) => one.year === year);
  const today = await liveDirectory(ctx, site, id, { evenIfEmpty: kept !== undefined });
  return today && keptDirectory(ctx, kept, today, reading);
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
    const directory = await ownDirectoryIn(
      ctx,
      site,
      id,
      yearOf(day),
      await yearReading(ctx, yearOf(day), id),
    );
    return sinceFirstLabel(await withBaseline(ctx, { slug, since, targets }, directory, earlier), day);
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
