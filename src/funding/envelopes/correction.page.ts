import { correctionScreens } from '#evidence/parts.tsx';
import { identifierDigits, isSiren, isSiret } from '#kit/base/siren.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { ask } from '#kit/fields/ask.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import { found } from '#kit/http/stop.ts';
import { fundingCrumb } from '../core/layout.component.tsx';
import { axisNames, fundingWords } from '../core/messages.ts';
import { fundingRefusals } from '../core/refusals.messages.ts';
import { findEnvelope } from '../ledger/envelopes.queries.ts';
import { envelopeFormWords } from '../ledger/messages.ts';
import { axes, type Envelope } from '../model/envelope.rules.ts';
import { envelopePath } from '../model/paths.rules.ts';
import { correctEnvelope, type EnvelopeCorrection } from './correction.actions.ts';

const lead = {
  fr: 'Pour corriger un montant du grand livre, ouvrez son écriture et contrepassez-la.',
  en: 'To correct an amount in the ledger, open its entry and reverse it.',
};

const refusals = {
  ...fundingRefusals,
  FIXED_BY_AWARD: {
    fr: 'Le SIRET ne peut plus changer : une aide a déjà été attribuée sur ce fonds.',
    en: 'The SIRET cannot be changed because an award has already been made from this fund.',
  },
};

function siretFault(typed: string): string | null {
  const digits = identifierDigits(typed);
  if (isSiret(digits)) return null;
  if (typed === '') return 'SIRET_REQUIRED';
  return isSiren(digits) ? 'SIREN_ALONE' : 'SIRET_INVALID';
}

function envelopeFields({ funder }: Envelope): FormField<EnvelopeCorrection> {
  const w = envelopeFormWords;
  return ask.group<EnvelopeCorrection>({
    name: ask.said(w.name),
    axis: ask.choice(fundingWords.axis, axisNames, { among: axes }),
    year: ask.year(fundingWords.year, { hint: w.yearHint, min: 1990, max: 2200 }).optional(),
    funder_name: ask.text(w.funder, { max: 140 }).named('funder'),
    funder_siret: ask
      .text('SIRET')
      .asText()
      .check((typed) => typed !== funder.siret && siretFault(typed))
      .map(identifierDigits, String)
      .named('siret'),
    promised_cents: ask.amount(w.promised).optional().named('promised'),
    promised_for: ask
      .day(w.promisedFor)
      .check((day) => day < '1990' && 'DAY_INVALID')
      .optional()
      .named('promisedFor'),
  });
}

/** /financements/enveloppes/:slug/correction */
export const envelopeCorrection = correctionScreens({
  load: async ({ ctx, params }) => found(await findEnvelope(ctx, params['slug'])),
  fields: (_, envelope) => envelopeFields(envelope),
  page: ({ lang }, envelope) => {
    const { id, name, axis, year, funder, promised } = envelope;
    return {
      record: { kind: 'funding/envelope', id, title: name, listedOn: envelopePath(envelope) },
      crumbs: [fundingCrumb(lang), { path: envelopePath(envelope), label: name[lang] }],
      lead: lead[lang],
      saved: {
        name,
        axis,
        year,
        funder_name: funder.name,
        funder_siret: funder.siret,
        promised_cents: promised.cents,
        promised_for: promised.day,
      },
      withdrawable: false,
    };
  },
  act: (visit, envelope, request) => correctEnvelope(actionContextOf(visit), envelope, request),
  refusals,
});
