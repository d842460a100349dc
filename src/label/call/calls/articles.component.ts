import type { Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { PdfBlock, PdfFact } from '#kit/pdf/pdf-document.ts';
import { fillingWords } from '#kit/questionnaire/messages.ts';
import { questionnaireSummary } from '#kit/questionnaire/summary.ts';
import {
  activeValue,
  type CallCase,
  type CallFact,
  type CallRule,
  type Measure,
  measures,
  type SourceRef,
} from '../../model/call-content.rules.ts';
import { auditDelays, replyDaysElse } from '../../model/reply-period.rules.ts';
import { judgedCase } from './contradictions.rules.ts';
import type { EditionWords } from './edition-words.messages.ts';
import type { Call } from './queries.ts';
import { durationSaid, measureSaid, needSaid } from './terms.component.tsx';

/** Sources as a paper cites them: numbered in the order in which they are first cited, listed at its end. */
export interface SourceNumbers {
  /** « [1, lu ; 3, presse] » */
  cite(sources: readonly SourceRef[]): string;
  /** « 1. Name, address », for what was cited until now. */
  list(): readonly string[];
}

export function sourceNumbers(w: EditionWords['print']): SourceNumbers {
  const known: string[] = [];
  const numberOf = ({ name, url }: SourceRef): number => {
    const said = url === null ? name : `${name}, ${url}`;
    if (!known.includes(said)) known.push(said);
    return known.indexOf(said) + 1;
  };
  return {
    cite: (sources) => {
      if (sources.length === 0) return '';
      return `[${sources.map((one) => `${numberOf(one)},\u00a0${w[`mark${one.mark}`]}`).join(' ; ')}]`;
    },
    list: () => known.map((said, rank) => `[${rank + 1}] ${said}`),
  };
}

interface Composed {
  readonly call: Call;
  readonly lang: Lang;
  readonly sources: SourceNumbers;
  readonly texts: EditionWords;
}

/** The rules of an edition in words, numbered R1, R2…, each with its source and its rival values; then the cases with their verdicts. */
export function ruleArticles(composed: Composed) {
  const { call, lang, texts } = composed;
  const w = texts.print;
  const { rules, cases } = call.content;
  if (rules.length === 0) return [];
  const blocks = rules.flatMap((rule, rank): PdfBlock[] => [
    { kind: 'heading', level: 1, text: `R${rank + 1}. ${rule.says[lang]}` },
    { kind: 'facts', rows: ruleRows(rule, composed) },
  ]);
  if (cases.length === 0) return [{ title: w.rules, blocks }];
  const table = {
    kind: 'table',
    caption: w.cases,
    head: [w.case, w.declared, w.verdict],
    rows: cases.map((one) => caseRow(one, composed)),
  } as const;
  const lead = { kind: 'paragraph', text: w.casesLead } as const;
  return [
    { title: w.rules, blocks },
    { title: w.cases, blocks: [lead, table] },
  ];
}

function ruleRows(rule: CallRule, { call, lang, sources, texts }: Composed) {
  const [w, words] = [texts.print, texts.call];
  const bound = call.content.variants
    .filter((one) => rule.variants.includes(one.key))
    .map((one) => one.name[lang]);
  const applied = rule.values.find((one) => one.active);
  const colon = lang === 'fr' ? ' : ' : ': ';
  const said = `${measures[rule.measure].name[lang]}${colon}${needSaid(rule, activeValue(rule), lang, words)}`;
  return [
    { label: w.binds, value: bound.length === 0 ? words.everyVariant : bound.join(', ') },
    { label: w.needs, value: `${said} ${sources.cite(applied?.sources ?? [])}` },
    ...rule.values
      .filter((one) => !one.active)
      .map((one) => ({
        label: w.rival,
        value: `${needSaid(rule, one.value, lang, words)} ${sources.cite(one.sources)}`,
      })),
  ];
}

/** The verdict is the one that the rules give now, not the one that the file announces. */
function caseRow(one: CallCase, { call, lang, texts }: Composed): string[] {
  const words = texts.call;
  const { rules, variants } = call.content;
  const colon = lang === 'fr' ? ' : ' : ': ';
  const numbers = (keys: readonly string[]) =>
    keys.map((key) => `R${rules.findIndex((rule) => rule.key === key) + 1}`).join(', ');
  const { broken, unknown } = judgedCase(rules, one);
  const declared = Object.entries(one.declared).map(
    ([measure, value]) =>
      `${measures[measure as Measure].name[lang]}${colon}${measureSaid(measure as Measure, value, lang, words)}`,
  );
  const variant = variants.find((each) => each.key === one.variant)?.name[lang] ?? one.variant;
  const verdict = [
    broken.length === 0 ? words.caseKept : words.caseBroken(numbers(broken)),
    ...(unknown.length === 0 ? [] : [words.caseUnknown(numbers(unknown))]),
  ];
  return [`${variant}${colon}${one.says[lang]}`, declared.join(' ; '), verdict.join(' ')];
}

/** One article of a printed edition: its title without its number, and what it says; headings begin at level 1. */
export interface CallArticle {
  readonly title: string;
  readonly blocks: readonly PdfBlock[];
}

/** A whole edition as numbered articles, for its page and its PDF: what nobody knows is said in its place. */
export function callArticles(call: Call, lang: Lang, texts: EditionWords): CallArticle[] {
  const w = texts.print;
  const sources = sourceNumbers(w);
  const composed = { call, lang, sources, texts };
  const { effect, facts, conflicts, unknowns } = call.content;
  const label = texts.label;
  const articles = [
    ...(effect === null ? [] : [{ title: w.effect, blocks: [paragraph(effect[lang])] }]),
    { title: w.frame, blocks: [{ kind: 'facts', rows: frameRows(composed) } as const] },
    { title: w.regulation, blocks: regulationBlocks(composed) },
    ...variantArticle(composed),
    { title: w.criteria, blocks: criteriaBlocks(composed) },
    { title: w.scoring, blocks: scoringBlocks(composed) },
    ...indicatorArticle(composed),
    ...questionnaireArticle(composed),
    { title: w.pieces, blocks: pieceBlocks(composed) },
    ...ruleArticles(composed),
    ...aboutArticle(label.facts, facts, composed),
    ...aboutArticle(label.conflicts, conflicts, composed),
    ...aboutArticle(label.unknowns, unknowns, composed),
  ];
  const list = { kind: 'list', items: sources.list() } as const;
  return [...articles, { title: w.sources, blocks: [paragraph(w.sourcesLead), list] }];
}

const paragraph = (text: string): PdfBlock => ({ kind: 'paragraph', text });

function frameRows({ call, lang, texts }: Composed): PdfFact[] {
  const [w, label] = [texts.print, texts.label];
  const { parameters, territory } = call.content;
  const { completenessMonths, oneSignatoryPerStructure, ceilingKnown } = parameters;
  const ceiling = ceilingKnown ? label.noCeiling : w.unknown;
  const letters = { yes: w.one, no: w.several };
  const usual = auditDelays({});
  const days = (set: number | null | undefined, otherwise: number) =>
    set == null ? w.usualDays(otherwise) : w.days(set);
  return [
    { label: w.whom, value: territory[lang] },
    { label: w.kind, value: w[call.kind] },
    { label: label.opensOn, value: formatPartialDate(call.opens, lang) },
    ...(call.content.parameters.outsideAdvice
      ? [{ label: texts.advice.title, value: texts.advice.allowed }]
      : []),
    {
      label: label.closesOn,
      value:
        call.kind === 'permanent'
          ? label.noDeadline
          : [formatPartialDate(call.closes, lang), call.content.closesAt].filter(Boolean).join(', '),
    },
    { label: label.ceiling, value: call.numerusClausus === null ? ceiling : String(call.numerusClausus) },
    { label: label.validity, value: durationSaid(parameters, lang, texts.call) ?? w.unknown },
    {
      label: label.completeness,
      value: completenessMonths === null ? w.unknown : label.completenessMonths(completenessMonths),
    },
    {
      label: w.letters,
      value: oneSignatoryPerStructure === null ? w.unknown : letters[oneSignatoryPerStructure],
    },
    { label: w.firstSent, value: parameters.summaryFirst ? w.aSummary : w.fullFile },
    { label: w.visitReplyDays, value: days(parameters.visitReplyDays, replyDaysElse) },
    { label: w.replyDays, value: days(parameters.replyDays, usual.replyDays) },
    { label: w.auditReportDays, value: days(parameters.auditReportDays, usual.reportDays) },
    ...(parameters.monthlyMeetings ? [{ label: w.meetings, value: w.monthly }] : []),
  ];
}

/** Each paragraph gets its number, so that a letter can name it. */
function regulationBlocks({ call, lang, texts }: Composed): PdfBlock[] {
  const { regulation } = call.content;
  if (regulation === null) return [{ kind: 'note', text: texts.print.noRegulation }];
  return regulation[lang]
    .split(/\n\s*\n/)
    .filter((one) => one.trim() !== '')
    .map((one, rank) => paragraph(`§ ${rank + 1}. ${one.trim()}`));
}

function variantArticle({ call, lang, sources, texts }: Composed): CallArticle[] {
  const [w, words] = [texts.print, texts.call];
  const { variants } = call.content;
  if (variants.length === 0) return [];
  const items = variants.map((one) => {
    const given = one.given === null ? '' : `, ${words.given(formatNumber(one.given, lang))}`;
    return `${one.name[lang]}${lang === 'fr' ? ' : ' : ': '}${one.isLabel ? w.label : words.notALabel}${given} ${sources.cite(one.sources)}`;
  });
  return [{ title: w.variants, blocks: [{ kind: 'list', items }] }];
}

function criteriaBlocks({ call, lang, sources, texts }: Composed): PdfBlock[] {
  const w = texts.print;
  return call.content.criteria.flatMap((one): PdfBlock[] => [
    { kind: 'heading', level: 1, text: `${one.key}. ${one.name[lang]}` },
    paragraph(`${one.looksAt[lang]} ${sources.cite(one.sources)}`),
    ...(one.guidance === null
      ? []
      : [{ kind: 'heading', level: 2, text: w.guidance } as const, paragraph(one.guidance[lang])]),
    ...(one.questions.length === 0
      ? []
      : [
          paragraph(w.questions),
          { kind: 'list', items: one.questions.map((question) => question.ask[lang]) } as const,
        ]),
  ]);
}

function scoringBlocks({ call, lang, texts }: Composed): PdfBlock[] {
  const w = texts.print;
  const { criteria, scale, threshold, expertises } = call.content;
  const needed = expertises.length === 0 ? [] : [paragraph(w.expertises(expertises.join(', ')))];
  const said = (value: number) => formatNumber(value, lang);
  const isScored = scale !== null || criteria.some((one) => one.weight !== null);
  if (!isScored) return [paragraph(w.notScored), ...needed];
  const limit = (value: number | null) => (value === null ? w.noThreshold : said(value));
  const percent = lang === 'fr' ? ' %' : '%';
  const rows = criteria.map((one) => [
    `${one.key}. ${one.name[lang]}`,
    one.weight === null ? w.notWeighted : `${one.weight}${percent}`,
    limit(one.threshold),
  ]);
  const isWeighted = criteria.some((one) => one.weight !== null);
  return [
    paragraph(scale === null ? w.noScale : w.scale(said(scale.min), said(scale.max), said(scale.step))),
    {
      kind: 'table',
      caption: w.scoring,
      head: [w.criterion, w.weight, w.threshold],
      rows: [...rows, [w.whole, isWeighted ? `100${percent}` : w.notWeighted, limit(threshold)]],
    },
    ...needed,
  ];
}

function indicatorArticle({ call, lang, sources, texts }: Composed): CallArticle[] {
  const w = texts.print;
  const { indicators } = call.content;
  if (indicators.length === 0) return [];
  const head = [w.name, w.criterion, w.definition, w.unit, w.read];
  const rows = indicators.map((one) => [
    ...[one.name[lang], one.criterion, one.definition[lang], one.unit[lang], sources.cite(one.sources)],
  ]);
  return [{ title: w.indicators, blocks: [{ kind: 'table', caption: w.indicators, head, rows }] }];
}

function questionnaireArticle({ call, lang }: Composed): CallArticle[] {
  const rows = questionnaireSummary(call.content.questionnaire, lang);
  return rows.length === 0
    ? []
    : [{ title: fillingWords.questionnaire[lang], blocks: [{ kind: 'facts', rows }] }];
}

function pieceBlocks({ call, lang, sources, texts }: Composed): PdfBlock[] {
  const { pieces } = call.content;
  if (pieces.length === 0) return [paragraph(texts.print.none)];
  const colon = lang === 'fr' ? ' : ' : ': ';
  const items = pieces.map((one) => `${one.name[lang]}${colon}${one.why[lang]} ${sources.cite(one.sources)}`);
  return [{ kind: 'list', items }];
}

function aboutArticle(title: string, facts: readonly CallFact[], { lang, sources }: Composed): CallArticle[] {
  if (facts.length === 0) return [];
  const items = facts.map((fact) => {
    const date =
      fact.date === null ? '' : `${formatPartialDate(fact.date, lang)}${lang === 'fr' ? ' : ' : ': '}`;
    return `${date}${fact.said[lang]} ${sources.cite(fact.sources)}`;
  });
  return [{ title, blocks: [{ kind: 'list', items }] }];
}
