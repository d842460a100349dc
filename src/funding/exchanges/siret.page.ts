// A founder who applied without a company gives its SIRET.

import { identifierDigits } from '#kit/base/siren.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import { siretFault } from '#kit/forms/read-siret.ts';
import { worded } from '#kit/http/objection.ts';
import type { ActScreens } from '#kit/http/route-line.ts';
import type { Visit } from '#kit/http/visit.ts';
import { owesSiret } from '../applications/forms.rules.ts';
import { founderWords } from '../applications/founder.messages.ts';
import { linkedSirensField } from '../applications/request-fields.component.ts';
import { callCrumbs } from '../calls/call.component.tsx';
import { deMinimisOn } from '../calls/ceilings.rules.ts';
import { callWords } from '../calls/messages.ts';
import { toManager } from '../core/mailed.component.ts';
import type { Application } from '../model/application.rules.ts';
import { applicationPath, giveSiretPath } from '../model/paths.rules.ts';
import { giveSiret, type NewCompany } from './actions.ts';
import { ageFields } from './age-fields.component.ts';
import { correctionForm, ownApplication } from './correction.page.tsx';
import { exchangeRefusals } from './messages.ts';

function companyFields(visit: Visit, application: Application): FormField<NewCompany> {
  const { call, deMinimisCents } = application;
  const { today } = actionContextOf(visit);
  const ceiling = deMinimisOn(today);
  const hint = worded(callWords.deMinimisHint, { ...ceiling, day: ceiling.since }, visit.lang);
  return ask.group<NewCompany>({
    siret: ask.text('SIRET').codes({ REQUIRED: 'SIRET_REQUIRED' }).map(identifierDigits).check(siretFault),
    beneficiary: ask.text(callWords.legalName, { max: 140 }),
    replies: ageFields(application, today, visit.lang),
    // The declaration is now the company's.
    deMinimisCents:
      deMinimisCents === null
        ? ask.fixed(null)
        : ask.amount(callWords.deMinimis, { hint, min: 0 }).named('deMinimis'),
    linkedSirens: linkedSirensField(call.rules),
  });
}

const siretForm = fieldScreens<Application, string, unknown, FormField<NewCompany>>({
  refusals: exchangeRefusals,
  load: async (visit) => (await ownApplication(visit)).application,
  fields: companyFields,
  page: ({ lang }, application) => ({
    path: giveSiretPath(application.id),
    title: founderWords.giveSiret[lang],
    lead: founderWords.giveSiretLead[lang],
    crumbs: [
      ...callCrumbs(lang, application.call),
      { path: applicationPath(application.id), label: application.title },
    ],
    closed: owesSiret(application) ? null : founderWords.notOwed[lang],
    saved: {
      beneficiary: application.beneficiary,
      replies: application.replies,
      deMinimisCents: application.deMinimisCents,
      linkedSirens: application.linkedSirens ?? null,
    },
  }),
  mails: (visit, application) => toManager(visit, { application }),
  act: (visit, application, sent) => giveSiret(actionContextOf(visit), application, sent),
  next: (_, __, { id }) => applicationPath(id),
});

function formAt({ url }: Visit): ActScreens {
  return url.searchParams.get('objet') === 'siret' ? siretForm : correctionForm;
}

/** /financements/dossiers/:id/correction: the whole application, or with `?objet=siret` only the company. */
export const correctionOrSiretScreens: ActScreens = {
  ...correctionForm,
  show: (visit) => formAt(visit).show(visit),
  post: (visit) => formAt(visit).post(visit),
};
