import { cohortsOfActor } from '#champions/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import type { CompanyItem, CompanySource } from '#register/public.ts';
import { cohortHolder, holderPath } from './addresses.rules.ts';
import { championWords } from './champion.messages.ts';
import { credentialsOf } from './queries.ts';

/** For a company's first page: its badge and its credential in each cohort. */
export const championItems: CompanySource = async ({ ctx, lang, company }) => {
  if (company.isTeamOnly) return [];
  const w = inLang(championWords, lang);
  const items: CompanyItem[] = [];
  for (const { slug, title, owner } of await cohortsOfActor({ db: ctx.db }, company.slug)) {
    const holder = cohortHolder(slug, company.slug);
    const isSigned = (await credentialsOf(ctx, holder)).length > 0;
    const path = holderPath(holder);
    const badge = isSigned && { image: { path: `${path}/badge.svg`, alt: w.badgeOf(title[lang]) } };
    items.push({
      section: 'ongoing',
      area: 'champions',
      title: title[lang],
      details: [owner.name],
      path,
      action: w.open,
      ...badge,
    });
  }
  return items;
};
