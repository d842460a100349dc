import { answeredByColleagues, listOpenCalls } from '#intake/public.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { hasArea } from '#kit/context/areas.ts';
import type { Task } from '#kit/http/workspace.ts';
import type { CompanyItem, MailedSource } from '#register/public.ts';
import { draftsOf } from '../applications/drafts.queries.ts';
import { stateNames } from '../applications/messages.ts';
import { applicationsFiledBy, grantSummaries } from '../applications/queries.ts';
import { grantListing } from '../calls/listing.queries.ts';
import { type Application, isAward } from '../model/application.rules.ts';
import { awardTotals, stateOf } from '../model/application-state.rules.ts';
import { applicationPath } from '../model/paths.rules.ts';
import { applicantRequestTasks } from './applying-tasks.page.ts';
import { applicantTasks } from './workspace.page.ts';

const words = {
  call: { fr: 'Appel à projets', en: 'Funding call' },
  rehearsal: { fr: 'comptes d’essai', en: 'test accounts' },
  draft: { fr: 'Demande à terminer', en: 'Application to finish' },
  resume: { fr: 'Reprendre', en: 'Continue' },
  open: { fr: 'Ouvrir', en: 'Open' },
  paid: {
    fr: (paid: string, awarded: string) => `${paid} versés sur ${awarded}`,
    en: (paid: string, awarded: string) => `${paid} paid of ${awarded}`,
  },
} as const;

function ongoing(application: Application, lang: Lang): CompanyItem[] {
  const state = stateOf(application);
  if (!['filed', 'proposed', 'awarded', 'running'].includes(state)) return [];
  const { paid, committed } = awardTotals(application);
  const amounts = words.paid[lang](formatAmount(paid, lang), formatAmount(committed, lang));
  return [
    {
      section: 'ongoing',
      title: application.title,
      path: applicationPath(application.id),
      details: [application.call.title[lang], stateNames[state][lang], isAward(application) ? amounts : null],
    },
  ];
}

/** For a company's first page: the applications and awards that the reader may read, and the open calls. */
export const fundingItems: MailedSource = async (visit) => {
  const { ctx, lang, company } = visit;
  if (!hasArea(ctx, 'funding')) return [];
  const w = inLang(words, lang);
  const context = actionContextOf(visit);
  const { applicantIds } = company.reader;
  const own = await applicationsFiledBy(context, applicantIds);
  const drafts = applicantIds.length > 0 ? await draftsOf(ctx, applicantIds) : [];
  const calls = await listOpenCalls(ctx, [grantListing]);
  const answered = await answeredByColleagues(visit, grantSummaries);
  const toDo = ({ path, label, due }: Task): CompanyItem => ({
    section: 'todo',
    title: label[lang],
    path,
    due,
    action: w.open,
  });
  const offers = calls.flatMap((call): CompanyItem[] => {
    const shown = { title: call.title[lang], due: call.closesOn };
    const draft = drafts.find((one) => one.callId === call.id);
    if (draft) {
      const path = `${call.path}/demande?pour=${draft.organisationId}`;
      return [{ ...shown, section: 'todo', details: [w.draft], path, action: w.resume }];
    }
    if (answered.has(call.id)) return [];
    if (own.some((one) => one.call.id === call.id && stateOf(one) !== 'withdrawn')) return [];
    const details = [w.call, call.isRehearsal ? w.rehearsal : null];
    return [{ ...shown, section: 'open', details, path: call.path, isRehearsal: call.isRehearsal }];
  });
  return [
    ...[...applicantRequestTasks(own), ...own.flatMap((one) => applicantTasks(context, one))].map(toDo),
    ...own.flatMap((one) => ongoing(one, lang)),
    ...offers,
  ];
};
