import { allCallsCrumb } from '#intake/parts.tsx';
import { closingText } from '#intake/public.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { formatShare } from '#kit/base/numbers.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { formWords } from '#kit/forms/messages.ts';
import { worded } from '#kit/http/objection.ts';
import type { Visit } from '#kit/http/visit.ts';
import { budgetRuleTexts } from '#kit/questionnaire/budget-rules.ts';
import { conditionText, testableFields } from '#kit/questionnaire/conditions.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Fact } from '#kit/ui/fact.tsx';
import type { Crumb } from '#kit/ui/page.tsx';
import { fundingCrumb } from '../core/layout.component.tsx';
import { fundingWords, instrumentNames } from '../core/messages.ts';
import { type Call, closingOf, shareRules } from '../model/call.rules.ts';
import { managerOn } from '../model/envelope.rules.ts';
import { callPath, envelopePath } from '../model/paths.rules.ts';
import { questionnaireOf } from '../model/questionnaire.rules.ts';
import { callWords, demandNames } from './messages.ts';
import { ownFieldsOf } from './own-fields.messages.ts';
import type { RuleTexts } from './rules-document.messages.ts';
import { lineWords, scheduleLines, scheduleWords } from './schedule.messages.ts';

interface Props {
  readonly visit: Visit;
  readonly call: Call;
}

const pageTexts: RuleTexts = {
  terms: {
    ...callWords,
    optional: formWords.optional,
    schedule: scheduleWords.schedule,
    rate: scheduleWords.rate,
    ownRate: scheduleWords.ownRate,
  },
  instruments: instrumentNames,
  demands: demandNames,
  payments: lineWords,
};

export function callCrumbs(lang: Lang, call: Call): Crumb[] {
  if (call.rules.imported)
    return [fundingCrumb(lang), { path: envelopePath(call.envelope), label: call.envelope.name[lang] }];
  return [allCallsCrumb(lang), { path: callPath(call), label: call.title[lang] }];
}

export function lastDaySaid(call: Call, lang: Lang): string {
  return call.closesOn === null ? pageTexts.terms.untilSpent[lang] : closingText(closingOf(call), lang);
}

export function boundSaid(cents: number | null, lang: Lang, texts: RuleTexts = pageTexts): string {
  return cents === null ? texts.terms.unset[lang] : formatAmount(BigInt(cents), lang);
}

export function Tracks({ lang, call }: { readonly lang: Lang; readonly call: Call }) {
  const w = inLang(callWords, lang);
  return (
    <DataTable
      caption={w.tracks}
      note={w.tracksNote}
      rows={call.rules.tracks}
      columns={[
        { head: w.track, cell: (one) => one.name },
        { head: w.min, num: true, cell: (one) => boundSaid(one.minCents, lang) },
        { head: w.max, num: true, cell: (one) => boundSaid(one.maxCents, lang) },
      ]}
    />
  );
}

/** The rules of a call, from the very data that are enforced: for its page and its PDF. */
export function callFacts(
  { rules }: Call,
  lang: Lang,
  texts: RuleTexts = pageTexts,
): { term: string; lines: string[] }[] {
  const w = inLang(texts.terms, lang);
  const threshold = `${formatAmount(BigInt(rules.threshold.cents), lang)}. ${w.operator} ${w[rules.threshold.operator]}.`;
  const questionnaire = questionnaireOf(rules);
  const fields = testableFields(questionnaire.items, ownFieldsOf(rules));
  return [
    { term: w.instruments, lines: rules.instruments.map((one) => texts.instruments[one][lang]) },
    { term: w.checklist, lines: rules.checklist.map((one) => one[lang]) },
    { term: w.ineligibility, lines: questionnaire.rules.map((one) => conditionText(one.when, fields, lang)) },
    { term: w.demands, lines: rules.demands.map((one) => texts.demands[one][lang]) },
    ...shareRules.map((name) => ({
      term: w[name],
      lines: rules[name] === null ? [] : [formatShare(rules[name], lang)],
    })),
    {
      term: w.budgetRules,
      lines: questionnaire.items.flatMap((one) => (one.kind === 'budget' ? budgetRuleTexts(one, lang) : [])),
    },
    { term: w.rate, lines: rules.ownRate ? [w.ownRate] : [] },
    { term: w.schedule, lines: scheduleLines(rules.schedule ?? [], lang, texts.payments) },
    { term: w.acceptMonths, lines: [String(rules.acceptMonths ?? w.unset)] },
    { term: w.threshold, lines: rules.instruments.includes('grant') ? [threshold, w.thresholdLaw] : [] },
  ].filter((one) => one.lines.length > 0);
}

/** What an applicant needs at hand. */
export function preparationOf({ rules }: Call, lang: Lang, texts: RuleTexts = pageTexts): string[] {
  const w = inLang(texts.terms, lang);
  const asked: string[] = [];
  let isSectionConditional = false;
  for (const item of questionnaireOf(rules).items) {
    if (item.kind === 'section') isSectionConditional = item.when !== undefined;
    if (item.kind === 'section' || item.kind === 'note') continue;
    const sentence =
      item.kind !== 'question' ? 'prepareTable' : item.type === 'file' ? 'prepareDocument' : 'prepareAnswer';
    const note = item.required ? (item.when || isSectionConditional) && w.prepareIfNeeded : w.optional;
    asked.push(
      worded(texts.terms[sentence], { text: note ? `${item.label[lang]} ${note}` : item.label[lang] }, lang),
    );
  }
  return [
    rules.allowsFounders ? w.prepareFounder : w.prepareBasics,
    ...(rules.checklist.length > 0 ? [w.prepareChecks] : []),
    ...(rules.demands.includes('de_minimis') ? [w.prepareDeMinimis] : []),
    ...asked,
  ];
}

export function CallRules({ visit, call }: Props) {
  const { lang } = visit;
  const { envelope } = call;
  return (
    <dl class="facts">
      {callFacts(call, lang).map(({ term, lines }) => (
        <Fact key={term} term={term}>
          {lines.map((one) => (
            <p key={one}>{one}</p>
          ))}
        </Fact>
      ))}
      <Fact term={fundingWords.envelope[lang]}>
        <a href={visit.href(envelopePath(envelope))}>{envelope.name[lang]}</a>
      </Fact>
      <Fact term={fundingWords.manager[lang]}>{managerOn(envelope, actionContextOf(visit).today)?.name}</Fact>
    </dl>
  );
}
