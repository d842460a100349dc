import { inLang, type Said } from '#kit/base/i18n.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { redirect } from '#kit/http/answers.ts';
import { type Form, formOf } from '#kit/http/form.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import {
  type ChoiceFault,
  changesSeparator,
  isAboutHeader,
  questionFault,
  sentColumns,
} from '#kit/imports/answers.ts';
import { choicesPage } from '#kit/imports/choices-page.tsx';
import { choicesSeen, undoesOtherChoices } from '#kit/imports/choices-seen.ts';
import { samplesOf } from '#kit/imports/column-values.ts';
import { choiceWords, importRefusals } from '#kit/imports/messages.ts';
import { sampleRows } from '#kit/imports/propose.ts';
import { skipsPage } from '#kit/imports/questions.ts';
import { answeredChoices, type Given, hasColumns, type Review, reviewChoices } from '#kit/imports/review.ts';
import type { ChosenRows } from '#kit/imports/rows.ts';
import { withoutNameLinks } from '#kit/imports/rows.ts';
import { type Choices, type ImportTarget, noHeader } from '#kit/imports/target.ts';
import { firstRowField } from '#kit/imports/unclear-columns/first-row.ts';
import { progressField } from '#kit/jobs/job-request.ts';
import { redirectProgramsTo, reportProgress } from '#kit/jobs/progress.ts';
import { storeSheetRows } from '#kit/tables/stored-rows.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { actorFinder, actorIndex } from '#register/actors/actors/finder.queries.ts';
import { territoryUrl } from '#register/actors/core/territory.page.ts';
import { codesOf } from '#register/actors/core/vocabulary.rules.ts';
import { mayImport } from '#register/actors/model/import-row.rules.ts';
import { inclusionContent, inclusionReasons } from '#register/actors/model/inclusion.rules.ts';
import { perimeterCodes } from '#register/actors/places/perimeter.queries.ts';
import { importWords } from '#register/actors/sources/messages.ts';
import { takeImportTurn } from './batches/job.page.ts';
import { askAboutLaureates, askAboutRanks, elsewhereIn, looksNational } from './benchmark/questions.rules.ts';
import { askAidInTotals } from './changes/aid-in-totals.rules.ts';
import { askLaterRefusals } from './changes/mail-refusals.queries.ts';
import { isPublicFile, withOwnSlugsOnly, withPublicSources } from './changes/other-site.rules.ts';
import { faultsOf } from './choice-faults.messages.ts';
import { actorsTargetOf, rowsOfFile, thisYear } from './choices.actions.ts';
import { draftChoices, type EarlierChoices, earlierChoices, publishedTagColumns } from './choices.queries.ts';
import { type AskedReading, proposeChoices, repeatsCompanies } from './choices.rules.ts';
import { askAboutDues } from './dues/questions.page.ts';
import { firstFactsChoices } from './facts/first-choices.rules.ts';
import { askSmallRounds } from './facts/small-rounds.rules.ts';
import { townContext } from './facts/towns.queries.ts';
import { previewFacts } from './facts.actions.ts';
import { askAboutFacts } from './facts-questions.rules.ts';
import { factsTarget } from './facts-target.rules.ts';
import { FileNotes, SameFile } from './file-notes.component.tsx';
import { withoutGain } from './headline/rules.ts';
import { askDefaultKind } from './kinds/default-kind.rules.ts';
import { askWhoCounts } from './kinds/questions.rules.ts';
import { importCrumbs, importsPath, ownImport } from './layout.page.tsx';
import { askLinkTargets, proposeLinks } from './links/questions.page.ts';
import { applyAsPreviewed, previewAsks } from './national/apply.page.ts';
import { nationalWords } from './national/messages.ts';
import { nationalParts, saveSentSource, sourceFields } from './national/source.page.tsx';
import { finalColumns, withLeftOver, withPrivateColumns } from './new-columns.rules.ts';
import { perimeterOffer } from './perimeter/offer.page.tsx';
import { askPerimeter } from './perimeter/questions.rules.ts';
import { judgeImport } from './preview.actions.ts';
import { looksLikeFacts } from './proposals/file-content.rules.ts';
import { peopleFilePage } from './proposals/people.page.tsx';
import { looksLikePeople } from './proposals/people.rules.ts';
import { privateAmountNotes } from './proposals/private-amounts.rules.ts';
import { type ImportNow, importOfFile } from './queries.ts';
import { ActorsQuestions, FactsQuestions } from './questions.component.tsx';
import { importStepsWords } from './steps.messages.ts';
import { changeSeparator } from './upload.page.tsx';
import { carriedAnswers } from './versions/answers.rules.ts';
import { askReplaced } from './versions/question.page.ts';
import { correctedList, replacesField } from './versions/replaced.rules.ts';
import { askTags, askVisibility } from './visibility/questions.rules.ts';
import { citesPublicSource } from './visibility/rules.ts';
import { privateTagsNotices, withEarlierTags } from './visibility/tags.page.tsx';

interface Draft {
  readonly one: ImportNow;
  readonly actors: ImportTarget;
  readonly earlier: readonly EarlierChoices[];
  /** Null before its first preview. */
  readonly made: Choices | null;
}

async function ownDraft(visit: Visit): Promise<Draft> {
  const asked = await ownImport(visit);
  const one = (await takeImportTurn(visit, asked)) ? await ownImport(visit) : asked;
  reportProgress(visit.ctx, 'reading');
  const made = await draftChoices(visit.ctx.db, one);
  return {
    one,
    made: made && withoutGain(made),
    actors: await actorsTargetOf(visit.ctx, one.source.published),
    earlier: await earlierChoices(visit.ctx, one),
  };
}

/** What the file holds: what a file with the same headings held, else what its columns suggest. */
async function likeliestTarget(
  { ctx }: Visit,
  { one, actors, earlier }: Draft,
): Promise<ImportTarget | 'people'> {
  const [asFacts, asActors] = [factsTarget, actors].map((target) =>
    proposeChoices(target, one.seen.sheets, {}, earlier),
  );
  if (!asFacts || !asActors) return actors;
  const same = earlier.find((last) =>
    [asFacts, asActors].some(({ follows, isSameList }) => isSameList && follows === last),
  );
  if (same) return same.target === factsTarget.name ? factsTarget : actors;
  if (looksLikePeople(asActors)) return 'people';
  if (repeatsCompanies(asFacts.sheet, asFacts.choices)) return factsTarget;
  if (!looksLikeFacts(asFacts, asActors.choices, actors, true)) return actors;
  const { sheet, choices } = asActors;
  const nameAt = choices.columns.findIndex(({ field }) => field === 'name');
  const index = await actorIndex(ctx);
  const names = samplesOf(sampleRows(sheet, choices.headerLine), nameAt).map(withoutNameLinks);
  const namesListed = nameAt < 0 || names.some((name) => index.named(name).length > 0);
  return looksLikeFacts(asFacts, choices, actors, namesListed) ? factsTarget : actors;
}

type ChosenFile = Pick<Review, 'target' | 'sheet' | 'choices'>;

async function reviewList(
  { ctx }: Visit,
  one: ImportNow,
  file: ChosenFile,
  given: Given,
  rows?: Promise<ChosenRows>,
): Promise<Review> {
  const { form } = given;
  const read = await reviewChoices(
    file,
    () => rows ?? rowsOfFile(ctx, one, file.target, file.choices),
    given,
  );
  const facts =
    file.target === factsTarget
      ? await askAboutFacts(read, thisYear(ctx), await actorFinder(ctx), !form, await townContext(ctx))
      : undefined;
  const review = await askReplaced(
    ctx,
    one,
    facts ?? (await withEarlierTags(ctx, one, await askLaterRefusals(ctx, read))),
  );
  const perimeter = await perimeterCodes(ctx);
  if (!facts) {
    await askWhoCounts(review);
    await askSmallRounds(review, await elsewhereIn(review, perimeter));
    await askDefaultKind(review);
    await askAidInTotals(review);
    askLinkTargets(review);
    await askAboutRanks(review);
    askAboutLaureates(review, one.fileName, one.source.title);
  }
  await askVisibility(review, citesPublicSource(one.source));
  const index = perimeter.length > 0 ? await actorIndex(ctx) : null;
  return askPerimeter(review, {
    perimeter,
    companies: facts?.companies,
    areColumnsSent: hasColumns(form) && !skipsPage(form),
    title: `${one.fileName} ${one.source.title}`,
    isListed: (name) => index?.named(name).some(({ state }) => state !== 'withdrawn') ?? false,
  });
}

export async function reviewOf(
  visit: Visit,
  one: ImportNow,
  file: ChosenFile,
  given: Given,
  rows?: Promise<ChosenRows>,
): Promise<Review> {
  return askAboutDues(visit, one, await reviewList(visit, one, file, given, rows));
}

/** The list that a file replaces is known only once it is reviewed. It is then reviewed with that list's answers. */
async function shownReview(
  visit: Visit,
  { one, earlier }: Draft,
  file: ChosenFile,
  rows?: Promise<ChosenRows>,
  given: Given = { made: file.choices, earlier },
): Promise<Review> {
  const review = await reviewOf(visit, one, file, given, rows);
  const answers = review.questions.answers();
  const replaced = correctedList(answers) ?? answers[replacesField];
  const last = replaced && earlier.find(({ id }) => id === replaced);
  if (!last) return review;
  // A version that is dated another year does not take the years of the last one's figures.
  const [was, is] = [last.published, one.source.published].map((day) => day?.slice(0, 4));
  const age = was && is && was !== is ? Infinity : visit.ctx.now().getTime() - last.at.getTime();
  const carried = carriedAnswers(last, file.choices.columns, age);
  const differs = review.questions.asked.some(
    ({ name, answer, isSuggested }) => name in carried && !(isSuggested && answer === carried[name]),
  );
  return differs ? reviewOf(visit, one, file, { ...given, carried }, rows) : review;
}

interface SuggestedFile {
  readonly file: ChosenFile;
  readonly follows?: EarlierChoices;
  /** Its rows, if they were read for the suggestion. */
  readonly rows?: Promise<ChosenRows>;
}

/** A new list of organisations, with private columns suggested for what no field keeps. */
async function firstList(
  visit: Visit,
  draft: Draft,
  { file, follows }: SuggestedFile,
): Promise<SuggestedFile> {
  const { target } = file;
  const reading = rowsOfFile(visit.ctx, draft.one, target, file.choices);
  // The review says why the rows cannot be read.
  const rows = await reading.catch(() => storeSheetRows([]));
  const hasLinks = file.choices.columns.some(({ field }) => field?.startsWith('link_'));
  const index = hasLinks ? await actorIndex(visit.ctx) : null;
  const isListed = (name: string): boolean => Boolean(index?.named(name).length);
  const suggested = await withPrivateColumns(withPublicSources(file.choices), rows, {
    target,
    follows,
    records: file.sheet.unpacked?.records,
    reserved: citesPublicSource(draft.one.source) ? [] : await publishedTagColumns(visit.ctx),
    isListed,
  });
  const choices = isPublicFile(suggested)
    ? withOwnSlugsOnly(suggested, rows, {
        url: territoryUrl(visit),
        slugs: (await actorIndex(visit.ctx)).slugs(),
      })
    : await proposeLinks(visit.ctx, suggested, rows, { target, follows });
  return { file: { ...file, choices }, follows, rows: reading };
}

/** The choices that the page opens with: as made, remembered or suggested. */
async function suggestedFile(
  visit: Visit,
  draft: Draft,
  target: ImportTarget,
  asked: AskedReading,
  isAskedConfidential: boolean,
): Promise<SuggestedFile> {
  const { one, actors, earlier, made } = draft;
  const sheetName = asked.sheet ?? made?.sheet;
  const headerLine = asked.headerLine || (made?.sheet === sheetName ? made?.headerLine : 0);
  const reading = { sheet: sheetName, headerLine };
  const { sheet, choices: proposed, follows } = proposeChoices(target, one.seen.sheets, reading, earlier);
  const isMade =
    made?.target === target.name && made.sheet === sheet.name && made.headerLine === proposed.headerLine;
  const isConfidential =
    isAskedConfidential || made?.answers['confidential'] || proposed.answers['confidential'];
  const confidential = isConfidential ? 'yes' : '';
  const first = target === factsTarget ? firstFactsChoices(actors, sheet, proposed, follows) : proposed;
  const choices = isMade
    ? { ...made, columns: made.columns.map((column) => column.undated ?? column) }
    : { ...first, answers: { ...first.answers, confidential } };
  const suggested = { file: { target, sheet, choices }, follows };
  return isMade || target === factsTarget ? suggested : firstList(visit, draft, suggested);
}

async function targetOf(visit: Visit, draft: Draft, asked: string | null): Promise<ImportTarget | 'people'> {
  const named = asked || draft.made?.target;
  return [draft.actors, factsTarget].find(({ name }) => name === named) ?? likeliestTarget(visit, draft);
}

/** What a post without the page leaves out is as the page would propose it, from this draft or from the list's last version. */
function postedReview(visit: Visit, draft: Draft, file: ChosenFile, form: Form): Promise<Review> {
  const { one, earlier, made } = draft;
  const { target, choices } = file;
  const asked = { sheet: choices.sheet, headerLine: choices.headerLine };
  const proposed =
    made?.target === target.name ? made : proposeChoices(target, one.seen.sheets, asked, earlier).choices;
  const confidential = form.values['confidential'] ?? proposed.answers['confidential'];
  const answers = confidential ? { ...choices.answers, confidential } : choices.answers;
  const given = { form, earlier, made: { ...choices, answers: proposed.answers } };
  return shownReview(visit, draft, { ...file, choices: { ...choices, answers } }, undefined, given);
}

/** A kind, a year or a visibility that only became a question with the columns just sent is shown before it counts. */
function unseenFaults({ questions }: Review): ChoiceFault[] {
  return questions.asked
    .filter(
      ({ name, isSuggested }) =>
        isSuggested &&
        /^(?:kind$|tags$|year-|dues-|linkTargets-|visibility|(?:large|old)Companies$|\w+InTotals$)/.test(
          name,
        ),
    )
    .map(({ name }) => questionFault(name));
}

/** GET /acteurs/imports/:id/colonnes?contenu=&feuille=&entete=: every choice about a file, as made, remembered or suggested. */
export const showColumns: Screen = async (visit) => {
  const draft = await ownDraft(visit);
  const { one, made } = draft;
  if (!mayImport(one.state, 'judge')) return redirect(visit, `${importsPath}/${one.id}`);
  const query = visit.url.searchParams;
  const target = await targetOf(visit, draft, query.get('contenu'));
  if (target === 'people') return peopleFilePage(visit, one);
  const sheet = query.get('feuille') ?? made?.sheet;
  // The header's line belongs to the sheet on which it was chosen.
  const headerLine = (query.get('depuis') ?? sheet) === sheet ? Number(query.get('entete')) : 0;
  const asked = { sheet, headerLine };
  const { file, follows, rows } = await suggestedFile(visit, draft, target, asked, query.has('confidentiel'));
  const review = await shownReview(visit, draft, file, rows);
  return draw(visit, draft, review, { faults: query.has('questions') ? faultsOf(review) : [], follows });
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

/** The page suggested its years before it knew the source's date, and no figure is later than its source. */
function withSourceYear(form: Form, published: string | null): Form {
  const year = published?.slice(0, 4);
  const values = { ...form.values };
  for (const [name, value] of Object.entries(values))
    if (year && name.startsWith('year-') && Number(value) > Number(year)) values[name] = year;
  return { ...form, values };
}

/** POST: asks what is still open, or reads every row with these choices and shows the preview. Nothing enters the register. */
export const postColumns: Screen = async (visit) => {
  const sent = await visit.form();
  const before = sourceFields.some((name) => name in sent.values) && (await ownImport(visit));
  const sourceFaults = before ? await saveSentSource(visit, before, (name) => sent.text(name)) : [];
  const draft = await ownDraft(visit);
  const { one, actors, earlier } = draft;
  const isRedated = before && !skipsPage(sent) && before.source.published !== one.source.published;
  const form = isRedated ? withSourceYear(sent, one.source.published) : sent;
  if (one.seen.sheets.length === 0) return redirect(visit, `${importsPath}/${one.id}`);
  if (changesSeparator(form) && mayImport(one.state, 'judge')) return changeSeparator(visit, one, form);
  const named = form.text('contenu') || (hasColumns(form) ? actors.name : null);
  const target = await targetOf(visit, draft, named);
  if (target === 'people') return peopleFilePage(visit, one, 422);
  const sheetName = form.text('feuille');
  const sentLine = form.text(firstRowField) === 'data' ? noHeader : Number(form.text('entete'));
  const line = (form.text('depuis') || sheetName) === sheetName ? sentLine : 0;
  const { sheet, choices: proposed } = proposeChoices(target, one.seen.sheets, {
    sheet: sheetName,
    headerLine: line,
  });
  if (!isAboutHeader(form, sheet, proposed.headerLine)) {
    const query = new URLSearchParams({
      contenu: target.name,
      feuille: sheet.name,
      entete: String(proposed.headerLine),
    });
    if (form.text('confidential')) query.set('confidentiel', 'yes');
    return redirect(visit, `${importsPath}/${one.id}/colonnes?${query}`);
  }
  const asked = { sheet: sheetName || undefined, headerLine: line };
  const chosen = hasColumns(form)
    ? {
        target,
        sheet,
        choices: { ...proposed, columns: sentColumns(target, sheet, proposed.headerLine, form) },
      }
    : (await suggestedFile(visit, draft, target, asked, false)).file;
  const file = { ...chosen, choices: { ...chosen.choices, answers: answersOf(target, form) } };
  const review = await (skipsPage(form)
    ? postedReview(visit, draft, file, form)
    : reviewOf(visit, one, file, { form, earlier }));
  const faults = [...sourceFaults, ...faultsOf(review), ...(skipsPage(form) ? [] : unseenFaults(review))];
  if (faults.length > 0) return draw(visit, draft, review, { faults, sent: form });
  const refused = (sentence: Said): Promise<Response> =>
    draw(visit, draft, review, { faults: [{ field: null, sentence }], sent: form });
  const wanted = await finalColumns(await withLeftOver(review, answeredChoices(review)), review.rows);
  if (mayImport(one.state, 'judge') && undoesOtherChoices(form, draft.made, wanted))
    return refused(importRefusals.CHOICES_CHANGED);
  const preview = target === factsTarget ? previewFacts : judgeImport;
  redirectProgramsTo(visit, `${importsPath}/${one.id}`);
  const done = await preview(visit.ctx, visit.viewer, one.id, wanted, review.rows);
  if (!done.ok) return refused(importStepsWords.NO_LONGER_A_DRAFT);
  const previewed = form.text('act') === 'import' && !skipsPage(form) && (await ownImport(visit));
  if (previewed && !(await previewAsks(visit, previewed))) await applyAsPreviewed(visit, previewed);
  return redirect(visit, `${importsPath}/${one.id}`);
};

/** The page of choices, as the answer to an upload that leaves questions open. */
export async function refuseUpload(visit: Visit, one: ImportNow, review: Review): Promise<Response> {
  const draft = {
    one,
    actors: await actorsTargetOf(visit.ctx, one.source.published),
    earlier: [],
    made: null,
  };
  return draw(visit, draft, review, { faults: faultsOf(review), sent: formOf(new URLSearchParams()) });
}

interface Shown {
  readonly faults: readonly ChoiceFault[];
  readonly follows?: EarlierChoices;
  /** Set when the form was sent. */
  readonly sent?: Form;
}

async function draw(
  visit: Visit,
  { one, actors, made }: Draft,
  view: Review,
  { faults, follows, sent }: Shown,
): Promise<Response> {
  const { lang } = visit;
  const w = inLang(importStepsWords, lang);
  const i = inLang(importWords, lang);
  const path = `${importsPath}/${one.id}/colonnes`;
  const Questions = view.target === factsTarget ? FactsQuestions : ActorsQuestions;
  const remembered = follows?.isSameSource ? w.remembered : w.rememberedHeadings;
  const other = view.target === factsTarget ? actors : factsTarget;
  const otherQuery = new URLSearchParams({ contenu: other.name, feuille: view.sheet.name });
  if (view.choices.answers['confidential']) otherQuery.set('confidentiel', 'yes');
  const notes = privateAmountNotes(view);
  const isNational = await looksNational(view);
  // Its answer counts if the source that is given with it is public.
  if (isNational) askTags(view);
  return choicesPage(visit, {
    ...(isNational && (await nationalParts(visit, one, view))),
    title: isNational ? nationalWords.page[lang] : undefined,
    firstFields: sourceFields,
    kicker: one.source.title,
    crumbs: importCrumbs(visit, { path: `${importsPath}/${one.id}`, label: i.number(one.number) }),
    review: view,
    seen: one.seen,
    faults,
    sent,
    form: {
      path,
      hidden: {
        ...progressField,
        ...choicesSeen(made),
      },
    },
    actions: [
      {
        path: `${path}?${otherQuery}`,
        label: choiceWords.otherTarget[lang](other.label[lang]),
      },
    ],
    notes: (
      <>
        <SameFile visit={visit} before={await importOfFile(visit.ctx, one.territoryId, one.fileSha256)} />
        {await perimeterOffer(visit, one.id)}
        <FileNotes lang={lang} seen={one.seen} />
        {await privateTagsNotices(visit, one, view)}
        {notes.map((note) => (
          <Notice key={note.en} kind="info" text={note[lang]} />
        ))}
      </>
    ),
    origin: follows && remembered(i.on(formatDay(follows.at, lang))),
    settings: (field) => <Questions lang={lang} view={view} field={field} />,
    textFields: ['reasonOf'],
  });
}
