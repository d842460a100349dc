import { inLang } from '#kit/base/i18n.ts';
import { refuse } from '#kit/base/result.ts';
import { formatPartialDate, isPartialDate } from '#kit/dates/partial-date.ts';
import { declareForm } from '#kit/forms/declare-form.tsx';
import type { Choice } from '#kit/forms/fields.tsx';
import type { Fault } from '#kit/http/form.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { EmptyState } from '#kit/ui/empty-state.tsx';
import { page } from '#kit/ui/page.tsx';
import { listCalls } from '../../call/calls/queries.ts';
import { sessionConflicts } from '../../candidature/candidatures/membership.queries.ts';
import { OfficeLink } from '../../candidature/candidatures/navigation.component.tsx';
import { acceptedExperts } from './jury.queries.ts';
import { juryRefusals, juryWords } from './messages.ts';
import { createSession } from './sessions.actions.ts';
import { findJury, type JurySession, listSessions } from './sessions.queries.ts';

export const sessionEntry = declareForm<readonly Choice[], string, string>({
  load: callChoices,
  form: ({ lang, site }, calls) => {
    const w = inLang(juryWords, lang);
    const standings = [
      { value: 'rehearsal', label: w.rehearsal },
      { value: 'real', label: w.real },
    ];
    return {
      path: '/jury',
      values: { standing: site.demo && site.example ? 'rehearsal' : 'real' },
      questions: [
        { kind: 'text', name: 'title', label: w.titleFr, maxlength: 200 },
        {
          kind: 'text',
          name: 'title_en',
          label: w.titleEn,
          hint: w.titleEnHint,
          optional: true,
          maxlength: 200,
        },
        { kind: 'choice', name: 'call', label: w.call, choices: calls, prompt: false },
        { kind: 'day', name: 'day', label: w.day, hint: w.dayHint, optional: true },
        { kind: 'choice', name: 'standing', label: w.standing, choices: standings, prompt: false },
      ],
      button: w.open,
    };
  },
  act: async (visit, _calls, { form }) => {
    const [title, day] = [form.text('title'), form.text('day')];
    const faults: Fault[] = [];
    if (title === '') faults.push({ field: 'title', code: 'TITLE_REQUIRED' });
    if (title.length > 200) faults.push({ field: 'title', code: 'TOO_LONG' });
    if (day !== '' && (day.length !== 10 || !isPartialDate(day)))
      faults.push({ field: 'day', code: 'DAY_INVALID' });
    if (faults.length > 0) return refuse(...faults);
    return createSession(visit.ctx, visit.viewer, {
      title: { fr: title, en: form.text('title_en').slice(0, 200) || title },
      call: form.text('call'),
      sitsOn: day || null,
      standing: form.text('standing') === 'real' ? 'real' : 'rehearsal',
    });
  },
  faultFields: { TITLE_TAKEN: 'title', CALL_UNKNOWN: 'call' },
  refusals: juryRefusals,
  next: (slug) => `/jury/${slug}`,
  back: () => '/jury',
});

/** GET /jury: the sessions of the committee, and the form that opens one. */
export async function showSessions(visit: Visit): Promise<Response> {
  const calls = await callChoices(visit);
  const w = inLang(juryWords, visit.lang);
  const sessions = await listSessions(visit.ctx);
  const conflicts = await sessionConflicts(visit.ctx, visit.viewer);
  const rows = await Promise.all(
    sessions.map(async (session) => ({
      session,
      conflict: conflicts.get(session.slug),
      dossiers: (await findJury(visit.ctx, 'id', session.id))?.dossiers.length ?? 0,
      experts: (await acceptedExperts(visit.ctx, session.id)).length,
    })),
  );
  return page(visit, {
    title: w.sessions,
    heading: { lead: w.sessionsLead },
    actions: [{ path: '/jury/experts', label: w.toExperts }],
    body: (
      <>
        {rows.length === 0 ? (
          <EmptyState title={w.none} text={w.noneHint} />
        ) : (
          <SessionTable visit={visit} rows={rows} />
        )}
        {calls.length === 0 ? (
          <p>
            <a href={visit.href('/appels/brouillons')}>{w.callFirst}</a>
          </p>
        ) : (
          <section aria-labelledby="open">
            <h2 id="open">{w.open}</h2>
            <sessionEntry.Form visit={visit} thing={calls} />
          </section>
        )}
      </>
    ),
  });
}

async function callChoices(visit: Visit) {
  const calls = await listCalls(visit.ctx);
  return calls.map((one) => ({ value: one.slug, label: one.name[visit.lang] }));
}

type Row = {
  readonly conflict: string | undefined;
  readonly session: JurySession;
  readonly dossiers: number;
  readonly experts: number;
};

function SessionTable({ visit, rows }: { visit: Visit; rows: readonly Row[] }) {
  const w = inLang(juryWords, visit.lang);
  return (
    <DataTable
      caption={w.sessions}
      hideCaption
      id="sessions"
      rows={rows}
      columns={[
        {
          head: w.session,
          cell: ({ session, conflict }) => (
            <>
              <OfficeLink
                visit={visit}
                path={`/jury/${session.slug}`}
                title={session.title}
                conflict={conflict}
              />{' '}
              {session.standing === 'rehearsal' && (
                <span class="badge" data-tone="warning">
                  {w.rehearsal}
                </span>
              )}
            </>
          ),
        },
        {
          head: w.day,
          cell: ({ session }) =>
            session.sitsOn === null ? w.noDay : formatPartialDate(session.sitsOn, visit.lang),
        },
        { head: w.call, cell: ({ session }) => session.call.name[visit.lang] },
        { head: w.dossiers, cell: ({ dossiers }) => dossiers },
        { head: w.accepted, cell: ({ experts }) => experts },
      ]}
    />
  );
}
