import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { civilDay, formatInstant } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import type { Visit } from '#kit/http/visit.ts';
import type { PdfFact } from '#kit/pdf/pdf-document.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Fact } from '#kit/ui/fact.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { type PageOptions, page } from '#kit/ui/page.tsx';
import { TypedText } from '#kit/ui/typed-text.tsx';
import { type CallKind, meetingPath } from '../model/call.rules.ts';
import { type Jury, jurorName } from '../model/jury.rules.ts';
import { juryFrame, managedJury } from '../panels/access.page.ts';
import { juryWords } from '../panels/messages.ts';
import { rank } from '../ranking/ranking.rules.ts';
import { recordMeeting } from './actions.ts';
import { meetingFields } from './fields.component.ts';
import { callOutcomes, meetingRefusals, meetingWords } from './messages.ts';
import { meetingOf } from './queries.ts';
import { recordWords } from './record.messages.ts';
import { recordedJury } from './record.rules.ts';
import { itemsOf, type Meeting, type MeetingJury, type MeetingKind, type NewMeeting } from './rules.ts';

export interface MeetingFile {
  readonly jury: MeetingJury;
  readonly meeting: Meeting | null;
  readonly tabs: PageOptions['tabs'];
}

/** A call's jury hears the applications in the order of the ranking. */
export function meetingJuryOf(jury: Jury): MeetingJury {
  const conflicts = Map.groupBy(jury.conflicts, (one) => one.applicationId);
  return {
    ...jury.call,
    outcomes: callOutcomes,
    jurors: jury.jurors.map((one) => ({
      id: one.id,
      name: jurorName(one),
      hasName: (one.name ?? one.email) !== null,
      isSeated: one.removedAt === null,
    })),
    applications: rank(jury).map(({ application: { id, title, applicant }, rank, mean, scored }) => ({
      id,
      placing: rank === null ? null : { rank, mean, reviews: scored },
      name: `${title} (${applicant})`,
      conflicts: (conflicts.get(id) ?? []).map((one) => one.jurorId),
    })),
  };
}

export async function meetingFile(
  kinds: readonly CallKind[],
  others: readonly MeetingKind[],
  visit: Visit,
): Promise<MeetingFile> {
  const other = others.find((one) => one.key === visit.params['kind']);
  if (other) {
    const jury = await other.find(visit, visit.params['call'] ?? '');
    return { jury, meeting: await meetingOf(visit.ctx, jury.subject), tabs: [] };
  }
  const jury = await managedJury(kinds, visit);
  const { tabs } = juryFrame(visit, { call: jury.call, jury });
  return { jury: meetingJuryOf(jury), meeting: await meetingOf(visit.ctx, jury.call.subject), tabs };
}

/** The record's own texts, for its page and its PDF. */
export function recordOf(lang: Lang, jury: MeetingJury, meeting: Meeting, noAdvice: string) {
  const w = inLang(recordWords, lang);
  const names = (keeps: (juror: MeetingJury['jurors'][number]) => boolean): string =>
    jury.jurors
      .filter(keeps)
      .map((one) => one.name)
      .join(', ');
  const facts: PdfFact[] = [
    { label: w.heldOn, value: formatPartialDate(meeting.heldOn, lang) },
    { label: w.present, value: names((one) => meeting.present.includes(one.id)) },
    { label: w.absent, value: names((one) => one.isSeated && !meeting.present.includes(one.id)) },
    { label: w.guests, value: meeting.guests },
    { label: w.notes, value: meeting.notes },
  ];
  const items = new Map(meeting.items.map((one) => [one.applicationId, one]));
  const rows = jury.applications.flatMap(({ id, name, next }) => {
    const item = items.get(id);
    if (!item) return [];
    const advice = jury.outcomes[item.advice ?? '']?.[lang] ?? noAdvice;
    return [
      {
        name,
        next,
        advice,
        withdrawn: names((one) => item.withdrawn.includes(one.id)),
        reasons: item.reasons,
      },
    ];
  });
  const version = w.version(meeting.version, formatInstant(meeting.at, lang));
  return { facts: facts.filter((one) => one.value !== ''), rows, version };
}

function MeetingRecord({
  visit,
  jury,
  meeting,
}: {
  visit: Visit;
  jury: MeetingJury;
  meeting: Meeting;
}): VNode {
  const { lang } = visit;
  const w = inLang(meetingWords, lang);
  const { facts, rows, version } = recordOf(lang, recordedJury(jury, meeting), meeting, w.noAdvice);
  return (
    <>
      <dl class="facts">
        {facts.map(({ label, value }) => (
          <Fact key={label} term={label}>
            <TypedText text={value} />
          </Fact>
        ))}
      </dl>
      <DataTable
        caption={w.advices}
        note={version}
        rows={rows}
        columns={[
          { head: juryWords.application[lang], cell: (one) => one.name },
          {
            head: w.advice,
            cell: ({ advice, next }) => (
              <>
                <p>{advice}</p>
                {next && <a href={visit.href(next.path)}>{next.label}</a>}
              </>
            ),
          },
          { head: w.withdrawn, text: true, cell: (one) => one.withdrawn || '–' },
          {
            head: w.reasons,
            text: true,
            cell: (one) => (one.reasons ? <TypedText text={one.reasons} /> : '–'),
          },
        ]}
      />
    </>
  );
}

export function meetingForm(load: (visit: Visit) => Promise<MeetingFile>): DeclaredForm<MeetingFile> {
  return fieldForm<MeetingFile, string, null, FormField<NewMeeting>>({
    load,
    fields: (_, { jury, meeting }) => meetingFields(jury, meeting),
    form: ({ lang, ctx }, { jury, meeting }) => ({
      path: meetingPath(jury),
      saved: { heldOn: civilDay(ctx.now()), ...meeting, items: itemsOf(jury, meeting) },
      folded: meeting ? meetingWords.correct[lang] : undefined,
      button: meetingWords.save[lang],
    }),
    act: ({ ctx }, { jury, meeting }, sent) => recordMeeting(ctx, jury, meeting?.version ?? 0, sent),
    refusals: meetingRefusals,
    back: (_visit, { jury }) => meetingPath(jury),
  });
}

/** GET /jurys/:kind/:call/reunion */
export function showMeeting(visit: Visit, file: MeetingFile, form: DeclaredForm<MeetingFile>): Response {
  const { lang } = visit;
  const { jury, meeting, tabs } = file;
  const advised = new Set(meeting?.items.filter((one) => one.advice).map((one) => one.applicationId));
  const next = jury.applications.some((one) => one.next && advised.has(one.id)) && jury.next;
  const pdf = (
    <a
      class="button"
      data-kind={next ? 'secondary' : undefined}
      href={visit.href(`${meetingPath(jury)}.pdf`)}
      data-turbo="false"
    >
      {meetingWords.pdf[lang]}
    </a>
  );
  return page(visit, {
    title: jury.meetingName ?? juryWords.meeting[lang],
    crumbs: [{ path: jury.path, label: jury.title[lang] }],
    heading: { lead: meeting ? undefined : meetingWords.lead[lang] },
    actions: [
      next && (
        <a class="button" href={visit.href(next.path)}>
          {next.label}
        </a>
      ),
      meeting && pdf,
      jury.briefing,
    ],
    tabs,
    body: (
      <>
        {jury.warning && <Notice kind="warning" text={jury.warning} />}
        {meeting && <MeetingRecord visit={visit} jury={jury} meeting={meeting} />}
        <form.Form visit={visit} thing={file} />
      </>
    ),
  });
}
