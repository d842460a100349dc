import type { Lang } from '#kit/base/i18n.ts';
import { memoize } from '#kit/base/memoize.ts';
import { formatAmount } from '#kit/base/money.ts';
import {
  type Entry,
  inBoth,
  type PublicPages,
  rehearsalFlag,
  type SearchReader,
} from '#kit/context/public-pages.ts';
import { ownApplications, readAwards } from '../applications/queries.ts';
import { readEnvelopes } from '../ledger/envelopes.queries.ts';
import { type Application, isAward, presentName } from '../model/application.rules.ts';
import { sumAmounts } from '../model/award-sums.rules.ts';
import { applicationPath } from '../model/paths.rules.ts';
import { awardChanges, envelopeChanges } from './page-dates.queries.ts';

async function awards(reader: SearchReader): Promise<Entry[]> {
  const own = reader.viewer.personId === null ? [] : await ownApplications(reader);
  return [...(await readAwards(reader.ctx)), ...own.filter((one) => !isAward(one))].map((one) =>
    applicationEntry(one),
  );
}

function paidText(one: Application, lang: Lang): string[] {
  if (!isAward(one)) return [];
  const sums = sumAmounts([one]);
  const [paid, whole] = [formatAmount(sums.paid, lang), formatAmount(sums.committed, lang)];
  return [{ fr: `${paid} payés sur ${whole}`, en: `${paid} paid of ${whole}` }[lang]];
}

// An application stays the same object until it changes.
const applicationEntry = memoize(
  (one: Application): Entry => ({
    path: applicationPath(one.id),
    title: { fr: one.title, en: one.title },
    detail: inBoth((lang) => [...paidText(one, lang), presentName(one), one.call.title[lang]].join(' · ')),
    text: `${one.beneficiary}\n${one.description}\n${one.siret ?? one.registration}\n${one.territory}`,
    date: one.decision?.day ?? one.filedOn,
    flag: !isAward(one) ? 'restricted' : rehearsalFlag(one.call.envelope.standing),
  }),
);

async function envelopes({ ctx }: SearchReader): Promise<Entry[]> {
  return (await readEnvelopes(ctx)).map((one) => ({
    path: `/financements/enveloppes/${one.slug}`,
    title: one.name,
    detail: inBoth(() => one.funder.name),
    listedOn: ['/financements'],
    flag: rehearsalFlag(one.standing),
  }));
}

export const fundingPages: PublicPages = {
  kinds: [
    {
      routes: ['/financements/dossiers/:id'],
      foundAs: 'aides',
      isReadEachTime: true,
      hasRehearsals: true,
      entries: awards,
      changes: awardChanges,
    },
    {
      routes: ['/financements/enveloppes/:slug'],
      foundAs: 'pages',
      hasRehearsals: true,
      entries: envelopes,
      changes: envelopeChanges,
    },
  ],
  fixed: [
    {
      path: '/financements/appels',
      section: '/financements',
      title: { fr: 'Appels à projets', en: 'Calls for projects' },
    },
  ],
  details: [
    '/financements/enveloppes/:slug/comite',
    '/financements/exports',
    '/financements/faits',
    '/financements/nature',
    '/financements/portefeuille',
    '/financements/rapport',
  ],
  notIndexed: [
    '/financements/appels/:slug/inscription',
    '/financements/ecritures/:id',
    '/financements/exports/:slug',
    '/financements/verification',
  ],
};
