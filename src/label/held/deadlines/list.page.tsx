import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { daysBetween } from '#kit/dates/calendar.ts';
import { civilDay, formatDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { page } from '#kit/ui/page.tsx';
import {
  candidatureConflicts,
  type TeamConflicts,
} from '../../candidature/candidatures/membership.queries.ts';
import { OfficeLink } from '../../candidature/candidatures/navigation.component.tsx';
import { type FileNow, filesInProgress } from '../../candidature/candidatures/progress.queries.ts';
import { lastLabelDay } from '../../candidature/candidatures/shown-state.rules.ts';
import { Day } from '../../core/day.component.tsx';
import { labelsWords } from '../network/messages.ts';
import { everyOutcome } from '../project/outcome/component.tsx';
import { deadlineNames, deadlineNext, deadlineWords } from './messages.ts';
import { labelsWithoutEnd, listDeadlines, type OpenDeadline } from './queries.ts';

/** GET /labels/echeances: what comes and what is late, for the office and the State. */
export const showDeadlines: Screen = async (visit) => {
  const { ctx, lang } = visit;
  const w = inLang(deadlineWords, lang);
  const today = civilDay(ctx.now());
  const all = await listDeadlines(ctx);
  const conflicts = await candidatureConflicts(ctx, visit.viewer);
  const endless = await labelsWithoutEnd(ctx);
  const audited = (await filesInProgress(ctx, null)).filter((one) => one.state === 'in_audit');
  const parts = [
    { id: 'retard', title: w.late, none: w.lateNone, rows: all.filter((one) => one.due < today) },
    { id: 'venir', title: w.coming, none: w.comingNone, rows: all.filter((one) => one.due >= today) },
  ];
  return page(visit, {
    title: w.title,
    crumbs: [{ path: '/labels', label: labelsWords.title[lang] }],
    heading: { lead: w.lead },
    body: (
      <>
        {await everyOutcome(visit)}
        {parts.map(({ id, title, none, rows }) => (
          <section key={id}>
            <h2 id={id}>{title}</h2>
            {rows.length === 0 ? (
              <p>{none}</p>
            ) : (
              <Table visit={visit} rows={rows} conflicts={conflicts} caption={title} today={today} />
            )}
          </section>
        ))}
        {audited.length > 0 && <Audits visit={visit} rows={audited} conflicts={conflicts} today={today} />}
        {endless.length > 0 && (
          <section aria-labelledby="sans-terme">
            <h2 id="sans-terme">{w.unknown}</h2>
            <p>{w.unknownLead}</p>
            <ul>
              {endless.map((one) => (
                <li key={one.slug}>
                  <a href={visit.href(`/candidatures/${one.slug}`)}>{one.title[lang]}</a>
                </li>
              ))}
            </ul>
          </section>
        )}
      </>
    ),
  });
};

interface TableProps {
  readonly visit: Visit;
  readonly rows: readonly OpenDeadline[];
  readonly caption: string;
  readonly today: string;
  readonly conflicts: TeamConflicts;
}

function Table({ visit, rows, caption, today, conflicts }: TableProps) {
  const { lang } = visit;
  const w = inLang(deadlineWords, lang);
  return (
    <DataTable
      caption={caption}
      hideCaption
      rows={rows}
      columns={[
        {
          head: w.label,
          cell: (one) => (
            <OfficeLink
              visit={visit}
              path={`/instruction/${one.slug}/${one.kind === 'trial_end' ? 'audit' : 'label'}`}
              title={one.title}
              conflict={conflicts.get(one.slug)}
            />
          ),
        },
        { head: w.what, cell: (one) => deadlineNames[one.kind][lang] },
        {
          head: w.day,
          cell: (one) => (
            <>
              <time datetime={one.due}>{formatPartialDate(one.due, lang)}</time>
              <p class="muted">{leftSaid(visit, daysBetween(today, one.due))}</p>
            </>
          ),
        },
        { head: w.next, cell: (one) => deadlineNext[one.kind][lang] },
        {
          head: w.reminders,
          cell: (one) => (
            <>
              {one.reminders.length === 0 && w.noReminder}
              {one.reminders.map(({ on, sentAt }) => (
                <p key={on}>
                  {sentAt === null ? w.planned(formatPartialDate(on, lang)) : w.sent(formatDay(sentAt, lang))}
                </p>
              ))}
            </>
          ),
        },
      ]}
    />
  );
}

type AuditsProps = Omit<TableProps, 'rows' | 'caption'> & { readonly rows: readonly FileNow[] };

function Audits({ visit, rows, today, conflicts }: AuditsProps): VNode {
  const w = inLang(deadlineWords, visit.lang);
  return (
    <section>
      <h2 id="bilans">{w.audits}</h2>
      <DataTable
        caption={w.audits}
        hideCaption
        rows={rows}
        columns={[
          {
            head: w.label,
            cell: ({ slug, title }) => (
              <OfficeLink
                visit={visit}
                path={`/instruction/${slug}/audit`}
                title={title}
                conflict={conflicts.get(slug)}
              />
            ),
          },
          { head: w.heldUntil, cell: (one) => <Day visit={visit} date={lastLabelDay(one, today)} /> },
        ]}
      />
    </section>
  );
}

function leftSaid({ lang }: Visit, days: number): string {
  return days >= 0 ? deadlineWords.daysLeft[lang](days) : deadlineWords.daysOver[lang](-days);
}
