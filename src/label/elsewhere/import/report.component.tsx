// What an import replaces or leaves out, in words.

import type { VNode } from 'preact';
import { citedOutsideVote } from '#council/public.ts';
import { targetText } from '#evidence/public.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { markdownHtml } from '#kit/formats/markdown.ts';
import { emptyQuestionnaire, type Questionnaire } from '#kit/questionnaire/definition.ts';
import { followVersion, formerKeys, formerName } from '#kit/questionnaire/versions.ts';
import { Fact } from '#kit/ui/fact.tsx';
import { TypedText } from '#kit/ui/typed-text.tsx';
import type { CommitmentDraft } from '../../candidature/commitments/commitment-form.rules.ts';
import { resolutionWords } from '../../candidature/commitments/resolution.messages.ts';
import { figureText, type SaidFigure } from '../../candidature/dossier/figures/figure.component.tsx';
import type { DossierFile } from '../../candidature/downloads/dossier-file.rules.ts';
import { frozenFigure } from '../../candidature/filing/queries.ts';
import { linesBeyond } from '../../candidature/plan/lines.component.ts';
import { labelRequestWords } from '../../core/label-request.messages.ts';
import { type GovernanceContent, holders } from '../../model/governance.rules.ts';
import type { NamedLabel } from '../../model/label-request.rules.ts';
import type { TypedAnswers } from '../../model/questionnaire.rules.ts';
import type { Changes, Plan } from './changes.queries.ts';
import { type ImportReport, isSameWording, type ReportLine } from './fit.rules.ts';
import { importWords } from './messages.ts';

function joined(...parts: readonly (string | number | false | null | undefined)[]): string {
  return parts.filter(Boolean).join(', ');
}

function datedFigure(figure: SaidFigure, lang: Lang): string {
  return joined(
    figureText(figure, lang),
    figure.perimeter[lang],
    formatPartialDate(figure.asOf, lang),
    figure.source?.name,
  );
}

export function fileFigureText({ values, blankReason }: DossierFile['figures'][number], lang: Lang): string {
  const last = values.at(-1);
  if (!last) return blankReason ?? '';
  return datedFigure({ ...last, source: last.source && { name: last.source.publisher, url: null } }, lang);
}

export function commitmentLine(
  { owner, wording, amountCents, due, target, importedAsProposed }: CommitmentDraft,
  lang: Lang,
): ReportLine {
  const amount = amountCents !== null && formatAmount(amountCents, lang);
  return {
    name: owner,
    text: joined(
      wording[lang] ?? wording.fr,
      amount,
      due && formatPartialDate(due, lang),
      target && targetText(target, lang),
      importedAsProposed === true && resolutionWords.awaited[lang],
    ),
  };
}

export function seatLines({ seats }: GovernanceContent, lang: Lang): ReportLine[] {
  return seats.map((one) => ({
    name: one.college,
    text: joined(`${one.seats} × ${holders[one.holder][lang]}`, one.capacity, one.name),
  }));
}

/** The typed answers that have no place in `asked`: all of them by default. */
export function typedLines(
  typed: TypedAnswers | null | undefined,
  asked: Questionnaire = emptyQuestionnaire,
): ReportLine[] {
  const texts = typed ? followVersion(typed.under, asked, typed.texts, typed.lang) : {};
  return formerKeys(texts).map((key) => {
    const [name = '', ...lines] = (texts[formerName(key)] ?? '').split('\n');
    return { name, text: lines.join('\n') };
  });
}

function labelLines(label: NamedLabel | null | undefined, lang: Lang): ReportLine[] {
  return label ? [{ name: labelRequestWords.asked[lang], text: label.name[lang] }] : [];
}

function replacedLines(changes: Changes, lang: Lang): ReportLine[] {
  const { answers, figures, governance, questionnaire } = changes;
  const letters = [...changes.removedLetters, ...changes.addedLetters.flatMap((one) => one.before ?? [])];
  const votes = changes.votes.flatMap(({ before }) =>
    before?.state === 'in_force' ? citedOutsideVote(before) : [],
  );
  const kept = new Set(typedLines(questionnaire?.content).map((line) => JSON.stringify(line)));
  return [
    ...labelLines(changes.label?.before, lang),
    ...answers.map(({ name, before }) => ({
      name: name[lang],
      text: before?.blankReason ?? before?.text ?? '',
    })),
    ...figures.map(({ name, before }) => ({
      name: name[lang],
      text:
        before === null || typeof before === 'string'
          ? (before ?? '')
          : datedFigure(frozenFigure(before), lang),
    })),
    ...typedLines(questionnaire?.before).filter((line) => !kept.has(JSON.stringify(line))),
    ...(governance?.before ? seatLines(governance.before, lang) : []),
    ...(changes.plan ? linesBeyond(changes.plan.before, changes.plan.content, lang) : []),
    ...changes.commitments.flatMap(({ before }) => (before ? commitmentLine(before, lang) : [])),
    ...letters.map((one) => ({ name: one.structureName, text: one.body })),
    ...votes.map((one) => ({ name: one.assembly.name, text: one.wording[lang] })),
    ...changes.removedPieces.map((one) => ({ name: importWords.documents[lang], text: one.filename })),
  ].filter((line) => line.text !== '');
}

export function reportOf(file: DossierFile, plan: Plan, lang: Lang): ImportReport {
  const { answers, figures, documents } = plan.fit;
  return {
    replaced: replacedLines(plan.changes, lang),
    leftOut: [
      ...(plan.isLabelLeftOut ? labelLines(file.label, lang) : []),
      ...(plan.isPlanLeftOut ? linesBeyond(file.plan ?? null, null, lang) : []),
      ...answers.unplaced.map((one) => ({ name: one.name[lang], text: one.blankReason ?? one.text })),
      ...figures.unplaced.map((one) => ({ name: one.name[lang], text: fileFigureText(one, lang) })),
      ...documents.unplaced.flatMap(({ name, blankReason: text }) =>
        text ? { name: name[lang], text } : [],
      ),
      ...typedLines(file.questionnaire, plan.askedQuestionnaire),
      ...plan.refusedLetters.map((one) => ({
        name: one.structureName,
        text: importWords.secondLetter[lang],
      })),
    ],
    reworded: [...answers.placed, ...figures.placed, ...documents.placed]
      .filter(({ given, place }) => !isSameWording(given.name, place.name))
      .map(({ given, place }) => ({ name: place.name[lang], text: given.name[lang] })),
    moved: documents.unplaced.flatMap(({ name, files }) =>
      files.map((one) => ({ name: name[lang], text: one.filename })),
    ),
  };
}

export function Lines({ lines }: { readonly lines: readonly ReportLine[] }): VNode {
  return (
    <dl class="facts">
      {lines.map(({ name, text, isMarkdown }) => (
        <Fact key={name + text} term={name}>
          {isMarkdown ? (
            <div class="prose" dangerouslySetInnerHTML={{ __html: markdownHtml(text, { topHeading: 3 }) }} />
          ) : (
            <TypedText text={text} />
          )}
        </Fact>
      ))}
    </dl>
  );
}

export function Report({ report, lang }: { readonly report: ImportReport; readonly lang: Lang }): VNode {
  const w = inLang(importWords, lang);
  const parts = (['replaced', 'leftOut', 'reworded', 'moved'] as const).filter(
    (part) => report[part].length > 0,
  );
  return (
    <>
      {parts.map((part) => (
        <section key={part} aria-labelledby={part}>
          <h2 id={part}>{w[part]}</h2>
          <p>{w[`${part}Hint`]}</p>
          <Lines lines={report[part]} />
        </section>
      ))}
    </>
  );
}
