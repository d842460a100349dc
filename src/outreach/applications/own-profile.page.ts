// A winner copies its own answers to its profile. In a programme's call nobody else can:
// the office does not edit a territory's directory, and the territory does not read the application.
import type { Said } from '#kit/base/i18n.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { tiedAnswers } from '#kit/questionnaire/company-fields.ts';
import { applyingCompany, missingAnswers, type OwnCorrection } from '#register/public.ts';
import { applicationPath, questionsOf } from '../calls/call.rules.ts';
import { figureBoxes, offerHash, textBoxes } from '../winners/offer-fields.component.ts';
import { profileRefusals, profileWords } from '../winners/profiles.messages.ts';
import { authoredApplication, type Reading } from './access.page.ts';
import { proposeAnswers } from './actions.ts';

type Offering = Reading & { readonly offer: OwnCorrection | null };
type Answers = Pick<OwnCorrection, 'changes' | 'figures'>;

export async function withOwnOffer(visit: Visit, reading: Reading): Promise<Offering> {
  const { call, application, isAuthor } = reading;
  const { organisationId, state, siret, filedAt, version, answers } = application;
  const company =
    isAuthor && state === 'chosen' && organisationId && (await applyingCompany(visit, organisationId));
  if (!company || !filedAt) return { ...reading, offer: null };
  const tied = tiedAnswers(questionsOf(call, version), answers);
  return { ...reading, offer: await missingAnswers(company, { siret, filedAt }, tied) };
}

function answersOf({ offer }: Offering): Answers {
  return { changes: offer?.changes ?? [], figures: offer?.figures ?? [] };
}

function fields({ lang }: Visit, offering: Offering): FormField<Answers & { shown: string }> {
  const { id } = offering.application;
  const offered = answersOf(offering);
  return ask
    .group({
      shown: ask.hidden(),
      changes: textBoxes(id, offered.changes, lang),
      figures: figureBoxes(id, offered.figures, lang),
    })
    .check(({ shown }) => shown !== offerHash(offered) && 'OFFER_CHANGED')
    .check(({ changes, figures }) => changes.length + figures.length === 0 && 'NOTHING_TICKED');
}

export const ownProfileForm: DeclaredForm<Offering> = fieldForm({
  load: async (visit) => withOwnOffer(visit, await authoredApplication(visit)),
  fields,
  form: ({ lang }, offering) => ({
    path: applicationPath(offering.call, offering.application.id),
    intro: profileWords.ownLead[lang],
    hidden: { act: 'profile', shown: offerHash(answersOf(offering)) },
    saved: answersOf(offering),
    button: { label: profileWords.ownSave[lang] },
  }),
  act: (visit, offering, { values: { changes, figures }, key }) =>
    proposeAnswers(
      actionContextOf(visit),
      offering,
      offering.offer && { ...offering.offer, changes, figures },
      key,
    ),
  refusals: profileRefusals as Readonly<Record<string, Said>>,
  back: (_, { call, application }) => `${applicationPath(call, application.id)}?fait=fiche`,
});
