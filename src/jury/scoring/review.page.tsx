import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { ok, type Result } from '#kit/base/result.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { Autosaved } from '#kit/forms/autosave.ts';
import { byField, type DeclaredForm } from '#kit/forms/declare-form.tsx';
import { hasRefusedForm } from '#kit/forms/page-forms.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import { type Objection, worded } from '#kit/http/objection.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Notice, type NoticeProps } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import type { CallKind } from '../model/call.rules.ts';
import {
  criteriaIn,
  criteriaOf,
  isPending,
  type JurorAssignment,
  type Jury,
  type Panel,
  predatesCorrection,
  type Task,
  unanswered,
} from '../model/jury.rules.ts';
import { toReplacements } from '../panels/mailed.component.ts';
import { juryWords } from '../panels/messages.ts';
import { ReviewFacts } from '../ranking/reviews.component.tsx';
import { readReview, type SentLine, wholeKey } from '../reviews/review-form.rules.ts';
import { declareConflict } from './actions.ts';
import {
  autosavedGrid,
  gridField,
  gridVersions,
  reasonQuestion,
  ScoringGrid,
  scoreQuestion,
} from './grid.component.tsx';
import { doneNotice, type JurorDesk, jurorDesk, Progress, personalHeaders } from './juror.page.tsx';
import { scoringRefusals, scoringWords } from './messages.ts';
import { reviewToWrite, saveDraftScores, saveScores, scaleField } from './scores.actions.ts';

interface ReviewFile {
  readonly desk: JurorDesk;
  readonly path: string;
  /** It may have ended since the form was shown. */
  readonly assignment: JurorAssignment;
  /** Absent when the juror may no longer read the application. */
  readonly task: Task | undefined;
}

function reviewFile({ params }: Visit, desk: JurorDesk): ReviewFile {
  if (desk.juror.promisedAt === null) throw new Stop('NOT_FOUND');
  const assignment = found(desk.jury.assignments.find((one) => one.applicationId === params['application']));
  const task = desk.tasks.find((one) => one.assignment.id === assignment.id);
  return { desk, assignment, task, path: `${desk.path}/${assignment.applicationId}` };
}

function gridQuestions(lang: Lang, jury: Jury): Question[] {
  const { panel } = jury;
  const w = inLang(scoringWords, lang);
  const criteria = criteriaIn(jury, lang);
  const isWeighted = new Set(criteria.map((one) => one.weight)).size > 1;
  const abstention = juryWords.notApplicable[lang];
  return [
    ...criteria.map(({ key, name, weight, guidance }) => {
      const hint = [guidance, isWeighted && w.weight(formatNumber(weight, lang))].filter(Boolean).join(' ');
      return scoreQuestion(lang, key, panel.grid.scale, { label: name, hint, abstention });
    }),
    reasonQuestion(wholeKey, { label: w.comment, lines: 3, optional: true }),
    {
      kind: 'group',
      name: 'reasons',
      label: w.perCriterion,
      folded: true,
      questions: criteria.map(({ key, name }) =>
        reasonQuestion(key, { label: w.commentOn(name), lines: 2, optional: true }),
      ),
    },
  ];
}

/** The next application that waits after this one, then the first; the list when none does. */
function nextPath({ desk, assignment }: ReviewFile): string {
  const here = desk.tasks.findIndex((one) => one.assignment.id === assignment.id);
  const next = [...desk.tasks.slice(here + 1), ...desk.tasks.slice(0, here)].find(isPending);
  return next ? `${desk.path}/${next.application.id}` : desk.path;
}

type ReviewForms = Record<'grid' | 'conflict', DeclaredForm<ReviewFile>>;

function keysOf(panel: Panel): string[] {
  return criteriaOf(panel).map((one) => one.key);
}

interface GridValues {
  readonly scale: string;
  readonly lines: readonly SentLine[];
  /** The button that was pressed. */
  readonly after: string;
}

function gridFields({ lang }: Visit, { desk: { jury }, assignment }: ReviewFile): FormField<GridValues> {
  const { panel } = jury;
  const obstacles = (scale: string): readonly Objection[] => {
    const open = reviewToWrite(jury, { applicationId: assignment.applicationId, scale });
    return open.ok ? [] : open.refusals;
  };
  return ask.group<GridValues>({
    scale: ask.hidden().check(obstacles),
    // Scores on another scale would all be refused, for a reason that is not theirs.
    lines: gridField(gridQuestions(lang, jury), keysOf(panel), panel.grid.scale)
      .onlyIf((answers) => obstacles(answers('scale')).length === 0)
      .map(
        (lines) => lines ?? [],
        (lines) => lines,
      ),
    after: ask.hidden(),
  });
}

async function autosave(
  visit: Visit,
  { desk, assignment: { applicationId } }: ReviewFile,
  typed: Readonly<Record<string, string>>,
): Promise<Result<Autosaved, Objection>> {
  const { panel } = desk.jury;
  const open = reviewToWrite(desk.jury, { applicationId, scale: typed['scale'] ?? '' });
  if (!open.ok) return open;
  const lines = readReview({ values: typed }, keysOf(panel), panel.grid.scale);
  if (!lines.ok) return lines;
  const scores = { applicationId, scale: scaleField(desk.jury), lines: lines.value };
  const done = await saveDraftScores(actionContextOf(visit), desk, scores);
  if (!done.ok) return done;
  return ok(
    autosavedGrid(done.value.lines, done.value.theirs, { scale: panel.grid.scale, lang: visit.lang }),
  );
}

function reviewForms(load: (visit: Visit) => Promise<ReviewFile>): ReviewForms {
  const grid = fieldForm<ReviewFile, string, string, FormField<GridValues>>({
    load,
    fields: gridFields,
    // A review that was given counts in the ranking: only its button changes it.
    autosave: {
      isOn: ({ assignment }) => assignment.givenAt === null,
      save: autosave,
      versions: ({ desk, assignment }) => gridVersions(keysOf(desk.jury.panel), assignment.lines),
    },
    form: ({ lang }, { desk: { jury }, path, assignment: { lines, givenAt } }) => ({
      path,
      hidden: { act: 'score', scale: scaleField(jury), ...gridVersions(keysOf(jury.panel), lines) },
      values: { lines },
      intro: givenAt === null && <p class="field-hint">{scoringWords.countsWhenSaved[lang]}</p>,
      button: [
        { label: scoringWords.saveAndNext[lang], name: 'after', value: 'next' },
        { label: juryWords.save[lang], name: 'after', value: 'stay', kind: 'secondary' },
      ],
    }),
    act: async (visit, file, { values: { lines, after } }) => {
      const { applicationId } = file.assignment;
      const scores = { applicationId, scale: scaleField(file.desk.jury), lines };
      const done = await saveScores(actionContextOf(visit), file.desk, scores);
      if (!done.ok) return done;
      return ok(`${done.value && after !== 'stay' ? nextPath(file) : file.path}?note=${applicationId}`);
    },
    next: (path) => path,
    refusals: scoringRefusals,
    reloads: true,
    back: (_visit, { path }) => path,
  });
  const conflict = fieldForm<ReviewFile, string, null, { reason: FormField<string> }>({
    load,
    fields: { reason: ask.long(scoringWords.tie, { lines: 2, max: 1500 }) },
    form: ({ lang }, { path }) => ({
      path,
      hidden: { act: 'conflict' },
      folded: scoringWords.conflict[lang],
      intro: scoringWords.conflictMeans[lang],
      button: { label: scoringWords.withdraw[lang], kind: 'danger' },
    }),
    mails: toReplacements,
    act: (visit, { desk, assignment }, sent) =>
      declareConflict(actionContextOf(visit), desk, assignment.applicationId, sent),
    refusals: scoringRefusals,
    back: (_visit, { desk }) => `${desk.path}?conflit=1`,
  });
  return { grid, conflict };
}

function noticeOf(visit: Visit, { desk, assignment }: ReviewFile): NoticeProps | null {
  const missing = unanswered(criteriaIn(desk.jury, visit.lang), assignment.lines).map((one) => one.name);
  if (visit.url.searchParams.get('note') !== assignment.applicationId || missing.length === 0)
    return doneNotice(visit, desk);
  return {
    kind: 'warning',
    role: 'status',
    text: worded(scoringWords.missing, { text: missing.join(', ') }, visit.lang),
  };
}

async function drawReview(visit: Visit, file: ReviewFile, forms: ReviewForms): Promise<Response> {
  const { lang } = visit;
  const w = inLang(scoringWords, lang);
  const { desk, task, assignment } = file;
  const frame = { crumbs: [{ path: desk.path, label: w.title }], headers: personalHeaders };
  // The refusal and the typed text, and nothing of the application.
  if (!task) return page(visit, { ...frame, title: w.grid, heading: {}, body: null });
  const { panel } = desk.jury;
  const { id, title, applicant, isOpen } = task.application;
  const ended = panel.closedAt ? w.closed : !isOpen && w.decided;
  const since = predatesCorrection(assignment, task.application) && assignment.givenAt;
  const changes = since && (
    <>
      <Notice kind="warning" title={juryWords.changed[lang]} text={w.changedText}>
        {!ended && <p>{w.confirmScores}</p>}
      </Notice>
      {await desk.kind.changes?.(visit, id, since)}
    </>
  );
  return page(visit, {
    ...frame,
    title,
    heading: { kicker: desk.call.title[lang], lead: applicant },
    notice: noticeOf(visit, file),
    body: (
      <ScoringGrid
        lang={lang}
        progress={<Progress visit={visit} tasks={desk.tasks} />}
        application={
          <>
            {changes}
            {await desk.kind.show(visit, id, (fileId) => `${file.path}/pieces/${fileId}`)}
          </>
        }
      >
        {ended && !hasRefusedForm(visit) ? (
          <>
            <Notice kind="info" text={ended} />
            <ReviewFacts
              lang={lang}
              criteria={criteriaIn(desk.jury, lang)}
              scale={panel.grid.scale}
              lines={assignment.lines}
            />
          </>
        ) : (
          <>
            <p class="field-hint">{w.gridHint(panel.grid.scale.min, panel.grid.scale.max)}</p>
            <forms.grid.Form visit={visit} thing={file} />
          </>
        )}
        <forms.conflict.Form visit={visit} thing={file} />
      </ScoringGrid>
    ),
  });
}

/** `/evaluation/:token/:application` and its files. `gone` answers a link that no longer works. */
export function reviewScreens(
  kinds: readonly CallKind[],
  gone: Screen,
): Record<'show' | 'post' | 'file', Screen> {
  const load = async (visit: Visit): Promise<ReviewFile> =>
    reviewFile(visit, found(await jurorDesk(kinds, visit)));
  const forms = reviewForms(load);
  const draw = (visit: Visit, file: ReviewFile): Promise<Response> => drawReview(visit, file, forms);
  return {
    show: async (visit) => {
      const desk = await jurorDesk(kinds, visit);
      if (!desk) return gone(visit);
      const file = reviewFile(visit, desk);
      found(file.task);
      return draw(visit, file);
    },
    post: byField('act', { conflict: forms.conflict.postOn(draw), '': forms.grid.postOn(draw) }),
    file: async (visit) => {
      const { desk, task } = await load(visit);
      const file = found(
        await desk.kind.file(visit.ctx, found(task).application.id, visit.params['piece'] ?? ''),
      );
      file.headers.set('cache-control', personalHeaders['cache-control']);
      return file;
    },
  };
}
