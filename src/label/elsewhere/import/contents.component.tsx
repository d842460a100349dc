import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { type DossierFile, documentsIn } from '../../candidature/downloads/dossier-file.rules.ts';
import { planBlockWords } from '../../candidature/plan/block-words.rules.ts';
import { planLines } from '../../candidature/plan/lines.component.ts';
import type { ReportLine } from './fit.rules.ts';
import { importWords } from './messages.ts';
import { commitmentLine, fileFigureText, Lines, seatLines, typedLines } from './report.component.tsx';
import { centsOf } from './signed-file.rules.ts';

/** What a file holds, each part folded under its count. */
export function FileContents({ file, lang }: { readonly file: DossierFile; readonly lang: Lang }): VNode {
  const w = inLang(importWords, lang);
  const answers = file.answers.map((one) => ({
    name: one.name[lang],
    text: one.blankReason ?? one.text,
    isMarkdown: !one.blankReason,
  }));
  const parts: Record<string, readonly ReportLine[]> = {
    [w.answers]: [...answers, ...typedLines(file.questionnaire)],
    [w.figures]: file.figures.map((one) => ({ name: one.name[lang], text: fileFigureText(one, lang) })),
    ...(file.plan && { [planBlockWords.plan[lang]]: planLines(file.plan, lang) }),
    [w.governance]: file.governance ? seatLines(file.governance, lang) : [],
    [w.commitments]: file.commitments.map((one) =>
      commitmentLine(
        { ...one, amountCents: centsOf(one.amountCents), importedAsProposed: one.isProposed ?? false },
        lang,
      ),
    ),
    [w.letters]: file.letters.map((one) => ({
      name: one.structureName,
      text: formatDay(new Date(one.signedAt), lang),
    })),
    [w.votes]: file.votes.map((one) => ({ name: one.assembly, text: one.object })),
    [w.documents]: documentsIn(file).flatMap(({ name, files }) =>
      files.map((one) => ({ name: name[lang], text: one.filename })),
    ),
  };
  return (
    <section class="stack" data-gap="small" aria-labelledby="contents">
      <h2 id="contents">{w.contents}</h2>
      {Object.entries(parts).map(([title, all]) => {
        const lines = all.filter((one) => one.text !== '');
        if (lines.length === 0) return <p key={title}>{title} (0)</p>;
        return (
          <details key={title}>
            <summary>
              {title} ({lines.length})
            </summary>
            <Lines lines={lines} />
          </details>
        );
      })}
    </section>
  );
}
