// A manager's answer to a request for access, and the link to their own applicant organisations.
import { ok, refuse } from '#kit/base/result.ts';
import { accessRequestsOf } from '#register/public.ts';
import { answerAccessRequest, linkApplicant, unlinkApplicant } from '#register/writes.ts';
import { type Changed, changePeople, setRole } from './change.actions.ts';
import type { PeopleList } from './queries.ts';
import { peopleMax } from './rules.ts';

export function answerRequest(list: PeopleList, id: string, isAccepted: boolean, once: string): Changed {
  return changePeople(list, 'company_access.answered', once, async (change) => {
    const { tx, reader, company, people } = change;
    const request = (await accessRequestsOf(reader, company.ids)).find((one) => one.id === id);
    if (!request || !(await answerAccessRequest(tx, id, isAccepted ? 'accepted' : 'refused')))
      return refuse({ field: null, code: 'NO_LONGER_WAITING' });
    if (!isAccepted) return ok([]);
    if (people.length >= peopleMax) return refuse({ field: null, code: 'TOO_MANY_PEOPLE' });
    const role = people.find((one) => one.email === request.email)?.role ?? null;
    return setRole(change, { ...request, role }, role ?? 'company_member');
  });
}

/** The caller has checked that the manager has a role in this applicant organisation. */
export function setApplicantLink(
  list: PeopleList,
  organisationId: string,
  isLinked: boolean,
  once: string,
): Changed {
  return changePeople(list, 'contact.saved', once, async ({ tx, at, company }) => {
    await unlinkApplicant(tx, organisationId, company);
    const link = { organisationId, actorId: company.id };
    return ok([await linkApplicant(tx, link, isLinked ? 'confirmed' : 'refused', at)]);
  });
}
