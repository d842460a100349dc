import { summaryText } from '#intake/parts.tsx';
import type { CompanyApplication } from '#intake/public.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import {
  accessRequestsOf,
  type CompanyItem,
  type CompanySource,
  type CompanyVisit,
  companyPath,
  personName,
} from '#register/public.ts';
import { peopleWords } from './messages.ts';
import { knownApplications, ownApplicants } from './queries.ts';
import { type Editor, hasAsked } from './rules.ts';

export function askedTexts(editor: Editor, application: CompanyApplication, lang: Lang): string[] {
  return [
    ...(hasAsked(editor, application, 'colleague') ? [peopleWords.askedColleague[lang]] : []),
    ...(hasAsked(editor, application, 'organiser') ? [peopleWords.askedOrganiser[lang]] : []),
  ];
}

/** Colleagues' applications, and their requests for the reader's own. */
async function applicationItems(visit: CompanyVisit): Promise<CompanyItem[]> {
  const { lang, company } = visit;
  const w = inLang(peopleWords, lang);
  const path = companyPath(company, '/equipe');
  return (await knownApplications(visit)).flatMap((one): CompanyItem[] => {
    const title = one.call.title[lang];
    if (one.isReadable)
      return one.askers.colleague.map((asker) => ({
        section: 'todo',
        title: w.asksForApplication(personName(asker), title),
        path: `${path}#partage`,
        action: w.review,
      }));
    const details = [summaryText(one, lang), ...askedTexts(company.reader, one, lang)];
    return one.isCurrent ? [{ section: 'ongoing', title, details, path: `${path}#dossiers` }] : [];
  });
}

/** For the first page: the requests for access that wait for a manager, and the way to applications that it does not show. */
export const peopleItems: CompanySource = async (visit) => {
  const { ctx, lang, company } = visit;
  const w = inLang(peopleWords, lang);
  const { isManager } = company.reader;
  const path = companyPath(company, '/equipe');
  const requests = isManager ? await accessRequestsOf(ctx, company.ids) : [];
  const items = requests
    .filter((one) => one.state === 'waiting')
    .map(
      ({ name }): CompanyItem => ({
        section: 'todo',
        title: w.requestTask(name),
        path: `${path}#demandes`,
        action: w.review,
      }),
    );
  items.push(...(await applicationItems(visit)));
  const unlinked = (await ownApplicants(visit)).filter((one) => !one.isLinked);
  if (unlinked.length === 0) return items;
  const details = unlinked.map((one) => one.name);
  return [
    ...items,
    {
      section: 'ongoing',
      title: w.otherApplications,
      details,
      path: isManager ? `${path}#comptes` : '/mon-espace',
    },
  ];
};
