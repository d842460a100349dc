import { inLang } from '#kit/base/i18n.ts';
import { accessRequestsOf, type CompanyItem, type CompanySource, companyPath } from '#register/public.ts';
import { peopleWords } from './messages.ts';
import { ownApplicants } from './queries.ts';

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
