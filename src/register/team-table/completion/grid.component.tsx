// The form's questions as a table: a row for each organisation, which shows what is known and asks for the rest.
import type { ComponentChildren, VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatShortAmount } from '#kit/base/money.ts';
import { fieldsOf, type Question } from '#kit/forms/questions.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { type Column, DataTable } from '#kit/ui/data-table.tsx';
import { layers } from '#register/actors/core/vocabulary.rules.ts';
import { Logo } from '#register/actors/logos/logo.component.tsx';
import { completionWords } from './messages.ts';
import type { Organisation } from './queries.ts';
import { secureWebsite } from './rules.ts';

interface Grid {
  readonly visit: Visit;
  readonly organisations: readonly Organisation[];
  readonly year: number;
  readonly questions: readonly Question[];
}

export function gridQuestion(grid: Grid): Question {
  const { visit, questions } = grid;
  return {
    kind: 'custom',
    name: 'rows',
    label: completionWords.title[visit.lang],
    questions: fieldsOf(questions, visit.lang),
    draw: ({ ask }) => <Rows {...grid} ask={ask} />,
  };
}

const excerptMax = 160;

function Rows({
  visit,
  organisations,
  year,
  questions,
  ask,
}: Grid & { ask: (one: Question) => VNode }): VNode {
  const { lang } = visit;
  const w = inLang(completionWords, lang);
  const byName = new Map(questions.map((one) => [one.name, one]));
  const field = (column: string, { slug, name }: Organisation): VNode | undefined => {
    const question = byName.get(`${column}-${slug}`);
    return (
      question &&
      ask({ ...question, label: question.kind === 'tick' ? question.label : `${question.label}, ${name}` })
    );
  };
  const ifAsked = (
    column: string,
    head: string,
    cell?: (one: Organisation) => ComponentChildren,
  ): Column<Organisation> | false =>
    organisations.some(({ slug }) => byName.has(`${column}-${slug}`)) && {
      head,
      cell: cell ?? ((one) => field(column, one)),
    };
  const description = (one: Organisation): VNode => {
    const [text, code] =
      one.french === null || one.french === one.english ? [one.english, 'en'] : [one.french, 'fr'];
    const fields = [field('summary_fr', one), field('summary_en', one)];
    return (
      <>
        <small lang={code}>
          {text && text.length > excerptMax && !fields.some(Boolean) ? `${text.slice(0, excerptMax)}…` : text}
        </small>
        {fields}
      </>
    );
  };
  const website = (one: Organisation): VNode => (
    <>
      {secureWebsite(one) && (
        <a href={secureWebsite(one) ?? ''} target="_blank" rel="noreferrer" title={w.tryWebsite}>
          {secureWebsite(one)}
        </a>
      )}
      {field('works', one)}
      {field('website', one)}
    </>
  );
  return (
    <div class="form-grid">
      <DataTable
        caption={w.title}
        hideCaption
        dense
        rows={organisations}
        columns={[
          {
            head: w.organisation,
            cell: (one) => (
              <div class="logo-row">
                <Logo name={one.name} logo={one.logo} />
                <div>
                  <a href={visit.href(`/acteurs/${one.slug}`)}>{one.name}</a>{' '}
                  {one.isChampion && (
                    <span class="tag" data-state="champion">
                      {w.champion}
                    </span>
                  )}
                </div>
              </div>
            ),
          },
          ifAsked('logo', w.logo),
          { head: w.description, text: true, cell: description },
          { head: w.layer, cell: (one) => field('layer', one) ?? (one.layer && layers[one.layer][lang]) },
          {
            head: w.headcount(year),
            cell: (one) => field(`headcount_${year}`, one) ?? one.headcount?.[lang],
          },
          {
            head: w.raised(year),
            cell: (one) =>
              field(`raised_${year}`, one) ??
              (one.raisedCents !== null && w.inAll(formatShortAmount(one.raisedCents, lang))),
          },
          ifAsked('website', w.website, website),
          ifAsked('contact_email', w.address),
        ]}
      />
    </div>
  );
}
