import { untypedCorrectionScreens } from '#evidence/parts.tsx';
import { saidFields } from '#evidence/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { choicesOf } from '#kit/forms/questions.tsx';
import { found } from '#kit/http/stop.ts';
import { fundingCrumb } from '../core/layout.component.tsx';
import { axisNames, fundingWords } from '../core/messages.ts';
import { fundingRefusals } from '../core/refusals.messages.ts';
import { entryQuestions } from '../ledger/entries.component.tsx';
import { findEnvelope } from '../ledger/envelopes.queries.ts';
import { envelopeFormWords } from '../ledger/messages.ts';
import { envelopePath } from '../model/paths.rules.ts';
import { correctEnvelope } from './correction.actions.ts';

const lead = {
  fr: 'Pour corriger un montant du grand livre, ouvrez son écriture et contrepassez-la.',
  en: 'To correct an amount in the ledger, open its entry and reverse it.',
};

const refusals = {
  ...fundingRefusals,
  FIXED_BY_AWARD: {
    fr: 'Le SIRET ne peut plus changer : une aide a déjà été attribuée sur cette enveloppe.',
    en: 'The SIRET cannot be changed because an award has already been made from this budget.',
  },
};

/** /financements/enveloppes/:slug/correction */
export const envelopeCorrection = untypedCorrectionScreens({
  load: async ({ ctx, params }) => found(await findEnvelope(ctx, params['slug'])),
  page: ({ lang }, envelope) => {
    const { id, name, axis, year, funder, promised } = envelope;
    const [w, ask] = [inLang(envelopeFormWords, lang), entryQuestions(lang)];
    return {
      record: { kind: 'funding/envelope', id, title: name, listedOn: envelopePath(envelope) },
      crumbs: [fundingCrumb(lang), { path: envelopePath(envelope), label: name[lang] }],
      lead: lead[lang],
      questions: [
        { kind: 'said', name: 'name', label: w.name },
        {
          kind: 'choice',
          name: 'axis',
          label: fundingWords.axis[lang],
          choices: choicesOf(inLang(axisNames, lang)),
        },
        { kind: 'number', name: 'year', label: fundingWords.year[lang], hint: w.yearHint, optional: true },
        { kind: 'text', name: 'funder', label: w.funder },
        ask.siret,
        { kind: 'amount', name: 'promised', label: w.promised, optional: true },
        { kind: 'day', name: 'promisedFor', label: w.promisedFor, optional: true },
      ],
      saved: {
        ...saidFields('name', name),
        axis,
        year: `${year ?? ''}`,
        funder: funder.name,
        siret: funder.siret,
        promised: promised.cents === null ? '' : formatAmount(promised.cents, lang),
        promisedFor: promised.day,
      },
      withdrawable: false,
    };
  },
  act: (visit, envelope, request) => correctEnvelope(actionContextOf(visit), envelope, request),
  refusals,
});
