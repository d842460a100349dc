import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import { ifMailed, mailOutcome } from '#kit/forms/mail-outcome.ts';
import { missingMailWords } from '#kit/forms/mailed.ts';
import { worded } from '#kit/http/objection.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Notice, type NoticeProps } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { ProgressBar } from '#kit/ui/record/parts-bar.tsx';
import { type CallKind, jurorPath, newLinkPath } from '../model/call.rules.ts';
import {
  criteriaOf,
  isPending,
  type Juror,
  type JurorDetails,
  type Jury,
  predatesCorrection,
  type Task,
  tasksByJuror,
} from '../model/jury.rules.ts';
import { employerFields } from '../panels/employer.component.ts';
import { toReplacements } from '../panels/mailed.component.ts';
import { juryWords, taskStateNames } from '../panels/messages.ts';
import { readJury } from '../panels/queries.ts';
import { hundredths, scoresIn } from '../ranking/ranking.rules.ts';
import { reviewScore } from '../ranking/results.rules.ts';
import { scoreText } from '../ranking/reviews.component.tsx';
import { promise, requestLink } from './actions.ts';
import { scoringRefusals, scoringWords } from './messages.ts';
import { type Seat, seatOfLink } from './queries.ts';

/** What a personal link opens. `jury` holds this juror alone. */
export interface JurorDesk extends Seat {
  readonly path: string;
  readonly jury: Jury;
  readonly juror: Juror;
  readonly tasks: readonly Task[];
}

export async function jurorDesk(
  kinds: readonly CallKind[],
  { ctx, params }: Visit,
): Promise<JurorDesk | null> {
  const token = params['token'] ?? '';
  const seat = await seatOfLink(ctx, kinds, token);
  if (!seat) return null;
  const jury = found(await readJury(ctx, seat.call, seat.jurorId));
  const tasks = tasksByJuror(jury)(seat.jurorId);
  return { ...seat, path: jurorPath(token), jury, juror: found(jury.jurors[0]), tasks };
}

export const personalHeaders = { 'cache-control': 'private, no-store', 'x-robots-tag': 'noindex' } as const;

export function Progress({
  visit,
  tasks,
}: {
  readonly visit: Visit;
  readonly tasks: readonly Task[];
}): VNode {
  const done = tasks.filter((one) => !isPending(one)).length;
  return (
    <ProgressBar
      text={scoringWords.progress[visit.lang](done, tasks.length)}
      done={done}
      total={tasks.length}
    />
  );
}

/** Confirms the review that was just saved, or the conflict just declared. */
export function doneNotice({ url, lang }: Visit, { tasks }: JurorDesk): NoticeProps | null {
  if (url.searchParams.has('conflit')) return { kind: 'success', text: scoringWords.withdrawn[lang] };
  const saved = tasks.find((one) => one.application.id === url.searchParams.get('note'));
  return saved
    ? { kind: 'success', text: worded(scoringWords.saved, { text: saved.application.title }, lang) }
    : null;
}

function promiseFields({ juror }: JurorDesk): FormField<JurorDetails & { readonly promise: string }> {
  const w = scoringWords;
  return ask.group({
    promise: ask
      .tick(w.promise)
      .asText()
      .check((text) => text !== 'yes' && 'PROMISE_REQUIRED'),
    name: ask
      .text(w.name, { autocomplete: 'name' })
      .optional()
      .askedIf(juror.name === null),
    ...ask.section(w.about, employerFields('organization'), {
      kind: 'group',
      hint: w.aboutHint,
      folded: true,
    }),
  });
}

export function promiseForm(kinds: readonly CallKind[]): DeclaredForm<JurorDesk> {
  return fieldForm<JurorDesk, string, null, ReturnType<typeof promiseFields>>({
    load: async (visit) => found(await jurorDesk(kinds, visit)),
    fields: (_, desk) => promiseFields(desk),
    form: ({ lang }, { path }) => ({
      path,
      intro: scoringWords.promiseText[lang],
      button: scoringWords.start[lang],
    }),
    mails: toReplacements,
    act: (visit, desk, sent) => promise(actionContextOf(visit), desk, sent),
    refusals: scoringRefusals,
    back: (_visit, { path }) => path,
  });
}

const tones = { to_score: 'todo', started: 'info', incomplete: 'warning', given: 'success' } as const;

function TaskTable({ visit, desk }: { readonly visit: Visit; readonly desk: JurorDesk }): VNode {
  const { lang } = visit;
  const names = inLang(juryWords, lang);
  const { panel } = desk.jury;
  const scoreOf = ({ assignment }: Task): number | null =>
    assignment.givenAt && hundredths(reviewScore(scoresIn(assignment, panel.grid.scale), criteriaOf(panel)));
  return (
    <DataTable
      caption={scoringWords.title[lang]}
      hideCaption
      rows={desk.tasks}
      columns={[
        {
          head: names.application,
          cell: ({ application }) => (
            <a href={visit.href(`${desk.path}/${application.id}`)}>{application.title}</a>
          ),
        },
        { head: names.applicant, cell: (one) => one.application.applicant },
        {
          head: names.state,
          cell: ({ state, assignment, application }) => (
            <>
              <span class="badge" data-tone={tones[state]}>
                {taskStateNames[state][lang]}
              </span>
              {predatesCorrection(assignment, application) && <p>{juryWords.changed[lang]}</p>}
            </>
          ),
        },
        { head: scoringWords.yourScore[lang], num: true, cell: (one) => scoreText(scoreOf(one), lang) },
      ]}
    />
  );
}

/** GET /evaluation/:token: the promise first, then the juror's applications. */
export function showDesk(visit: Visit, desk: JurorDesk, promising: DeclaredForm<JurorDesk>): Response {
  const { lang } = visit;
  const w = inLang(scoringWords, lang);
  const { juror, jury, tasks, call } = desk;
  const { closedAt, dueOn } = jury.panel;
  const lead = dueOn !== null && !closedAt ? worded(scoringWords.dueOn, { day: dueOn }, lang) : undefined;
  const frame = { heading: { kicker: call.title[lang], lead }, headers: personalHeaders };
  if (juror.promisedAt === null)
    return page(visit, { ...frame, title: w.welcome, body: <promising.Form visit={visit} thing={desk} /> });
  const next = closedAt ? undefined : tasks.find(isPending);
  const state = closedAt
    ? w.closed
    : tasks.length === 0
      ? ifMailed(visit, w.nothing, w.comeBack)
      : !next && w.finished;
  return page(visit, {
    ...frame,
    title: w.title,
    actions: [next && { path: `${desk.path}/${next.application.id}`, label: w.next, main: true }],
    notice: doneNotice(visit, desk),
    body: (
      <>
        {state && <Notice kind="info" text={state} />}
        {tasks.length > 0 && <Progress visit={visit} tasks={tasks} />}
        <TaskTable visit={visit} desk={desk} />
      </>
    ),
  });
}

export function linkForm(kinds: readonly CallKind[]): DeclaredForm<null> {
  return fieldForm<null, string, null, { email: FormField<string> }>({
    load: () => null,
    fields: { email: ask.email(scoringWords.email).codes({ default: 'EMAIL_INVALID' }) },
    form: ({ lang }) => ({ path: newLinkPath, button: scoringWords.sendLink[lang] }),
    mails: { to: 1, atMost: true },
    act: (visit, _nothing, sent) => requestLink(actionContextOf(visit), kinds, sent),
    refusals: scoringRefusals,
    back: () => `${newLinkPath}?envoi=1`,
  });
}

/** GET /evaluation, and the answer to a link that no longer works. */
export function showLinkForm(visit: Visit, asking: DeclaredForm<null>): Response {
  const w = inLang(scoringWords, visit.lang);
  const isGone = 'token' in visit.params;
  return page(visit, {
    title: w.newLink,
    status: isGone ? 404 : 200,
    heading: {},
    headers: personalHeaders,
    notice: isGone
      ? { kind: 'warning', text: w.linkGone }
      : visit.url.searchParams.has('envoi') && mailOutcome(visit, w.linkSent, missingMailWords.askTeam),
    body: <asking.Form visit={visit} thing={null} />,
  });
}
