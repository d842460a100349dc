import { closingWords } from '#intake/public.ts';
import { inLang, type Lang, type Said } from '#kit/base/i18n.ts';
import { choicesOf, type Question } from '#kit/forms/questions.tsx';
import { instrumentNames } from '../core/messages.ts';
import { basisChoices } from '../core/tranche.messages.ts';
import { shareRules } from '../model/call.rules.ts';
import { paymentRates } from './form.rules.ts';
import { callWords, demandNames, purposeNames } from './messages.ts';
import { rateChoices, scheduleWords } from './schedule.messages.ts';

/** The fields of a call, to publish it, to correct it and to compare two versions. */
export function callQuestions(lang: Lang): Question[] {
  const w = inLang(callWords, lang);
  const ticks = (names: Readonly<Record<string, Said>>) =>
    Object.entries(names).map(([name, said]): Question => ({ kind: 'tick', name, label: said[lang] }));
  return [
    { kind: 'said', name: 'title', label: w.title },
    {
      kind: 'said',
      name: 'description',
      label: w.presentation,
      lines: 5,
      markdown: true,
      maxlength: 10_000,
      optional: true,
    },
    { kind: 'text', name: 'contact', label: w.contact, hint: w.contactHint, optional: true },
    { kind: 'choice', name: 'purpose', label: w.purpose, choices: choicesOf(inLang(purposeNames, lang)) },
    { kind: 'day', name: 'opensOn', label: w.opensOn },
    { kind: 'day', name: 'closesOn', label: w.closesOn, optional: true },
    {
      kind: 'hour',
      name: 'closesAt',
      label: closingWords.hour[lang],
      hint: closingWords.hourHint[lang],
      optional: true,
    },
    { kind: 'tick', name: 'allowsFounders', label: w.allowsFounders, hint: w.allowsFoundersHint },
    { kind: 'group', name: 'instruments', label: w.instruments, questions: ticks(instrumentNames) },
    {
      kind: 'rows',
      name: 'check',
      label: w.check,
      hint: w.checksHint,
      more: w.moreChecks,
      questions: [{ kind: 'said', name: 'text', label: w.wording }],
    },
    {
      kind: 'rows',
      name: 'track',
      label: w.track,
      hint: w.tracksNote,
      more: w.moreTracks,
      questions: [
        { kind: 'text', name: 'name', label: w.trackName },
        { kind: 'amount', name: 'min', label: w.min, optional: true },
        { kind: 'amount', name: 'max', label: w.max, optional: true },
      ],
    },
    { kind: 'group', name: 'demands', label: w.demands, questions: ticks(demandNames) },
    ...shareRules.map(
      (name): Question => ({ kind: 'number', name, label: w[name], hint: w.perCent, optional: true }),
    ),
    {
      kind: 'choice',
      name: 'paymentRate',
      label: scheduleWords.rate[lang],
      hint: scheduleWords.rateHint[lang],
      prompt: false,
      choices: choicesOf(inLang(rateChoices, lang), paymentRates),
    },
    scheduleQuestion(lang),
    { kind: 'number', name: 'acceptMonths', label: w.acceptMonths, optional: true },
    { kind: 'amount', name: 'threshold', label: w.threshold, hint: w.thresholdLaw },
    { kind: 'choice', name: 'operator', label: w.operator, choices: choicesOf(w, ['above', 'from']) },
  ];
}

function scheduleQuestion(lang: Lang): Question {
  const w = inLang(scheduleWords, lang);
  const lines: Question = {
    kind: 'rows',
    name: 'schedule',
    label: w.line,
    more: w.more,
    optional: true,
    questions: [
      { kind: 'choice', name: 'basis', label: w.basis, choices: choicesOf(inLang(basisChoices, lang)) },
      { kind: 'number', name: 'share', label: w.share, hint: w.shareHint, optional: true },
      { kind: 'number', name: 'months', label: w.months, hint: w.monthsHint },
    ],
  };
  return { kind: 'group', name: 'payments', label: w.schedule, hint: w.hint, questions: [lines] };
}

/** For a tranche of an award's terms. */
export function basisQuestion(lang: Lang): Question {
  const w = inLang(scheduleWords, lang);
  const choices = choicesOf(inLang(basisChoices, lang));
  return { kind: 'choice', name: 'basis', label: w.basis, prompt: w.onClaim, choices };
}
