import { readFile } from 'node:fs/promises';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { addDays } from '#kit/dates/calendar.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { type DeclaredForm, declareForm } from '#kit/forms/declare-form.tsx';
import type { FormRefusal, WordedRefusal } from '#kit/forms/faults.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { tableExtensions, tableUpload } from '#kit/tables/upload.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { MailNotice } from '#people/parts.tsx';
import { lastSittingDay } from '../assemblies/renewals.queries.ts';
import { refusalsIn } from '../core/form.rules.ts';
import type { MembersFound } from '../members/queries.ts';
import { checkInvited, membersPath, noticeOf, ownMembersOf } from '../members/request.page.ts';
import type { Renewal } from '../model/renewal.rules.ts';
import { membersImportWords } from './import.messages.ts';
import { assemblyQuestion, FaultyRows, frameOf, ImportSummary, refuseTable } from './import.page.tsx';
import { type MembersTable, membersText, readMembers } from './import-file.rules.ts';
import type { ListedAssembly } from './import-rne.rules.ts';
import { renewAssembly } from './renewal.actions.ts';
import { renewalWords } from './renewal.messages.ts';
import { judgeRenewal, type RenewalFault } from './renewal.queries.ts';
import { correctable, type RenewalPlan } from './renewal.rules.ts';
import { RenewalChanges } from './renewal-preview.component.tsx';

const renewalPath = `${membersPath}/renouvellement`;
const refusals = refusalsIn(membersImportWords);

interface Upload {
  readonly members: MembersFound;
  /** The last renewal, while it can be corrected. */
  readonly last: Renewal | null;
  among: readonly ListedAssembly[];
  /** What the previewed file was sent with. */
  readonly values?: Readonly<Record<string, string>>;
}

async function loadUpload(visit: Visit): Promise<Upload> {
  const members = await ownMembersOf(visit);
  const lastSitting = await lastSittingDay(visit.ctx.db, members.assembly.id);
  return { members, last: correctable(members.assembly, lastSitting), among: [] };
}

function worded(lang: Lang, fault: RenewalFault): WordedRefusal {
  const w = inLang({ ...membersImportWords, ...renewalWords }, lang);
  const { code } = fault;
  if (code === 'DAY_TOO_EARLY')
    return { code, field: 'day', sentence: w.tooEarly(formatPartialDate(fault.earliest, lang)) };
  const field = code === 'DAY_INVALID' ? 'day' : code.startsWith('SEATS') ? 'seats' : null;
  return { code, field, sentence: w[code] };
}

/** A recent renewal is more likely to be corrected than followed by another. */
function suggested({ members, last }: Upload): Record<string, string> {
  if (last && last.startsOn >= addDays(members.day, -60))
    return { day: last.startsOn, seats: String(last.seats), corrects: 'yes' };
  return { seats: String(members.assembly.seats) };
}

const uploadForm: DeclaredForm<Upload> = declareForm({
  load: loadUpload,
  fileField: 'file',
  files: tableUpload,
  form: ({ lang }, upload) => {
    const w = inLang(renewalWords, lang);
    const { file, read } = inLang(membersImportWords, lang);
    const corrects = upload.last && w.corrects(formatPartialDate(upload.last.startsOn, lang));
    return {
      path: renewalPath,
      data: { turbo: 'false' },
      values: upload.values ?? suggested(upload),
      questions: [
        { kind: 'day', name: 'day', label: w.day, hint: w.dayHint },
        { kind: 'number', name: 'seats', label: w.seats },
        { kind: 'files', name: 'file', label: file, hint: w.columns, accept: tableExtensions },
        assemblyQuestion(lang, upload.among),
        ...(corrects ? [{ kind: 'tick', name: 'corrects', label: corrects, optional: true } as const] : []),
      ],
      button: read,
    };
  },
  act: async (
    visit,
    upload,
    { form, files: [file] },
  ): Promise<Result<Response, FormRefusal<keyof typeof refusals>>> => {
    if (!file) return refuse({ field: 'file', code: 'FILE_MISSING' });
    const choices = { assembly: form.text('assembly'), freeSeats: [], isRenewal: true };
    const read = await readMembers(await readFile(file.path), choices);
    if (!read.ok) {
      upload.among = read.refusals.find((fault) => 'among' in fault)?.among ?? [];
      return refuseTable(visit.lang, read.refusals);
    }
    const text = membersText(read.value.rows);
    const { assembly, people } = upload.members;
    const plan = await judgeRenewal(visit.ctx.db, assembly, people, text, form);
    if (!plan.ok) return refuse(...plan.refusals.map((fault) => worded(visit.lang, fault)));
    return ok(drawPreview(visit, upload, plan.value, read.value, text));
  },
  refusals,
  next: (preview) => preview,
  back: () => renewalPath,
});

/** The file and the answers travel in `hidden`: nothing is kept before the confirmation. */
const confirmForm: DeclaredForm<Pick<Upload, 'members' | 'values'>> = declareForm({
  load: async (visit): Promise<Pick<Upload, 'members' | 'values'>> => ({
    members: await ownMembersOf(visit),
  }),
  form: (visit, { values = {} }) => ({
    path: `${renewalPath}/confirmation`,
    hidden: values,
    intro: (
      <>
        <p>{renewalWords.effects[visit.lang]}</p>
        <MailNotice visit={visit} />
      </>
    ),
    button: renewalWords.confirm[visit.lang],
  }),
  act: async (visit, { members: { assembly, people } }, sent) => {
    if (visit.site.demo) {
      const plan = await judgeRenewal(
        visit.ctx.db,
        assembly,
        people,
        sent.form.values['text'] ?? '',
        sent.form,
      );
      if (plan.ok)
        await checkInvited(
          visit,
          plan.value.rows.map((row) => row.cells.email),
        );
    }
    return renewAssembly(visit.ctx, visit.viewer, sent, noticeOf(visit, assembly));
  },
  refusals: { PREVIEW_OUTDATED: renewalWords.PREVIEW_OUTDATED },
  back: () => renewalPath,
});

/** GET /conseil/membres/renouvellement: the last renewal, and the form for the next one or for a correction. */
export const showRenewal: Screen = async (visit) => drawStart(visit, await loadUpload(visit));

/** POST: reads the file and shows what it would change. Nothing is written. */
export const postRenewal: Screen = uploadForm.postOn(drawStart);

export const postRenewalConfirmation: Screen = confirmForm.postOn(showRenewal);

function drawStart(visit: Visit, upload: Upload): Response {
  const { lang } = visit;
  const { assembly } = upload.members;
  const w = inLang(renewalWords, lang);
  const last = assembly.renewals.at(-1);
  return page(visit, {
    ...frameOf(visit),
    title: w.title,
    heading: { kicker: assembly.name, lead: w.lead },
    body: (
      <>
        {last && (
          <Notice kind="info" text={w.recorded(formatPartialDate(last.startsOn, lang), last.seats)}>
            <p>
              {upload.last && w.canCorrect} <a href={visit.href(membersPath)}>{w.seeMembers}</a>
            </p>
          </Notice>
        )}
        {assembly.standing === 'rehearsal' ? (
          <p>{membersImportWords.rehearsalOnly[lang]}</p>
        ) : (
          <uploadForm.Form visit={visit} thing={upload} />
        )}
      </>
    ),
  });
}

function drawPreview(
  visit: Visit,
  upload: Upload,
  plan: RenewalPlan,
  file: MembersTable,
  text: string,
): Response {
  const { members } = upload;
  const { assembly } = members;
  const { day, seats, corrects } = plan.asked;
  const values = { day, seats: String(seats), corrects: corrects ? 'yes' : '' };
  const last = assembly.renewals.at(-1);
  const hidden = { ...values, text, renewals: String(last?.number ?? 0) };
  const isFaulty = plan.faulty.length > 0;
  return page(visit, {
    ...frameOf(visit),
    title: renewalWords.previewTitle[visit.lang],
    heading: { kicker: assembly.name },
    status: isFaulty ? 422 : 200,
    body: (
      <>
        <ImportSummary
          visit={visit}
          judged={plan}
          file={{ ...file, rne: file.rne && { ...file.rne, proposed: [] } }}
        />
        <FaultyRows visit={visit} judged={plan} />
        {!isFaulty && (
          <>
            <RenewalChanges visit={visit} plan={plan} seatsBefore={last?.seats ?? assembly.seats} />
            <confirmForm.Form visit={visit} thing={{ members, values: hidden }} />
          </>
        )}
        <h2>{renewalWords.again[visit.lang]}</h2>
        <uploadForm.Form
          visit={visit}
          thing={{ ...upload, values }}
          button={{ label: membersImportWords.readAgain[visit.lang], kind: 'secondary' }}
        />
      </>
    ),
  });
}
