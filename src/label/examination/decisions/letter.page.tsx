// A decision that is notified with a letter template: choosing it, its text, its preview and its PDF.
import type { VNode } from 'preact';
import { type TemplateChoices, TextPreview, templateFaults, templateField } from '#intake/parts.tsx';
import {
  type LetterKind,
  type LetterTemplate,
  letterAsMail,
  letterWords,
  offeredTemplates,
  templatesPath,
} from '#intake/public.ts';
import { quoteScore } from '#jury/public.ts';
import { inLang, type Lang, type Said } from '#kit/base/i18n.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay, formatDay } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import { readValues } from '#kit/fields/submitted.ts';
import type { Question } from '#kit/forms/questions.tsx';
import type { Form } from '#kit/http/form.ts';
import type { Objection } from '#kit/http/objection.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { PdfDocument } from '#kit/pdf/pdf-document.ts';
import type { Candidature } from '../../candidature/candidatures/queries.ts';
import { type DecisionOutcome, decisionOutcomes } from '../../model/advice.rules.ts';
import { periodEnd } from '../../model/label-deadlines.rules.ts';
import { dossierScore } from '../scoring/results.queries.ts';
import { lastAppealDay } from './appeal-clock.rules.ts';
import { type DecisionText, letterKindOf, ownOutcome, periodOf } from './decision.rules.ts';
import { type ActFacts, actWords } from './document.component.ts';
import { decisionLetterWords } from './letter.messages.ts';
import { type ActDates, type ActLabels, appealLines, outcomeLines, reasonLines } from './mail.messages.ts';
import { actLabels } from './queries.ts';

/** Among the templates of the acting mandate's organisation. Only the kind that suits the outcome is shown and read. */
async function choicesField(visit: Visit): Promise<FormField<TemplateChoices>> {
  const templates = await offeredTemplates(visit.ctx, visit);
  const field = (kind: LetterKind): FormField<LetterTemplate | null> =>
    templateField(templates, kind).when('outcome', [
      ...decisionOutcomes.filter((one) => letterKindOf(one) === kind),
      ownOutcome,
    ]);
  return ask.group<TemplateChoices>({ awardTemplate: field('award'), refusalTemplate: field('refusal') });
}

export async function letterQuestions(visit: Visit): Promise<Question[]> {
  const { lang } = visit;
  const label = letterWords.templates[lang];
  const content = (
    <p>
      {decisionLetterWords.hint[lang]} <a href={visit.href(templatesPath)}>{label}</a>
    </p>
  );
  const choices = (await choicesField(visit)).parts.questions('', lang);
  return [...choices, { kind: 'note', name: 'templates', label, content }];
}

/** Null for the standard mail. */
export async function readLetter(
  visit: Visit,
  form: Form,
  outcome: DecisionOutcome | null,
): Promise<Result<LetterTemplate | null, Objection>> {
  const posted = { form, lang: visit.lang, today: civilDay(visit.ctx.now()) };
  const read = await readValues(await choicesField(visit), posted);
  if (!read.ok) return read;
  const faults = templateFaults(read.value);
  if (faults.length > 0) return refuse(...faults);
  return ok(outcome && read.value[`${letterKindOf(outcome)}Template`]);
}

type Decided = DecisionText & { readonly outcome: DecisionOutcome };

/** Of a decision that is signed at this moment. */
export function actDates({ call }: Candidature, text: Decided, at: Date): ActDates {
  const period = periodOf(text.outcome);
  const until = text.until ?? (period && periodEnd(call.content.parameters, period, civilDay(at)));
  return { at, until, appealUntil: lastAppealDay(at) };
}

interface Signing extends ActDates, ActLabels {
  readonly candidature: Candidature;
  readonly text: Decided;
  readonly signatory: Said;
  readonly issuer: string;
}

/** Whatever the template says, it is followed by the outcome and the ways to appeal (R421-5 CJA), and gives the reasons (L211-5 CRPA). */
export async function letterText(ctx: Ctx, template: LetterTemplate, signing: Signing): Promise<string> {
  const { lang } = template;
  const { candidature, text } = signing;
  const paragraphs = (lines: readonly Said[]): string => lines.map((one) => one[lang]).join('\n\n');
  const letter = letterAsMail(template, {
    beneficiary: candidature.carrier,
    project: candidature.title[lang],
    call: candidature.call.name[lang],
    funder: signing.issuer,
    reasons: paragraphs(reasonLines(candidature.call.content, text)),
    date: formatDay(signing.at, lang),
    score: quoteScore(await dossierScore(ctx, candidature.id), template),
    signatory: signing.signatory[lang],
  });
  return `${letter}\n\n${paragraphs([...outcomeLines(text.outcome, signing), ...appealLines(signing.appealUntil)])}`;
}

export function letterDocument(lang: Lang, { candidature, number, at }: ActFacts, text: string): PdfDocument {
  const w = inLang(actWords, lang);
  const title = decisionLetterWords.title[lang](number);
  return {
    standard: 'a-2a',
    lang,
    title,
    subtitle: candidature.title[lang],
    at,
    meta: [
      { label: w.date, value: formatDay(at, lang) },
      { label: w.carrier, value: candidature.carrier },
    ],
    blocks: [
      ...(candidature.standing === 'rehearsal' ? [{ kind: 'note', text: w.rehearsal } as const] : []),
      ...text.split(/\n\s*\n/).map((paragraph) => ({ kind: 'paragraph', text: paragraph }) as const),
    ],
    footer: title,
  };
}

/** The text that signing today would send. `signatory` names the last step of the chain. Null without a template. */
export async function letterPreview(
  { ctx, lang, viewer }: Visit,
  candidature: Candidature,
  draft: DecisionText,
  signatory: Said,
): Promise<VNode | null> {
  const { letter, outcome } = draft;
  if (!letter || !outcome) return null;
  const w = inLang(decisionLetterWords, lang);
  const text = { ...draft, outcome };
  const issuer = viewer.acting?.organisationName ?? '';
  const signing = { ...actDates(candidature, text, ctx.now()), candidature, text, signatory, issuer };
  const merged = await letterText(ctx, letter, { ...signing, ...(await actLabels(ctx, candidature, text)) });
  return (
    <TextPreview title={w.preview(letter.title)} lead={w.previewLead} text={merged} lang={letter.lang} />
  );
}
