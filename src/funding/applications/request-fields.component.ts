// What an application states, in its form and in a correction.

import { inLang, type Lang } from '#kit/base/i18n.ts';
import type { Cents } from '#kit/base/money.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { ask } from '#kit/fields/ask.ts';
import { type FormField, type RuleFault, showing } from '#kit/fields/form-field.ts';
import type { FormFields } from '#kit/fields/grouped-fields.ts';
import { worded } from '#kit/http/objection.ts';
import type { Answers, Texts } from '#kit/questionnaire/answers.ts';
import type { Filling } from '#kit/questionnaire/filling.ts';
import { siretNote } from '#kit/questionnaire/filling-view.tsx';
import { questionnaireField } from '#kit/questionnaire/form-fields.ts';
import { sirensField } from '../beneficiaries/sirens-field.component.ts';
import { deMinimisOn, shareOf } from '../calls/ceilings.rules.ts';
import { callWords } from '../calls/messages.ts';
import { fundingWords, instrumentNames } from '../core/messages.ts';
import { type Request, storedStatements } from '../model/application.rules.ts';
import { founderIdentity, type Identity, identityOf } from '../model/beneficiary.rules.ts';
import { type Call, type CallRules, trackName } from '../model/call.rules.ts';
import { hasGrantEquivalent } from '../model/de-minimis.rules.ts';
import { identityQuestions } from './abroad.component.tsx';
import { statementValues } from './forms.rules.ts';
import { founderWords } from './founder.messages.ts';

interface Asking {
  readonly lang: Lang;
  readonly today: string;
  /** Of the applicant. */
  readonly organisationId: string;
  /** Without it, the call's questionnaire is left out. */
  readonly filling: Filling | null;
  /** The request that is being corrected. */
  readonly filed?: Request;
}

/** Held to the caps of the call, with the amount and the rule named. */
export function requestField({ rules }: Call, asking: Asking): FormField<Request> {
  const { lang, today, filling, filed } = asking;
  const w = inLang(callWords, lang);
  const ceiling = deMinimisOn(today);
  const ranks = [...rules.tracks.keys()];
  const track = ask.one(w.track, ranks, (rank) => ({
    value: `${rank}`,
    label: trackName(rules.tracks[rank])[lang],
  }));
  const instrument = ask.choice(fundingWords.instrument, instrumentNames, { among: rules.instruments });
  const hint = worded(callWords.deMinimisHint, { ...ceiling, day: ceiling.since }, lang);
  const who = {
    identity: identityField(rules, asking),
    beneficiary: ask.text(w.legalName, { max: 140, mayOverrun: true }),
    territory: ask.text(fundingWords.territory, { hint: w.territoryHint, max: 100, mayOverrun: true }),
  };
  const what = {
    title: ask.text(w.title),
    description: ask.long(w.description, { max: 5000, mayOverrun: true }),
    track,
    instrument,
    costCents: ask.amount(w.cost, { hint: w.inEuros }).named('cost'),
    askedCents: ask.amount(w.asked, { hint: w.inEuros }).named('asked'),
  };
  const answers = ask.each(rules.checklist, (label, rank) =>
    ask.long(label, { max: 5000, mayOverrun: true }).named(`answer${rank}`),
  );
  const deMinimisCents: FormFields<Request>['deMinimisCents'] = rules.demands.includes('de_minimis')
    ? ask.amount(w.deMinimis, { hint, min: 0 }).named('deMinimis')
    : ask.fixed(null);
  const replies = filling ? questionnaireField(filling, keptTexts(filed)) : ask.fixed<Answers>({});
  return ask
    .group({
      ...ask.section(w.organisation, who, { kind: 'group' }),
      ...ask.section(fundingWords.project, what, { kind: 'group' }),
      ...ask.section(w.checklist, { answers }, { kind: 'group', hint: w.answerHint }),
      deMinimisCents,
      linkedSirens: linkedSirensField(rules),
      replies,
    })
    .check(({ askedCents, track: rank }) => outsideTrack(askedCents, rules.tracks[rank], lang))
    .check(({ askedCents: amount, costCents }) => {
      const share = rules.costShareMax ?? 10_000;
      const limit = shareOf(costCents, share);
      return amount > limit && { field: 'cost', code: 'OVER_COST_SHARE', amount, limit, share };
    })
    .check(({ askedCents, instrument: kind, deMinimisCents: received }) => {
      // Only the manager can tell how much of a loan counts.
      const amount = (hasGrantEquivalent(kind) ? 0n : askedCents) + (received ?? 0n);
      const isOver = received !== null && amount > ceiling.limit;
      return isOver && { ...ceiling, field: 'deMinimis', code: 'OVER_DE_MINIMIS', amount };
    })
    .map(({ identity, ...statements }): Request => ({ ...statements, ...identity }));
}

export function linkedSirensField({ demands }: CallRules): FormField<string | null> {
  if (!demands.includes('de_minimis')) return ask.fixed(null);
  return sirensField(callWords.linkedSirens, callWords.linkedSirensHint).map(
    (sirens) => sirens.join(' ') || null,
    (stored) => stored?.split(' ') ?? [],
  );
}

function identityField(rules: CallRules, { lang, filling, organisationId }: Asking): FormField<Identity> {
  const noCompany = rules.allowsFounders
    ? ask.tick(founderWords.noCompany, { hint: founderWords.noCompanyHint }).named('noCompany')
    : ask.fixed(false);
  const afterSiret = [
    ...(filling ? [siretNote(filling, 'siret')] : []),
    ...noCompany.parts.questions('', lang),
  ];
  return ask
    .group({ siret: ask.hidden(), country: ask.hidden(), registration: ask.hidden(), noCompany })
    .resolve<Identity>(({ noCompany: isFounder, ...typed }) => {
      if (!isFounder) return identityOf(typed);
      return Object.values(typed).some((text) => text !== '')
        ? refuse({ field: 'noCompany', code: 'COMPANY_EXISTS' })
        : ok(founderIdentity(organisationId));
    })
    .askedAs(showing(...identityQuestions(lang).toSpliced(1, 0, ...afterSiret)));
}

/** The questionnaire's conditions also test the statements that a correction leaves out. */
function keptTexts(filed: Request | undefined): Texts {
  if (!filed) return {};
  const { siret = '', track = '', instrument = '', asked = '' } = statementValues(storedStatements(filed));
  return { siret, track, instrument, asked };
}

function outsideTrack(
  amount: Cents,
  track: CallRules['tracks'][number] | undefined,
  lang: Lang,
): RuleFault | null {
  const text = trackName(track)[lang];
  if (track?.maxCents && amount > track.maxCents)
    return { field: 'asked', code: 'OVER_CAP', amount, limit: BigInt(track.maxCents), text };
  if (track?.minCents && amount < track.minCents)
    return { field: 'asked', code: 'UNDER_FLOOR', amount, limit: BigInt(track.minCents), text };
  return null;
}
