// A team's members, subscribers and mailings, for the home page.

import { counted, isSingular } from '#kit/base/grammar.ts';
import type { Said } from '#kit/base/i18n.ts';
import { hasArea } from '#kit/context/areas.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Happening, KeyFigure } from '#kit/http/workspace.ts';
import { sections } from '#kit/http/workspace-sections.ts';
import { mailingsPath } from '#kit/lists/list.ts';
import { lastSentMailing } from '#people/public.ts';
import { personsPath } from '#register/community/contacts/paths.rules.ts';
import { membershipsById } from '#register/community/memberships/queries.ts';
import { type Membership, membersPath } from '#register/community/memberships/rules.ts';
import { type MemberNews, readMembers, readSubscribers, recentDays } from './community.queries.ts';

export const communityWords = {
  subscribers: { fr: 'Abonnés', en: 'Subscribers' },
  joined: { fr: 'a adhéré', en: 'became a member' },
  paid: { fr: 'a payé sa cotisation', en: 'paid their dues' },
  inYear: (year: number): Said => ({ fr: `en ${year}`, en: `in ${year}` }),
  subscribed: (count: number): Said => ({
    fr: `${counted(count, 'fr', 'personne')} ${isSingular(count, 'fr') ? 's’est abonnée' : 'se sont abonnées'} en ${recentDays} jours`,
    en: `${counted(count, 'en', 'person', 'people')} subscribed in ${recentDays} days`,
  }),
  newcomers: (count: number): Said => ({
    fr: `${counted(count, 'fr', 'nouveau', 'nouveaux')} en ${recentDays} jours`,
    en: `${counted(count, 'en', 'new', 'new')} in ${recentDays} days`,
  }),
  sent: (count: number): Said => ({
    fr: `· envoi à ${counted(count, 'fr', 'personne')}`,
    en: `· sent to ${counted(count, 'en', 'person', 'people')}`,
  }),
} as const;

const asTyped = (text: string): Said => ({ fr: text, en: text });

async function membersOf(ctx: Ctx): Promise<Awaited<ReturnType<typeof readMembers>> | null> {
  return hasArea(ctx, 'members') ? readMembers(ctx, Number(civilDay(ctx.now()).slice(0, 4))) : null;
}

/** A team that records no member or no subscriber here has no such figure. */
export async function communityFigures(ctx: Ctx): Promise<KeyFigure[]> {
  const w = communityWords;
  const members = await membersOf(ctx);
  const { count, recent } = await readSubscribers(ctx, civilDay(ctx.now()));
  const figures: KeyFigure[] = [];
  if (members?.count)
    figures.push({
      path: membersPath,
      label: sections.memberships.label,
      value: members.count,
      note: w.inYear(members.year),
    });
  if (count !== null)
    figures.push({
      path: personsPath,
      label: w.subscribers,
      value: count,
      note: recent > 0 ? w.newcomers(recent) : undefined,
    });
  return figures;
}

function memberHappening({ kind, membership, day }: MemberNews, rows: readonly Membership[]): Happening[] {
  const row = rows.find(({ id }) => id === membership.id);
  const name = row?.organisation ?? row?.name ?? null;
  const path = `${membersPath}/${membership.id}`;
  const icon = kind === 'paid' ? 'euro' : 'handshake';
  return name === null ? [] : [{ path, name: asTyped(name), label: communityWords[kind], day, icon }];
}

export async function communityHappenings(ctx: Ctx): Promise<Happening[]> {
  const news = (await membersOf(ctx))?.news ?? [];
  const ids = news.map((one) => one.membership.id);
  const rows = ids.length > 0 ? await membershipsById(ctx, ids) : [];
  const happenings = news.flatMap((one) => memberHappening(one, rows));
  const { recent, lastDay } = await readSubscribers(ctx, civilDay(ctx.now()));
  if (lastDay !== null)
    happenings.push({
      path: personsPath,
      label: communityWords.subscribed(recent),
      day: lastDay,
      icon: 'people',
    });
  const mailing = await lastSentMailing(ctx);
  if (mailing)
    happenings.push({
      path: mailingsPath,
      name: asTyped(mailing.subject),
      label: communityWords.sent(mailing.count),
      day: civilDay(mailing.writtenAt),
      icon: 'mail',
    });
  return happenings;
}
