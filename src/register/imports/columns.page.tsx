import { inLang } from '#kit/base/i18n.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { redirect } from '#kit/http/answers.ts';
import type { Form } from '#kit/http/form.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { type ChoiceFault, sentColumns, valueField } from '#kit/imports/answers.ts';
import { ChoicesForm, type ChoiceView, ReadingForm } from '#kit/imports/choices-form.tsx';
import { choiceFaultWords } from '#kit/imports/messages.ts';
import { type ChosenRow, rowFilter } from '#kit/imports/rows.ts';
import { type Choices, fieldOf, type ImportTarget } from '#kit/imports/target.ts';
import { unknownValues, withValues } from '#kit/imports/values.ts';
import { sheetFaultSentence } from '#kit/tables/messages.ts';
import { SheetFault } from '#kit/tables/sheet.ts';
import { page } from '#kit/ui/page.tsx';
import { inAMoment } from '../core/progress.page.ts';
import { codesOf } from '../core/vocabulary.rules.ts';
import { mayImport } from '../model/import-row.rules.ts';
import { inclusionContent, inclusionReasons } from '../model/inclusion.rules.ts';
import { importWords } from '../sources/messages.ts';
import { openQuestions } from './choice-faults.messages.ts';
import { actorsTargetOf, rowsOfFile } from './choices.actions.ts';
import { draftChoices, type EarlierChoices, earlierChoices } from './choices.queries.ts';
import { type AskedReading, looksLikeFacts, proposeChoices } from './choices.rules.ts';
import { previewFacts } from './facts.actions.ts';
import { factsTarget } from './facts-target.rules.ts';
import { FileNotes, SameFile } from './file-notes.component.tsx';
import { importCrumbs, importsPath, ownImport } from './layout.page.tsx';
import { judgeImport } from './preview.actions.ts';
import { type ImportNow, importOfFile } from './queries.ts';
import { ActorsQuestions, FactsQuestions } from './questions.component.tsx';
import { importStepsWords } from './steps.messages.ts';

interface Draft {
  readonly one: ImportNow;
  readonly actors: ImportTarget;
  readonly earlier: readonly EarlierChoices[];
}

async function ownDraft(visit: Visit): Promise<Draft> {
  const one = await ownImport(visit);
  return { one, actors: await actorsTargetOf(visit.ctx), earlier: await earlierChoices(visit.ctx, one) };
}

/** What the file holds: what a file with the same headings held, else what its headings suggest. */
function likeliestTarget({ one, actors, earlier }: Draft): ImportTarget {
  const [asFacts, asActors] = [factsTarget, actors].map((target) =>
    proposeChoices(target, one.seen.sheets, {}, earlier),
  );
  if (!asFacts || !asActors) return actors;
  const same = earlier.find((last) =>
    [asFacts, asActors].some(({ follows, isSameList }) => isSameList && follows === last),
  );
  return (same ? same.target === factsTarget.name : looksLikeFacts(asFacts.choices, asActors.choices, actors))
    ? factsTarget
    : actors;
}

/** The rows that the choices keep, or why there are none. */
export async function keptRows(
  { ctx }: Visit,
  one: ImportNow,
  target: ImportTarget,
  choices: Choices,
): Promise<Result<ChosenRow[], ChoiceFault>> {
  try {
    const rows = await rowsOfFile(ctx, one, target, choices);
    if (rows.length === 0) return refuse({ field: null, sentence: choiceFaultWords.NO_ROW_BELOW });
    const kept = rows.filter(rowFilter(choices.columns));
    return kept.length > 0
      ? ok(kept)
      : refuse({ field: 'filterValues', sentence: choiceFaultWords.NO_ROW_KEPT });
  } catch (error) {
    if (!(error instanceof SheetFault)) throw error;
    return refuse({
      field: null,
      sentence: { fr: sheetFaultSentence(error, 'fr'), en: sheetFaultSentence(error, 'en') },
    });
  }
}

/** GET /acteurs/imports/:id/colonnes?contenu=&feuille=&entete=: every choice about a file, as made, remembered or suggested. */
export const showColumns: Screen = async (visit) => {
  const draft = await ownDraft(visit);
  const { one, actors, earlier } = draft;
  if (!mayImport(one.state, 'judge')) return redirect(visit, `${importsPath}/${one.id}`);
  const query = visit.url.searchParams;
  const made = await draftChoices(visit.ctx.db, one);
  const named = query.get('contenu') ?? made?.target;
  const target = [actors, factsTarget].find(({ name }) => name === named) ?? likeliestTarget(draft);
  const sheetName = query.get('feuille') ?? made?.sheet;
  // The header's line belongs to the sheet on which it was chosen.
  const line = (query.get('depuis') ?? sheetName) === sheetName ? Number(query.get('entete')) : 0;
  const asked: AskedReading = {
    sheet: sheetName,
    headerLine: line || (made?.sheet === sheetName ? made?.headerLine : 0),
  };
  const { sheet, choices: proposed, follows } = proposeChoices(target, one.seen.sheets, asked, earlier);
  const isMade =
    made?.target === target.name && made.sheet === sheet.name && made.headerLine === proposed.headerLine;
  const isConfidential =
    query.has('confidentiel') || made?.answers['confidential'] || proposed.answers['confidential'];
  const confidential = isConfidential ? 'yes' : '';
  const choices = isMade ? made : { ...proposed, answers: { ...proposed.answers, confidential } };
  const hasValues = choices.columns.some((column) => fieldOf(target, column)?.vocabulary);
  const rows = hasValues || query.has('questions') ? await keptRows(visit, one, target, choices) : ok([]);
  const unknown = unknownValues(target, choices, rows.ok ? rows.value : []);
  const view = {
    target,
    sheet,
    unknown,
    choices: withValues(target, choices, unknown, [choices, ...earlier]),
  };
  const faults = query.has('questions')
    ? [...openQuestions(target, sheet, choices), ...(rows.ok ? [] : rows.refusals)]
    : [];
  return draw(visit, draft, view, { faults, follows });
};

function answersOf(target: ImportTarget, form: Form): Choices['answers'] {
  if (target === factsTarget)
    return Object.fromEntries(
      ['factType', 'undisclosed', 'confidential'].map((name) => [name, form.text(name).slice(0, 40)]),
    );
  const reason = codesOf(inclusionReasons).find((one) => one === form.text('reason'));
  return {
    kind: form.text('kind').slice(0, 40),
    inclusion: reason ? inclusionContent(reason, form.text('reasonOf')) : '',
  };
}

/** POST: asks what is still open, or reads every row with these choices and shows the preview. Nothing enters the register. */
export const postColumns: Screen = async (visit) => {
  const draft = await ownDraft(visit);
  const { one, actors, earlier } = draft;
  if (one.seen.sheets.length === 0) return redirect(visit, `${importsPath}/${one.id}`);
  const form = await visit.form();
  const target = form.text('contenu') === factsTarget.name ? factsTarget : actors;
  const asked = { sheet: form.text('feuille'), headerLine: Number(form.text('entete')) };
  const { sheet, choices: proposed } = proposeChoices(target, one.seen.sheets, asked);
  const sent = {
    ...proposed,
    columns: sentColumns(target, sheet, proposed.headerLine, form),
    answers: answersOf(target, form),
  };
  const rows = await keptRows(visit, one, target, sent);
  const unknown = unknownValues(target, sent, rows.ok ? rows.value : []);
  // A program that does not send `contenu` knows nothing of values: they are left out and reported, and nothing is created.
  const asksValues = form.text('contenu') !== '';
  const choices = asksValues
    ? withValues(target, sent, unknown, earlier, (value) => form.values[valueField(value)])
    : sent;
  const faults = [...openQuestions(target, sheet, choices), ...(rows.ok ? [] : rows.refusals)];
  if (
    (form.text('filterColumn') || form.text('filterValues')) &&
    !choices.columns.some((column) => column.keep)
  )
    faults.push({ field: 'filterValues', sentence: choiceFaultWords.FILTER_INCOMPLETE });
  const unseen = unknown.find((value) => form.values[valueField(value)] === undefined);
  if (asksValues && unseen) faults.push({ field: valueField(unseen), sentence: choiceFaultWords.newValues });
  if (faults.length === 0 && rows.ok) {
    const preview = target === factsTarget ? previewFacts : judgeImport;
    const done = await inAMoment(preview(visit.ctx, visit.viewer, one.id, choices, rows.value));
    if (done === 'later' || done.ok) return redirect(visit, `${importsPath}/${one.id}`);
    faults.push({ field: null, sentence: importStepsWords.NO_LONGER_A_DRAFT });
  }
  const typed = {
    filterColumn: form.text('filterColumn'),
    filterValues: form.text('filterValues'),
    reasonOf: form.text('reasonOf'),
  };
  return draw(visit, draft, { target, sheet, choices, unknown }, { faults, typed });
};

interface Shown {
  readonly faults: readonly ChoiceFault[];
  readonly follows?: EarlierChoices;
  /** Set when the form was sent. */
  readonly typed?: Form['values'];
}

async function draw(
  visit: Visit,
  { one, actors }: Draft,
  view: ChoiceView,
  { faults, follows, typed }: Shown,
): Promise<Response> {
  const { lang } = visit;
  const w = inLang(importStepsWords, lang);
  const i = inLang(importWords, lang);
  const path = `${importsPath}/${one.id}/colonnes`;
  const Questions = view.target === factsTarget ? FactsQuestions : ActorsQuestions;
  const remembered = follows?.isSameSource ? w.remembered : w.rememberedHeadings;
  return page(visit, {
    title: w.columnsTitle,
    heading: { kicker: `${i.number(one.number)}, ${one.source.title}`, lead: w.columnsLead },
    status: typed ? 422 : 200,
    crumbs: importCrumbs(visit, { path: `${importsPath}/${one.id}`, label: i.number(one.number) }),
    body: (
      <>
        <SameFile visit={visit} before={await importOfFile(visit.ctx, one.territoryId, one.fileSha256)} />
        <section class="stack" aria-labelledby="reading">
          <h2 id="reading">{w.howRead}</h2>
          <FileNotes visit={visit} seen={one.seen} />
          <ReadingForm
            visit={visit}
            path={path}
            hidden={view.choices.answers['confidential'] ? { confidentiel: 'yes' } : {}}
            view={view}
            targets={[actors, factsTarget]}
            sheets={one.seen.sheets}
          />
        </section>
        {!typed && <p>{follows ? remembered(i.on(formatDay(follows.at, lang))) : w.guessed}</p>}
        <ChoicesForm
          visit={visit}
          path={path}
          view={view}
          faults={faults}
          typed={typed}
          questions={(field) => <Questions lang={lang} view={view} field={field} />}
        />
      </>
    ),
  });
}
