import { civilDay } from '#kit/dates/instant.ts';
import { shownActor } from '#register/actors/actors/values.queries.ts';
import { waitingOwnRequests } from '#register/actors/company-facts/requests.queries.ts';
import { isClosedOn } from '#register/actors/core/closure.rules.ts';
import { companyKinds } from '#register/actors/figures/data/fact.rules.ts';
import { actorLogos } from '#register/actors/logos/queries.ts';
import type { ActorField } from '#register/actors/model/actor-fields.rules.ts';
import { storedFigures } from '#register/actors/publishing/queries.ts';
import {
  type CompanyItem,
  type CompanyReading,
  companyPath,
  type MailedSource,
} from '#register/community/companies/company.rules.ts';
import { gapWords } from './messages.ts';
import { sentLogos, waitingChanges } from './queries.ts';
import { ownFiguresTab, ownPageTab } from './rules.ts';

/** For this year or the last. One that the team hid does not count: the company must not learn of it. */
async function lacksHeadcount({ ctx, company }: CompanyReading): Promise<boolean> {
  if (!companyKinds.some((kind) => kind === company.kind)) return false;
  const lastYear = Number(civilDay(ctx.now()).slice(0, 4)) - 1;
  const known = (await storedFigures(ctx, [company.id])).filter(
    (one) => one.stands && one.hiddenBy !== 'team',
  );
  if (known.some((one) => one.type === 'headcount' && Number(one.year) >= lastYear)) return false;
  return !(await waitingOwnRequests(ctx.db, company.ids)).some((one) => one.proposed?.type === 'headcount');
}

/** What a company's public page lacks, without what it has already sent to the team. */
export const gapItems: MailedSource = async (reading) => {
  const { ctx, company, lang } = reading;
  if (company.isTeamOnly || isClosedOn(company.activeUntil, civilDay(ctx.now()))) return [];
  const actor = await shownActor(ctx.db, company.slug);
  const waiting = await waitingChanges(ctx.db, company);
  const lacks = (field: ActorField): boolean =>
    !actor?.facts.get(field)?.length && !waiting.some((one) => one.field === field);
  const hasLogo =
    (await actorLogos(ctx, [company.slug])).size > 0 ||
    (await sentLogos(ctx.db, company))[0]?.state === 'waiting';
  const page = companyPath(company, ownPageTab);
  const texts = `${page}#own-texts`;
  const gaps = [
    [gapWords.frenchPitch, lacks('summary_fr'), texts],
    [gapWords.englishPitch, lacks('summary_en'), texts],
    [gapWords.logo, !hasLogo, `${page}#f-files`],
    [gapWords.sector, lacks('domains'), texts],
    [gapWords.website, lacks('website'), texts],
    [gapWords.town, lacks('commune') && lacks('city'), texts],
    [
      gapWords.headcount,
      await lacksHeadcount(reading),
      companyPath(company, ownFiguresTab, { type: 'headcount' }),
    ],
  ] as const;
  return gaps
    .filter(([, isMissing]) => isMissing)
    .map(([title, , path]): CompanyItem => ({ section: 'missing', title: title[lang], path }));
};
