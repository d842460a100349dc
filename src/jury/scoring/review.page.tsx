import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import { byField, type DeclaredForm, declareForm } from '#kit/forms/declare-form.tsx';
import { hasRefusedForm } from '#kit/forms/page-forms.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import { redirect } from '#kit/http/answers.ts';
import { worded } from '#kit/http/objection.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Notice, type NoticeProps } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import type { CallKind } from '../model/call.rules.ts';
import {
  criteriaOf,
  isPending,
  type JurorAssignment,
  type Panel,
  predatesCorrection,
  type Task,
  unanswered,
} from '../model/jury.rules.ts';
import { juryWords } from '../panels/messages.ts';
import { ReviewFacts } from '../ranking/reviews.component.tsx';
import { wholeKey } from '../reviews/review-form.rules.ts';
import { declareConflict, saveScores, scaleField } from './actions.ts';
import { gridValues, reasonQuestion, ScoringGrid, scoreQuestion } from './grid.component.tsx';
import { doneNotice, type JurorDesk, jurorDesk, Progress, personalHeaders } from './juror.page.tsx';
import { scoringRefusals, scoringWords } from './messages.ts';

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

function gridQuestions(lang: Lang, panel: Panel): Question[] {
  const w = inLang(scoringWords, lang);
  const criteria = criteriaOf(panel);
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

function reviewForms(load: (visit: Visit) => Promise<ReviewFile>): ReviewForms {
  const grid = declareForm<ReviewFile, string, boolean>({
    load,
    form: ({ lang }, { desk: { jury }, path, assignment: { lines } }) => {
      const keys = [...criteriaOf(jury.panel).map((one) => one.key), wholeKey];
      const versions = keys.map((key) => [
        `version-${key}`,
        String(lines.find((one) => one.criterion === key)?.version ?? 0),
      ]);
      return {
        path,
        hidden: { act: 'score', scale: scaleField(jury), ...Object.fromEntries(versions) },
        questions: gridQuestions(lang, jury.panel),
        values: gridValues(lines, jury.panel.grid.scale),
        button: [
          { label: scoringWords.saveAndNext[lang], name: 'after', value: 'next' },
          { label: juryWords.save[lang], name: 'after', value: 'stay', kind: 'secondary' },
        ],
      };
    },
    act: (visit, { desk, assignment }, { form }) =>
      saveScores(actionContextOf(visit), desk, assignment.applicationId, form),
    next: async (isComplete, visit, file) => {
      const stays = !isComplete || (await visit.form()).text('after') === 'stay';
      return redirect(visit, `${stays ? file.path : nextPath(file)}?note=${file.assignment.applicationId}`);
    },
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
    act: (visit, { desk, assignment }, sent) =>
      declareConflict(actionContextOf(visit), desk, assignment.applicationId, sent),
    refusals: scoringRefusals,
    back: (_visit, { desk }) => `${desk.path}?conflit=1`,
  });
  return { grid, conflict };
}

function noticeOf(visit: Visit, { desk, assignment }: ReviewFile): NoticeProps | null {
  const missing = unanswered(criteriaOf(desk.jury.panel), assignment.lines).map((one) => one.name);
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
              criteria={criteriaOf(panel)}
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
