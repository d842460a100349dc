// A manager asks for access to a colleague's application, and the colleague answers.
import {
  type AskedParty,
  accessEvent,
  accessMails,
  askedParties,
  type CompanyApplication,
} from '#intake/public.ts';
import { addAsker, removeAsker } from '#intake/writes.ts';
import { ok, present, refuse } from '#kit/base/result.ts';
import { countMailboxRequest } from '#people/writes.ts';
import { type Changed, changePeople, editorName, shareApplications, tell } from './change.actions.ts';
import { noticeMail, peopleWords } from './messages.ts';
import type { PeopleList } from './queries.ts';

export interface OneApplication {
  readonly list: PeopleList;
  readonly application: CompanyApplication;
}

/** Null withdraws the reader's requests. Colleagues get a mail and a task; the organiser gets a task. */
export function askForApplication(
  { list, application }: OneApplication,
  party: AskedParty | null,
  once: string,
): Changed {
  const { id, call, handlers } = application;
  return changePeople(list, accessEvent('asked', list.visit.ctx.now()), once, async (change) => {
    const { tx, at, visit, editor } = change;
    if (party === null) {
      await removeAsker(tx, id, askedParties, present(editor, 'a manager asks').personId);
      return ok([]);
    }
    const isNew = await addAsker(tx, id, party, present(visit.viewer.acting, 'a manager has a mandate').id);
    for (const { email, role } of isNew && party === 'colleague' ? handlers : []) {
      if (!email || !role) continue;
      const isOverLimit = await countMailboxRequest(tx, email, at, { form: 'application_access', max: 5 });
      if (!isOverLimit)
        await tell(
          change,
          { email, hasAccess: true },
          (lang) => `${peopleWords.asksForApplication[lang](editorName(change), call.title[lang])}.`,
        );
    }
    return ok([]);
  });
}

/** The caller has checked that the editor reads this application. */
export function answerColleague(
  { list, application }: OneApplication,
  askerKey: string,
  isGiven: boolean,
  once: string,
): Changed {
  const { id, call, organisationId, askers } = application;
  return changePeople(list, accessEvent('answered', list.visit.ctx.now()), once, async (change) => {
    const { email, personId } = askers.colleague.find((one) => one.key === askerKey) ?? {};
    if (!email || !personId) return refuse({ field: null, code: 'NO_LONGER_WAITING' });
    await removeAsker(change.tx, id, isGiven ? askedParties : ['colleague'], personId);
    await tell(change, { email, hasAccess: true }, (lang) =>
      isGiven
        ? noticeMail.shared[lang](editorName(change), change.company.name)
        : accessMails.declined[lang](call.title[lang]),
    );
    return shareApplications(change, email, isGiven ? [organisationId] : []);
  });
}
