import { countryName } from '#kit/base/countries.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { typedAmount } from '#kit/base/money.ts';
import { formatShare } from '#kit/base/numbers.ts';
import { countriesAbroad } from '#kit/base/registration.ts';
import { paperAccept } from '#kit/files/photo-upload.ts';
import type { ActPage } from '#kit/forms/act-screens.tsx';
import type { FormContent } from '#kit/forms/form-spec.ts';
import type { Question } from '#kit/forms/questions.tsx';
import { worded } from '#kit/http/objection.ts';
import { partyQuestions } from '../agreements/parties.component.tsx';
import { partnersQuestion, partnerValues } from '../agreements/partners-question.component.ts';
import { repaymentQuestions, repaymentValues } from '../agreements/repayment.component.tsx';
import { yearlyQuestions } from '../agreements/yearly-question.component.ts';
import type { Reading } from '../applications/list.component.tsx';
import { applicationWords, stepWords } from '../applications/messages.ts';
import { callWords } from '../calls/messages.ts';
import { basisQuestion } from '../calls/questions.component.ts';
import { thresholdText } from '../calls/threshold.messages.ts';
import { fundingWords } from '../core/messages.ts';
import { pendingAmendment } from '../model/amendment.rules.ts';
import { type Award, isAward, isImported } from '../model/application.rules.ts';
import { isKnownByName, legalUnitOf } from '../model/beneficiary.rules.ts';
import { amendmentWords } from './messages.ts';
import type { PossibleHolder } from './queries.ts';
import { asksPartners, unchanged } from './rules.ts';
import { AmendmentCard } from './section.component.tsx';

type Page = FormContent & Pick<ActPage, 'before' | 'button'>;

function deMinimisQuestion(lang: Lang): Question {
  return {
    kind: 'amount',
    name: 'deMinimis',
    label: callWords.deMinimis[lang],
    hint: amendmentWords.deMinimisHint[lang],
    optional: true,
  };
}

/** An imported investment has no final report's date, and its stake may not be known yet. */
function termQuestions(award: Award, lang: Lang): Question[] {
  const w = inLang(applicationWords, lang);
  const questions = yearlyQuestions(award, lang);
  if (!isImported(award) || award.instrument === 'grant')
    questions.push({ kind: 'day', name: 'finalReportOn', label: w.finalReportOn });
  if (award.instrument === 'equity')
    questions.push({
      kind: 'number',
      name: 'stake',
      label: w.stake,
      hint: callWords.perCent[lang],
      optional: award.proposal.stake === null,
    });
  return asksPartners(award) ? [...questions, partnersQuestion(award, lang)] : questions;
}

/** Starts from the draft, or else from the award as it stands. */
export function draftForm(
  { visit: { lang }, application }: Reading,
  holders: readonly PossibleHolder[],
): Page {
  if (!isAward(application)) return { questions: [] };
  const [w, names, said] = [
    inLang(amendmentWords, lang),
    inLang(fundingWords, lang),
    inLang(applicationWords, lang),
  ];
  const draft = pendingAmendment(application);
  const { terms, holder } = draft ?? unchanged(application);

  return {
    hidden: {
      seen: (application.amendments.at(-1)?.terms ?? application.proposal).id,
    },
    button: w.saveDraft,
    values: {
      reasons: draft?.reasons ?? '',
      yearlyReportOn: terms.yearlyReportOn ?? '',
      finalReportOn: terms.finalReportOn,
      stake: terms.stake === null ? '' : formatShare(terms.stake, lang),
      ...partnerValues(terms.partners, lang),
      ...repaymentValues(terms.repayment),
      organisation: holder.organisationId,
      beneficiary: holder.beneficiary,
      siret: holder.siret ?? '',
      country: isKnownByName(holder) ? '' : (holder.country ?? ''),
      registration: isKnownByName(holder) ? '' : (holder.registration ?? ''),
      deMinimis:
        legalUnitOf(holder) === legalUnitOf(application) ? '' : typedAmount(holder.deMinimisCents, lang),
      ...Object.fromEntries(
        terms.tranches.flatMap(({ rank, cents, dueOn, condition, basis }) => [
          [`tranche-${rank}-basis`, basis ?? ''],
          [`tranche-${rank}-amount`, typedAmount(cents, lang)],
          [`tranche-${rank}-day`, dueOn],
          [`tranche-${rank}-condition`, condition],
        ]),
      ),
    },
    questions: [
      {
        kind: 'rows',
        name: 'tranche',
        label: names.tranche,
        more: stepWords.moreTranches[lang],
        questions: [
          { kind: 'amount', name: 'amount', label: names.euros, hint: w.amountHint },
          { kind: 'day', name: 'day', label: said.dueOn },
          { kind: 'text', name: 'condition', label: said.condition },
          ...(application.instrument === 'guarantee' ? [] : [basisQuestion(lang)]),
        ],
      },
      ...termQuestions(application, lang),
      ...repaymentQuestions(application.instrument, terms.repayment, lang),
      {
        kind: 'group',
        name: 'holder',
        label: w.changeHolder,
        folded: 'always',
        questions: [
          { kind: 'text', name: 'beneficiary', label: names.beneficiary },
          { kind: 'text', name: 'siret', label: 'SIRET', hint: w.siretHint, optional: true },
          {
            kind: 'picker',
            name: 'country',
            label: w.country,
            optional: true,
            choices: countriesAbroad()
              .map((value) => ({ value, label: countryName(value, lang) }))
              .sort((a, b) => a.label.localeCompare(b.label, lang)),
          },
          { kind: 'text', name: 'registration', label: w.registration, optional: true },
          {
            kind: 'picker',
            name: 'organisation',
            label: w.organisation,
            hint: w.organisationHint,
            choices: holders.map(({ id, name }) => ({ value: id, label: name })),
          },
          ...(application.deMinimisCents === null ? [] : [deMinimisQuestion(lang)]),
        ],
      },
      ...partyQuestions([application], lang),
      { kind: 'long', name: 'reasons', label: said.reasons, hint: w.reasonsHint },
    ],
  };
}

/** Shows the draft, and asks nothing. */
export function abandonForm(reading: Reading): Page {
  const draft = pendingAmendment(reading.application);
  return {
    before: draft && <AmendmentCard {...reading} amendment={draft} heading="h2" />,
    hidden: { seen: draft?.terms.id ?? '' },
    questions: [],
  };
}

export function approvalForm(reading: Reading): Page {
  const { lang } = reading.visit;
  const { instrument, call } = reading.application;
  const text = thresholdText(call.rules.threshold, lang);
  const rule = instrument === 'grant' ? `${worded(amendmentWords.signedCopyHint, { text }, lang)} ` : '';
  return {
    ...abandonForm(reading),
    questions: [
      { kind: 'text', name: 'act', label: stepWords.reference[lang] },
      {
        kind: 'files',
        name: 'files',
        label: amendmentWords.signedCopy[lang],
        hint: `${rule}${amendmentWords.pdfOnly[lang]}`,
        accept: paperAccept,
        multiple: true,
        optional: true,
      },
    ],
  };
}
