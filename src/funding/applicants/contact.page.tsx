import type { VNode } from 'preact';
import { type ContactForm, colleagueWords, contactForm } from '#intake/parts.tsx';
import type { ExaminedApplication } from '#intake/public.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { found } from '#kit/http/stop.ts';
import type { Reading } from '../applications/list.component.tsx';
import { findApplication } from '../applications/queries.ts';
import { callWords } from '../calls/messages.ts';
import type { Application } from '../model/application.rules.ts';
import { applicationPath, callPath } from '../model/paths.rules.ts';
import { mayQuestion, withAnyMandate } from '../model/rights.rules.ts';
import { answerGrantContact } from './team.actions.ts';

function examinedOf({ id, organisationId, call }: Application): ExaminedApplication {
  return { id, organisationId, callTitle: call.title, path: applicationPath(id) };
}

export const grantContactForm: ContactForm = contactForm({
  load: async (visit) => {
    const context = actionContextOf(visit);
    const application = found(await findApplication(context, visit.params['id']));
    return examinedOf(found(mayQuestion(context, application) ? application : null));
  },
  answer: answerGrantContact,
});

/** For its manager, who may also invite somebody whom the site does not know. */
export async function contactNotice({ visit, application }: Reading): Promise<VNode | null> {
  if (!withAnyMandate(actionContextOf(visit), (one) => mayQuestion(one, application))) return null;
  const invitation = `${callPath(application.call)}/invitation?pour=${application.organisationId}`;
  return grantContactForm.notice(
    visit,
    examinedOf(application),
    <p>
      {colleagueWords.givesAccount[visit.lang]}{' '}
      <a href={visit.href(invitation)}>{callWords.invite[visit.lang]}</a>
    </p>,
  );
}
