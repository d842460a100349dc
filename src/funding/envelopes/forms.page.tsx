import { inLang, type Lang } from '#kit/base/i18n.ts';
import { ok } from '#kit/base/result.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { hiddenField } from '#kit/fields/field-form.ts';
import { actScreens } from '#kit/forms/act-screens.tsx';
import { toThoseTold } from '#kit/forms/mailed.ts';
import { choicesOf, type Question } from '#kit/forms/questions.tsx';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { findApplication } from '../applications/queries.ts';
import { fundingCrumb } from '../core/layout.component.tsx';
import { reversalWords } from '../core/mail.messages.ts';
import { axisNames, fundingWords, kindNames } from '../core/messages.ts';
import { fundingRefusals } from '../core/refusals.messages.ts';
import { EntryTable, entryQuestions } from '../ledger/entries.component.tsx';
import { findEntry } from '../ledger/entries.queries.ts';
import { findEnvelope, readEnvelopes, whoMayManage } from '../ledger/envelopes.queries.ts';
import { envelopeFormWords } from '../ledger/messages.ts';
import { irreversible } from '../model/entry.rules.ts';
import { paymentMethods, standings } from '../model/envelope.rules.ts';
import { entryPath, envelopePath, readyCallPath } from '../model/paths.rules.ts';
import { manages, stopIfInterested, withAnyMandate } from '../model/rights.rules.ts';
import { reverseEntry } from './entries.actions.ts';
import {
  changePaymentMethod,
  closePeriod,
  endowEnvelope,
  entrustEnvelope,
  openEnvelope,
} from './envelope.actions.ts';
import { methodWords } from './messages.ts';

const said = (lang: Lang) => ({ w: inLang(envelopeFormWords, lang), ask: entryQuestions(lang) });

async function managerQuestion({ ctx, lang }: Visit) {
  const choices = (await whoMayManage(ctx)).map((one) => ({ value: one.id, label: one.name }));
  return { kind: 'picker', name: 'manager', label: fundingWords.manager[lang], choices } satisfies Question;
}

function methodQuestions(lang: Lang): Question[] {
  const w = inLang(methodWords, lang);
  return [
    { kind: 'radio', name: 'method', label: w.method, hint: w.hint, choices: choicesOf(w, paymentMethods) },
    { ...entryQuestions(lang).iban, when: { name: 'method', is: ['transfer'] } },
  ];
}

async function load(visit: Visit) {
  const all = await readEnvelopes(visit.ctx);
  const envelope = found(all.find((one) => one.slug === visit.params['slug']));
  const crumbs = [
    fundingCrumb(visit.lang),
    { path: envelopePath(envelope), label: envelope.name[visit.lang] },
  ];
  const others = all.filter((one) => one !== envelope && one.standing === envelope.standing);
  return { envelope, others, crumbs, values: { day: actionContextOf(visit).today }, ...said(visit.lang) };
}

/** /financements/enveloppes/nouvelle */
export const openingForm = actScreens({
  refusals: fundingRefusals,
  load: async (visit) => {
    const [first, second] = (await whoMayManage(visit.ctx)).filter((one) => one.kind === 'fund_manager');
    const leadsToCall = (await hiddenField(visit, 'next', 'suite')) === 'appel';
    return { manager: await managerQuestion(visit), onlyManager: second ? undefined : first, leadsToCall };
  },
  page: (visit, { manager, onlyManager, leadsToCall }) => {
    const { lang } = visit;
    const { w, ask } = said(lang);
    return {
      title: w.open,
      lead: w.openLead,
      crumbs: [fundingCrumb(lang)],
      ...(leadsToCall && { hidden: { next: 'appel' } }),
      closed: manager.choices.length === 0 ? w.noManager : null,
      values: {
        day: actionContextOf(visit).today,
        standing: visit.site.example ? 'rehearsal' : 'real',
        method: 'transfer',
        manager: onlyManager?.id ?? '',
      },
      questions: [
        { kind: 'said', name: 'name', label: w.name },
        {
          kind: 'choice',
          name: 'axis',
          label: fundingWords.axis[lang],
          choices: choicesOf(inLang(axisNames, lang)),
        },
        { kind: 'number', name: 'year', label: fundingWords.year[lang], hint: w.yearHint, optional: true },
        { kind: 'choice', name: 'standing', label: w.books, choices: choicesOf(w, standings) },
        manager,
        { kind: 'group', name: 'first', label: w.first, questions: [ask.amount, ask.day, ask.act] },
        { kind: 'amount', name: 'credits', label: w.credits, hint: w.creditsHint, optional: true },
        {
          kind: 'group',
          name: 'payer',
          label: w.whoPays,
          questions: [{ kind: 'text', name: 'funder', label: w.funder }, ask.siret, ...methodQuestions(lang)],
        },
        {
          kind: 'group',
          name: 'promise',
          label: w.promise,
          questions: [
            { kind: 'amount', name: 'promised', label: w.promised, optional: true },
            { kind: 'day', name: 'promisedFor', label: w.promisedFor, optional: true },
          ],
        },
      ],
    };
  },
  act: async (visit, { leadsToCall }, sent) => {
    const context = actionContextOf(visit);
    const opened = await openEnvelope(context, sent);
    if (!opened.ok) return opened;
    const envelope = leadsToCall && (await findEnvelope(visit.ctx, opened.value.slug));
    const isOwn = envelope && withAnyMandate(context, (one) => manages(one, envelope));
    return ok((isOwn ? readyCallPath : envelopePath)(opened.value));
  },
  next: (path) => path,
});

/** /financements/enveloppes/:slug/dotation */
export const endowmentForm = actScreens({
  refusals: fundingRefusals,
  load,
  page: ({ lang }, { w, ask, others, crumbs, values }) => ({
    title: w.endow,
    lead: w.endowLead,
    button: w.post,
    crumbs,
    values: { ...values, from: 'new' },
    questions: [
      {
        kind: 'choice',
        name: 'kind',
        label: w.what,
        choices: choicesOf(inLang(kindNames, lang), ['authorisation', 'appropriation']),
      },
      {
        kind: 'choice',
        name: 'from',
        label: w.from,
        choices: [
          { value: 'new', label: w.fresh },
          ...others.map((one) => ({ value: one.id, label: one.name[lang] })),
        ],
      },
      ask.amount,
      ask.day,
      ask.act,
    ],
  }),
  act: (visit, { envelope }, sent) => endowEnvelope(actionContextOf(visit), envelope, sent),
  next: entryPath,
});

/** /financements/enveloppes/:slug/cloture */
export const closingForm = actScreens({
  refusals: fundingRefusals,
  load,
  page: (_visit, { w, ask, crumbs }) => ({
    title: w.close,
    lead: w.closeLead,
    crumbs,
    questions: [{ ...ask.day, label: w.through }, ask.act],
  }),
  act: (visit, { envelope }, sent) => closePeriod(actionContextOf(visit), envelope, sent),
});

/** /financements/enveloppes/:slug/gestion */
export const managementForm = actScreens({
  refusals: fundingRefusals,
  load: async (visit) => ({ ...(await load(visit)), manager: await managerQuestion(visit) }),
  page: (_visit, { w, ask, crumbs, values, manager }) => ({
    title: w.entrust,
    lead: w.entrustLead,
    crumbs,
    values,
    questions: [manager, ask.day, ask.act],
  }),
  act: (visit, { envelope }, sent) => entrustEnvelope(actionContextOf(visit), envelope, sent),
});

/** /financements/enveloppes/:slug/paiement */
export const methodForm = actScreens({
  refusals: fundingRefusals,
  load,
  page: ({ lang }, { envelope, crumbs }) => ({
    title: methodWords.method[lang],
    lead: methodWords.lead[lang],
    button: methodWords.save[lang],
    crumbs,
    saved: { method: envelope.paymentMethod, iban: envelope.funder.iban },
    questions: methodQuestions(lang),
  }),
  act: (visit, { envelope }, sent) => changePaymentMethod(actionContextOf(visit), envelope, sent),
});

/** /financements/ecritures/:id/contrepassation */
export const reversalForm = actScreens({
  refusals: fundingRefusals,
  load: async (visit) => {
    const entry = found(await findEntry(visit.ctx, visit.params['id']));
    const award = await findApplication(actionContextOf(visit), entry.awardId ?? '');
    if (award) stopIfInterested(actionContextOf(visit), award);
    return entry;
  },
  page: (visit, entry) => {
    const { lang } = visit;
    const { day, act } = entryQuestions(lang);
    const why = irreversible(entry);
    return {
      title: envelopeFormWords.reverse[lang],
      lead: envelopeFormWords.reverseLead[lang],
      crumbs: [fundingCrumb(lang), { path: entryPath(entry.id), label: kindNames[entry.kind][lang] }],
      before: <EntryTable visit={visit} entries={[entry]} />,
      closed: why && fundingRefusals[why][lang],
      values: { day: actionContextOf(visit).today },
      questions: [day, act],
    };
  },
  mails: (_, entry) => (entry.kind in reversalWords ? toThoseTold : null),
  act: (visit, entry, sent) => reverseEntry(actionContextOf(visit), entry, sent),
});
