import { answeredByColleagues, listOpenCalls } from '#intake/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { hasArea } from '#kit/context/areas.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { CompanyItem, MailedSource } from '#register/public.ts';
import { placeSummaries } from '../applications/company.queries.ts';
import { isRecent } from '../applications/rules.ts';
import { isInPlay } from '../calls/application.rules.ts';
import { applicationPath, callPath } from '../calls/call.rules.ts';
import { placeListing } from '../calls/listing.queries.ts';
import { stateNames } from '../calls/messages.ts';
import { applicationsOfCompany, listCalls } from '../calls/queries.ts';
import { applicantTasks } from './workspace.page.ts';

const words = {
  call: { fr: 'Appel à candidatures', en: 'Call for applications' },
  application: { fr: 'Candidature', en: 'Application' },
  open: { fr: 'Ouvrir', en: 'Open' },
} as const;

/** For a company's first page: the applications that the reader may read, and the open calls of its territory and of the programme. */
export const placeItems: MailedSource = async (visit) => {
  const { ctx, lang, company } = visit;
  if (!hasArea(ctx, 'places')) return [];
  const w = inLang(words, lang);
  const today = civilDay(ctx.now());
  const calls = (await listCalls(ctx)).filter((one) => one.state === 'published');
  const own = await applicationsOfCompany(ctx, company.ids, company.reader);
  const authored = own.filter((one) => one.organisationId !== null);
  const tasks = authored.length > 0 ? await applicantTasks(ctx, authored) : [];
  const open = new Set((await listOpenCalls(ctx, [placeListing])).map((one) => one.id));
  const answered = await answeredByColleagues(visit, placeSummaries);
  const lines = calls.flatMap((call): CompanyItem[] => {
    const title = call.title[lang];
    const made = own.filter((one) => one.callId === call.id && (one.state === 'draft' || isInPlay(one)));
    if (made.length === 0 && open.has(call.id) && !answered.has(call.id))
      return [{ section: 'open', title, details: [w.call], due: call.closesOn, path: callPath(call) }];
    return made
      .filter((one) => isInPlay(one) && isRecent(call, one, today))
      .map((one) => ({
        section: 'ongoing',
        title,
        details: [w.application, stateNames[one.state][lang]],
        path: one.organisationId === null ? callPath(call) : applicationPath(call, one.id),
      }));
  });
  const toDo = tasks.map(
    ({ label, path, due }): CompanyItem => ({
      section: 'todo',
      title: label[lang],
      path,
      due,
      action: w.open,
    }),
  );
  return [...toDo, ...lines];
};
