import { cached } from '#journal/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { lastDay } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import { findOffice } from './queries.ts';
import { ownApplications } from './rules.ts';

export interface CheckedLabel {
  /** The office's name and address. */
  readonly office: string;
  readonly url: string;
  readonly slug: string;
  readonly title: Said;
  /** The day of the first decision. An earlier release's office does not give it. */
  readonly since: PartialDate | null;
  readonly until: PartialDate | null;
  readonly readAt: Date;
}

const lastChecked = cached({
  dependsOn: ['network/office'],
  limit: 256,
  load: async (ctx: Pick<Ctx, 'db'>, territoryId: string): Promise<CheckedLabel | null> => {
    const office = await findOffice(ctx, territoryId);
    if (!office?.content.label?.isValid) return null;
    const { slug, title, until = null } = office.content.label;
    const application = ownApplications(office).find((one) => one.slug === slug);
    return {
      office: office.content.name,
      url: office.url,
      slug,
      title,
      since: application?.decidedOn ?? null,
      until: application ? application.until : until,
      readAt: office.readAt,
    };
  },
});

/** The label whose credential was in force at the last reading of the office. It ends on its last day, even if the office is down. */
export async function checkedLabel(
  ctx: Pick<Ctx, 'db' | 'now'>,
  territoryId: string,
): Promise<CheckedLabel | null> {
  const label = await lastChecked(ctx, territoryId);
  return label?.until && lastDay(label.until) < civilDay(ctx.now()) ? null : label;
}

export interface GivenLabel extends CheckedLabel {
  /** At the last reading. */
  readonly isSuspended: boolean;
}

/** The checked label, or else the last that the office gave: one that has ended still has results. */
export async function givenLabel(
  ctx: Pick<Ctx, 'db' | 'now'>,
  territoryId: string,
): Promise<GivenLabel | null> {
  const checked = await checkedLabel(ctx, territoryId);
  if (checked) return { ...checked, isSuspended: false };
  const office = await findOffice(ctx, territoryId);
  const given =
    office && ownApplications(office).findLast((one) => one.renews === null && one.decision === 'awarded');
  if (!office || !given) return null;
  const { slug, title, decidedOn: since, until } = given;
  const { url, readAt, content } = office;
  return {
    office: content.name,
    url,
    slug,
    title,
    since,
    until,
    readAt,
    isSuspended: given.state === 'suspended',
  };
}
