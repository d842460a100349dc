// A list that covers the country is asked for its source on the page of its questions.
import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { withPauses } from '#kit/base/sequence.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { standardDate } from '#kit/dates/parse-date.ts';
import { TextField } from '#kit/forms/fields.tsx';
import { formWords } from '#kit/forms/messages.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { ChoiceFault } from '#kit/imports/answers.ts';
import type { ChoicesFormProps, FieldState } from '#kit/imports/choices-form.tsx';
import type { AskedQuestion } from '#kit/imports/questions.ts';
import type { Review } from '#kit/imports/review.ts';
import { perimeterCodes } from '#register/actors/places/perimeter.queries.ts';
import { importFaultWords, importWords } from '#register/actors/sources/messages.ts';
import { sourceFaults, sourceOf, withOwnFile } from '#register/actors/sources/rules.ts';
import { isOwnFile } from '../changes/edits.queries.ts';
import { columnsOf, locationReader, perimeterFields } from '../perimeter/questions.rules.ts';
import type { ImportNow } from '../queries.ts';
import { citeSource } from '../upload.actions.ts';
import { nationalWords } from './messages.ts';

const labels = {
  title: 'sTitle',
  publisher: 'sPublisher',
  url: 'sUrl',
  published: 'sPublished',
  licence: 'sLicence',
} as const;
const keys = Object.keys(labels) as (keyof typeof labels)[];

export const sourceFields: readonly string[] = keys.map((key) => `source-${key}`);

function SourceFields({ lang, one, field }: { lang: Lang; one: ImportNow; field: FieldState }): VNode {
  const w = inLang(importWords, lang);
  return (
    <section class="form" aria-labelledby="source">
      <h2 id="source">{nationalWords.title[lang]}</h2>
      <p>{nationalWords.why[lang]}</p>
      {keys.map((key) => (
        <TextField
          key={key}
          {...field}
          name={`source-${key}`}
          label={w[labels[key]]}
          value={isOwnFile(one) ? '' : (one.source[key] ?? '')}
          {...((key === 'published' || key === 'licence') && { optional: formWords.optional[lang] })}
          {...(key === 'published' && { hint: w.sPublishedHint })}
        />
      ))}
    </section>
  );
}

/** What is counted, of which year, and what becomes public. */
const caseQuestions = /^(?:summed|word|laureates|award|year-.*|visibility.*)$/;

function changesCase({ name, answer }: AskedQuestion): boolean {
  return perimeterFields.includes(name) ? answer !== 'leave' : caseQuestions.test(name);
}

/** Without a perimeter every row would enter the directory, so the preview cannot be skipped. */
export async function nationalParts(
  { ctx, lang }: Visit,
  one: ImportNow,
  review: Review,
): Promise<Pick<ChoicesFormProps, 'first' | 'confirm' | 'isInView'>> {
  const first = (field: FieldState): VNode => <SourceFields lang={lang} one={one} field={field} />;
  const perimeter = await perimeterCodes(ctx);
  if (perimeter.length === 0) return { first };
  const locate = locationReader(columnsOf(review), perimeter);
  let inside = 0;
  for await (const row of withPauses(review.rows)) inside += Number(locate(row).side === 'inside');
  const note = nationalWords.inside[lang](inside);
  return {
    first,
    isInView: changesCase,
    confirm: { label: nationalWords.import[lang], isEmpty: false, note },
  };
}

/** Gives the draft the source that was typed. Left blank, it is the team's own file. */
export async function saveSentSource(
  { ctx, viewer, lang }: Visit,
  one: ImportNow,
  answer: (field: string) => string,
): Promise<ChoiceFault[]> {
  const typed = Object.fromEntries(keys.map((key) => [key, answer(`source-${key}`)]));
  const isBlank = keys.every((key) => typed[key] === '');
  if (isBlank && isOwnFile(one)) return [];
  const published = standardDate(typed['published'] ?? '', lang) ?? typed['published'] ?? '';
  const { readOn, mark } = one.source;
  const today = civilDay(ctx.now());
  const team = viewer.acting?.organisationName ?? '';
  const named = { title: '', publisher: '', url: '', licence: '', ...typed, published, readOn, mark };
  const given = isBlank ? withOwnFile(named, one.fileName, team, today) : named;
  const faults = sourceFaults(given, today);
  const source = sourceOf(given);
  if (faults.length === 0 && keys.some((key) => source[key] !== one.source[key]))
    await citeSource(ctx, one, source);
  return faults.map(({ field, code }) => ({ field: `source-${field}`, sentence: importFaultWords[code] }));
}
