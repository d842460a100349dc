// The block that counts a territory's people. It names nobody.
import { countParticipants, eventsHeld, firstDayOf } from '#events/public.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { hasArea } from '#kit/context/areas.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { addMonths } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { countSubscribers, membershipYear } from '#register/public.ts';
import type { AnswerBlock } from '../../../model/rich-answer.rules.ts';

export const communityId = 'community';

export const communityWords = {
  title: { fr: 'La communauté en chiffres', en: 'The community in figures' },
  perimeter: { fr: 'Toute la communauté du territoire', en: 'The territory’s whole community' },
  source: { fr: 'Listes tenues par l’équipe', en: 'The team’s lists' },
  inYear: { fr: (year: number) => `en ${year}`, en: (year: number) => `in ${year}` },
  lastMonths: { fr: 'sur douze mois', en: 'in twelve months' },
} as const;

/** Each count's label and definition. */
const counts = {
  members: {
    fr: ['Adhérents', 'Adhérents : organisations et personnes, à jour de cotisation ou non.'],
    en: ['Members', 'Members: organisations and people, whether or not they have paid.'],
  },
  subscribers: {
    fr: [
      'Abonnés aux actualités',
      'Abonnés : personnes qui ont donné leur accord, hors désabonnements et adresses invalides.',
    ],
    en: [
      'Subscribers',
      'Subscribers: people who agreed, excluding those who unsubscribed and invalid addresses.',
    ],
  },
  events: {
    fr: ['Événements', 'Événements : publiés et commencés, hors annulations.'],
    en: ['Events', 'Events: published and started, excluding cancelled ones.'],
  },
  participants: {
    fr: [
      'Participants différents',
      'Participants : personnes présentes, ou inscrites là où les présences n’ont pas été notées, comptées une fois.',
    ],
    en: [
      'Unique participants',
      'Participants: people checked in, or registered where nobody was checked in, counted once.',
    ],
  },
  supporters: {
    fr: [
      'Soutiens à titre personnel',
      'Soutiens : personnes qui ont confirmé leur adresse, comptées à part des lettres.',
    ],
    en: [
      'Individual supporters',
      'Supporters: people who confirmed their address, counted apart from the letters.',
    ],
  },
} as const;

/** Those of this year, or else of the last one. */
async function latestMembers(ctx: Ctx, thisYear: number): Promise<{ year: number; count: number } | null> {
  for (const year of hasArea(ctx, 'members') ? [thisYear, thisYear - 1] : []) {
    const totals = await membershipYear(ctx, year);
    if (totals) return { year, count: totals.count };
  }
  return null;
}

/** A count that the team does not keep here is left out. Null if it keeps none. */
export async function communityBlock(ctx: Ctx, supporters: number): Promise<AnswerBlock | null> {
  const day = civilDay(ctx.now());
  const year = Number(day.slice(0, 4));
  const held = hasArea(ctx, 'events')
    ? [...(await eventsHeld(ctx, year - 1)), ...(await eventsHeld(ctx, year))]
    : [];
  const events = held.filter((event) => firstDayOf(event) > addMonths(day, -12));
  const members = await latestMembers(ctx, year);
  const values = {
    members: members?.count,
    subscribers: await countSubscribers(ctx),
    events: events.length,
    participants: await countParticipants(ctx, events),
    supporters,
  };
  const known = (Object.keys(counts) as (keyof typeof counts)[]).filter((key) => values[key]);
  if (known.length === 0) return null;
  const texts = (lang: Lang): AnswerBlock[Lang] => {
    const w = inLang(communityWords, lang);
    const notes = {
      members: w.inYear(members?.year ?? year),
      subscribers: '',
      events: w.lastMonths,
      participants: w.lastMonths,
      supporters: '',
    };
    return {
      title: w.title,
      items: known.map((key) => ({
        label: counts[key][lang][0],
        text: formatNumber(values[key] ?? 0, lang),
        value: null,
        note: notes[key],
      })),
      definition: known.map((key) => counts[key][lang][1]).join(' '),
      perimeter: w.perimeter,
      source: w.source,
    };
  };
  return { id: communityId, kind: 'figures', day, fr: texts('fr'), en: texts('en') };
}
