import { sql } from 'kysely';
import { cached } from '#journal/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { type LabelStart, labelStarts } from '#label/public.ts';
import { ownSites } from '#people/public.ts';
import { type ChangeLine, changeLines } from '#register/public.ts';
import { declaredDirectory, liveDirectory, siteDirectory } from '../members/directory.queries.ts';
import { membersOn } from '../members/label-on-day.queries.ts';
import { earlierLabels, labelsOfTerritory } from '../members/label-on-day.rules.ts';
import { cachedMembers } from '../members/queries.ts';
import { keptDirectory, resultSubjects, subjectDirectory, yearReading } from '../members/years.queries.ts';
import { isSameTerritory } from '../members/years.rules.ts';
import type { ReadDirectory } from '../model/directory.rules.ts';
import { yearOf } from '../model/member.rules.ts';
import { declaredIn } from '../model/series.rules.ts';
import type { OwnSite } from '../summary/queries.ts';
import type { Baseline } from './baseline.rules.ts';
import {
  compared,
  type Followed,
  measurementOf,
  progressOf,
  resultDay,
  sinceFirstLabel,
  type TerritoryProgress,
} from './progress.rules.ts';

type Reader = Pick<Ctx, 'db'>;

/** A label's directory, or an applicant's. With `site`, one that is kept here is read as it is now. */
export async function labelDirectory(
  ctx: Ctx,
  { slug, organisationId }: Pick<LabelStart, 'slug' | 'organisationId'>,
  site?: OwnSite,
  day: string = civilDay(ctx.now()),
): Promise<ReadDirectory | null> {
  const members = [...(await membersOn(ctx, day)).members, ...(await cachedMembers(ctx))];
  const own = labelsOfTerritory(await labelStarts(ctx), slug);
  const linked =
    members.find((one) => one.labelSlug === slug) ??
    members.find((one) => one.territoryId === organisationId) ??
    members.find((one) => own.some((label) => label.slug === one.labelSlug));
  const member = members.find((one) => one.id === linked?.id);
  if (member && declaredIn(member, yearOf(day))) return declaredDirectory(member);
  const isHere = member ? member.kind === 'hosted' : !(await ownSites(ctx)).has(organisationId);
  if (!site || !isHere) return siteDirectory(ctx, member);
  const live = await liveDirectory(ctx, site, member?.territoryId ?? organisationId);
  return live && { ...live, formerly: declaredDirectory(member) ?? undefined };
}

export async function withBaseline(
  { db }: Reader,
  label: Followed['label'],
  directory: ReadDirectory | null,
  earlier: readonly Pick<LabelStart, 'slug' | 'since'>[] = [],
): Promise<Followed> {
  if (!directory) return { label, directory, frozen: null };
  const { rows } = await sql<{ slug: string; content: Baseline }>`
    select label_slug as slug, content from network.baseline
    where label_slug = any(${[label, ...earlier].map((one) => one.slug)}::text[]) and directory_id = ${directory.id}`.execute(
    db,
  );
  const frozenOf = (slug: string): Baseline | null => rows.find((row) => row.slug === slug)?.content ?? null;
  return {
    label,
    directory,
    frozen: frozenOf(label.slug),
    earlier: earlier.map(({ slug, since }) => ({ since, frozen: frozenOf(slug) })),
  };
}

/** Each frozen baseline, as `<label's slug> <directory's id>`. */
export async function frozenKeys({ db }: Reader): Promise<Set<string>> {
  const { rows } = await sql<{
    key: string;
  }>`select label_slug || ' ' || directory_id as key from network.baseline`.execute(db);
  return new Set(rows.map((row) => row.key));
}

export const followedLabel: (ctx: Ctx, slug: string, site?: OwnSite) => Promise<Followed | null> = cached({
  limit: 2,
  key: (ctx, slug, site) => `${slug} ${civilDay(ctx.now())} ${site?.example}`,
  load: async (ctx, slug, site) => {
    const label = (await labelStarts(ctx)).find((one) => one.slug === slug);
    return label
      ? withBaseline(
          ctx,
          label,
          await labelDirectory(ctx, label, site),
          earlierLabels(await labelStarts(ctx), slug),
        )
      : null;
  },
});

/** The companies behind a split. One that left the directory has neither a name nor a SIREN. */
export function linesOf(followed: Followed | null, code: string, day: string): ChangeLine[] {
  const comparison = followed && compared(followed, code, day);
  if (!comparison?.start || followed?.directory?.isRemoved) return [];
  return changeLines(comparison.companies).map((one) => (one.name === null ? { ...one, siren: null } : one));
}

/** As the results of that day follow it. */
export async function followedOn(
  ctx: Ctx,
  slug: string,
  day: string,
  site?: OwnSite,
): Promise<Followed | null> {
  const followed = await followedLabel(ctx, slug, site);
  if (!followed) return null;
  const reading = await yearReading(ctx, yearOf(day));
  const start = (await labelStarts(ctx)).find((one) => one.slug === slug);
  const kept = (await resultSubjects(ctx, day, reading)).filter(
    (one) =>
      one.kept && isSameTerritory(one, { label: followed.label, territoryId: start?.territoryId ?? null }),
  );
  const own = kept.find((one) => one.label.slug === slug);
  const subject = own ?? kept[0];
  if (!subject) {
    if (reading === 'final') return sinceFirstLabel({ ...followed, directory: null }, day);
    // Which source counts depends on the day.
    const hasSheets = followed.directory?.declared || followed.directory?.formerly;
    if (!start || !hasSheets) return sinceFirstLabel(followed, day);
    const ofDay = await labelDirectory(ctx, start, site, day);
    return sinceFirstLabel(
      await withBaseline(ctx, start, ofDay, earlierLabels(await labelStarts(ctx), slug)),
      day,
    );
  }
  const isAtHand = subject.member && followed.directory?.id === subject.kept?.directoryId;
  const directory = await (isAtHand
    ? keptDirectory(ctx, subject.kept, followed.directory, reading)
    : subjectDirectory(ctx, subject, yearOf(day), reading));
  const earlier = own?.earlier ?? earlierLabels(await labelStarts(ctx), slug);
  return sinceFirstLabel(await withBaseline(ctx, (own ?? followed).label, directory, earlier), day);
}

export async function labelProgress(
  ctx: Ctx,
  slug: string,
  year: number,
  site?: OwnSite,
): Promise<TerritoryProgress | null> {
  const day = resultDay(year, civilDay(ctx.now()));
  const followed = await followedOn(ctx, slug, day, site);
  return followed && progressOf(followed, day);
}

export async function labelChangeLines(
  ctx: Ctx,
  slug: string,
  year: number,
  code: string,
  site?: OwnSite,
): Promise<ChangeLine[]> {
  const day = resultDay(year, civilDay(ctx.now()));
  return linesOf(await followedOn(ctx, slug, day, site), code, day);
}

/** Without fictitious organisations, like the label's results. */
export const countForLabel: NonNullable<DataDeclaration['countForLabel']> = async (
  ctx,
  label,
  { code, places, day },
) => {
  const site = { publicUrl: '', example: false };
  const followed =
    (await followedOn(ctx, label.slug, day, site)) ??
    (await withBaseline(ctx, { ...label, since: null, targets: [] }, await labelDirectory(ctx, label, site)));
  return followed.directory && (measurementOf(followed, code, day, places).present?.value ?? null);
};
