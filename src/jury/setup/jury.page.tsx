import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { MissingMail } from '#kit/forms/mail-note.tsx';
import { mailOutcome } from '#kit/forms/mail-outcome.ts';
import { worded } from '#kit/http/objection.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Fact } from '#kit/ui/fact.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { undeliveredAbout } from '#people/public.ts';
import {
  criteriaIn,
  currentAssignments,
  isAbstention,
  isPending,
  type Juror,
  type Jury,
  jurorName,
  seatedJurors,
  type Task,
  tasksByJuror,
} from '../model/jury.rules.ts';
import { JuryCards } from '../overview/cards.component.tsx';
import { overviewOf } from '../overview/rules.ts';
import { ReviewStageCounts } from '../overview/stages.component.tsx';
import { juryFrame, type Managed } from '../panels/access.page.ts';
import { InvitedNotice } from '../panels/invitations.component.tsx';
import { jurorTopicName } from '../panels/mail.rules.ts';
import { juryWords } from '../panels/messages.ts';
import { planOf } from '../panels/plan.rules.ts';
import { AbstentionNotice, reviewCountText } from '../ranking/abstentions.component.tsx';
import { rankingWords } from '../ranking/messages.ts';
import { passMarksText } from '../ranking/pass-mark.component.tsx';
import { hasPassMark, passMarksOf } from '../ranking/pass-mark.rules.ts';
import { rank } from '../ranking/ranking.rules.ts';
import { NotifiedNotice } from '../shortlist/notified.component.tsx';
import { Conflicts } from './conflicts.component.tsx';
import type { ManagerForms } from './forms.page.tsx';
import { setupWords } from './messages.ts';

interface Props {
  readonly visit: Visit;
  readonly jury: Jury;
  readonly forms: ManagerForms;
}

const tones = {
  invited: 'todo',
  undelivered: 'error',
  ready: 'info',
  scoringNow: 'info',
  finished: 'success',
} as const;

function stateOf({ promisedAt }: Juror, tasks: readonly Task[], isUndelivered: boolean): keyof typeof tones {
  if (promisedAt === null) return isUndelivered ? 'undelivered' : 'invited';
  if (tasks.every((one) => one.state === 'to_score')) return 'ready';
  return tasks.some(isPending) ? 'scoringNow' : 'finished';
}

function progressOf({ lang }: Visit, { panel }: Jury, tasks: readonly Task[]): string {
  const done = tasks.filter((one) => !isPending(one));
  const abstained = done.filter((one) => isAbstention(panel, one.assignment)).length;
  return reviewCountText({ scored: done.length - abstained, abstained, assigned: tasks.length }, lang);
}

/** Without mail, the manager downloads the links that a reminder would carry. */
function reminderOf({ site }: Visit, forms: ManagerForms): ManagerForms['remind']['Form'] {
  return forms[site.mail === 'none' ? 'links' : 'remind'].Form;
}

function JurorActions({ visit, jury, forms, juror }: Props & { readonly juror: Juror }): VNode {
  const row = { visit, thing: { call: jury.call, jury, jurorId: juror.id }, about: jurorName(juror) };
  const Reminder = reminderOf(visit, forms);
  return (
    <div class="jury-actions">
      {juror.email !== null && jury.panel.closedAt === null && <Reminder {...row} />}
      {juror.email !== null && <forms.correct.Form {...row} />}
      <forms.remove.Form {...row} />
    </div>
  );
}

function Jurors(props: Props & { readonly undelivered: ReadonlyMap<string, Date> }): VNode {
  const { visit, jury, forms, undelivered } = props;
  const { lang } = visit;
  const w = inLang(setupWords, lang);
  const tasksOf = tasksByJuror(jury);
  const shownState = (one: Juror): keyof typeof tones =>
    stateOf(one, tasksOf(one.id), undelivered.has(one.id));
  return (
    <section>
      <h2 id="jures">{w.jurors}</h2>
      <DataTable
        caption={w.jurors}
        hideCaption
        rows={seatedJurors(jury)}
        columns={[
          {
            head: juryWords.juror[lang],
            cell: (one) => (
              <>
                {jurorName(one)}
                <p class="muted">{[one.name && one.email, one.organisation].filter(Boolean).join(', ')}</p>
              </>
            ),
          },
          {
            head: juryWords.state[lang],
            cell: (one) => (
              <>
                <span class="badge" data-tone={tones[shownState(one)]}>
                  {w[shownState(one)]}
                </span>
                {one.remindedOn && (
                  <p class="muted">{worded(setupWords.remindedOn, { day: one.remindedOn }, lang)}</p>
                )}
              </>
            ),
          },
          { head: w.given, cell: (one) => progressOf(visit, jury, tasksOf(one.id)) },
          { head: w.actions, text: true, cell: (juror) => <JurorActions {...props} juror={juror} /> },
        ]}
      />
      <forms.add.Form visit={visit} thing={{ call: jury.call, jury }} />
    </section>
  );
}

function GridSummary({ visit, jury, forms }: Props): VNode {
  const { lang } = visit;
  const w = inLang(setupWords, lang);
  const { grid, readers, dueOn } = jury.panel;
  const marks = passMarksOf(jury);
  return (
    <section>
      <h2>{w.settings}</h2>
      <dl class="facts">
        <Fact term={w.criteria}>
          {criteriaIn(jury, lang).map(({ key, name, weight }) => (
            <p key={key}>{rankingWords.weighted[lang](name, formatNumber(weight, lang))}</p>
          ))}
        </Fact>
        <Fact term={w.scale}>{rankingWords.range[lang](String(grid.scale.min), String(grid.scale.max))}</Fact>
        {hasPassMark(marks) && <Fact term={rankingWords.passMarks[lang]}>{passMarksText(marks, lang)}</Fact>}
        <Fact term={w.publicGrid}>{grid.isPublic ? w.gridShown : w.gridHidden}</Fact>
        <Fact term={readers === null ? w.sharing : w.readers}>{readers ?? w.all}</Fact>
        {dueOn && <Fact term={w.dueOn}>{formatPartialDate(dueOn, lang)}</Fact>}
      </dl>
      <forms.settings.Form visit={visit} thing={{ call: jury.call, jury }} />
    </section>
  );
}

/** What the last action did, and what keeps an application from being read. */
function Notices({ visit, jury, forms }: Props): VNode {
  const { lang, url } = visit;
  const w = inLang(setupWords, lang);
  const { closedAt, readers } = jury.panel;
  const reminded = Number(url.searchParams.get('rappels'));
  const assigned = Map.groupBy(currentAssignments(jury), (one) => one.applicationId);
  const short = jury.applications.filter(
    (one) => one.isOpen && (assigned.get(one.id)?.length ?? 0) < (readers ?? 1),
  );
  const canAssign = closedAt === null && planOf(jury, 'complete').added.length > 0;
  return (
    <>
      <MissingMail visit={visit} advice={w.noMail} />
      <InvitedNotice
        visit={visit}
        jurors={jury.jurors.map(({ id, email }) => ({ id, label: email ?? '' }))}
      />
      {reminded > 0 && <Notice {...mailOutcome(visit, w.reminded(reminded))} />}
      {url.searchParams.has('fait') && <Notice kind="success" text={w.done} />}
      <AbstentionNotice visit={visit} call={jury.call} rows={rank(jury)} />
      {canAssign && (
        <Notice kind="warning" text={w.unassigned}>
          <forms.assign.Form visit={visit} thing={{ call: jury.call, jury }} />
        </Notice>
      )}
      {!closedAt && !canAssign && short.length > 0 && <Notice kind="warning" text={w.short(short.length)} />}
    </>
  );
}

/** GET /jurys/:kind/:call: one form until the jury exists, then its jurors, its grid and its conflicts. */
export async function showJury(
  visit: Visit,
  { call, jury }: Managed,
  forms: ManagerForms,
): Promise<Response> {
  const { lang } = visit;
  const w = inLang(setupWords, lang);
  const thing = { call, jury };
  const frame = juryFrame(visit, thing);
  if (!jury)
    return page(visit, {
      ...frame,
      title: w.title,
      heading: { ...frame.heading, lead: call.firstRound ? w.secondLead : w.lead },
      body: (
        <>
          <NotifiedNotice visit={visit} />
          <MissingMail visit={visit} advice={w.noMail} />
          <forms.setUp.Form visit={visit} thing={thing} />
        </>
      ),
    });
  const props = { visit, jury, forms };
  const Reminder = reminderOf(visit, forms);
  const overview = overviewOf(jury);
  const silent = seatedJurors(jury).flatMap((one) => (one.promisedAt === null ? one.id : []));
  const undelivered = await undeliveredAbout(visit.ctx, jurorTopicName, silent);
  const { closedAt } = jury.panel;
  return page(visit, {
    ...frame,
    title: juryWords[call.firstRound ? 'secondJury' : 'jury'][lang],
    heading: {
      state: (
        <span class="badge" data-tone={closedAt ? undefined : 'info'}>
          {closedAt ? worded(setupWords.closedOn, { day: civilDay(closedAt) }, lang) : w.running}
        </span>
      ),
    },
    body: (
      <>
        <Notices {...props} />
        <ReviewStageCounts visit={visit} jury={overview} />
        <JuryCards visit={visit} jury={overview}>
          <div class="row">
            {closedAt ? (
              <forms.reopen.Form visit={visit} thing={thing} />
            ) : (
              <>
                <Reminder visit={visit} thing={thing} />
                <forms.close.Form visit={visit} thing={thing} />
              </>
            )}
          </div>
        </JuryCards>
        <Jurors {...props} undelivered={undelivered} />
        <GridSummary {...props} />
        <Conflicts visit={visit} jury={jury} />
      </>
    ),
  });
}
