// The record of a jury's meeting, as a PDF.
import { inLang, type Lang } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { IssuedKind } from '#kit/context/data-declaration.ts';
import type { DocumentSource } from '#kit/context/issued-shape.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { mediaTypes } from '#kit/files/file-types.ts';
import { download } from '#kit/http/answers.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { PdfBlock, PdfDocument } from '#kit/pdf/pdf-document.ts';
import { issuedDownload } from '#people/documents/actions.ts';
import { letterheadOf, renderSource } from '#people/public.ts';
import type { CallKind } from '../model/call.rules.ts';
import { readJury } from '../panels/queries.ts';
import { withSecondRounds } from '../panels/second-round.queries.ts';
import { scoreText } from '../ranking/reviews.component.tsx';
import { type MeetingFile, meetingJuryOf, recordOf } from './meeting.page.tsx';
import { meetingOf } from './queries.ts';
import { recordWords } from './record.messages.ts';
import { recordedJury } from './record.rules.ts';
import type { Meeting, MeetingJury, MeetingKind } from './rules.ts';

/** A jury has one record at a time: its last version. The kinds of jury belong to higher modules. */
export function meetingRecord(kinds: readonly CallKind[], others: readonly MeetingKind[]): IssuedKind {
  return {
    name: 'jury.record',
    issued: 'select subject, max(version)::text, max(at) from jury.meeting group by subject',
    formats: ['pdf'],
    stillNamed: `select id from jury.juror where coalesce(name, email) is not null
      union all select id from people.person where name is not null`,
    describe: async (ctx, { record, variant, lang }) => {
      const meeting = await meetingOf(ctx, record);
      if (!meeting || String(meeting.version) !== variant) return null;
      const jury = (await callJury(ctx, kinds, record)) ?? (await otherJury(ctx, others, record, lang));
      return jury && recordSource(ctx, recordedJury(jury, meeting), meeting, lang);
    },
  };
}

async function callJury(ctx: Ctx, kinds: readonly CallKind[], subject: string): Promise<MeetingJury | null> {
  for (const kind of kinds) {
    const call = withSecondRounds(await kind.calls(ctx)).find((one) => one.subject === subject);
    const jury = call && (await readJury(ctx, call));
    if (jury) return meetingJuryOf(jury);
  }
  return null;
}

async function otherJury(
  ctx: Ctx,
  kinds: readonly MeetingKind[],
  subject: string,
  lang: Lang,
): Promise<MeetingJury | null> {
  for (const kind of kinds) {
    const jury = await kind.read(ctx, subject, lang);
    if (jury) return jury;
  }
  return null;
}

function rankingBlocks(lang: Lang, jury: MeetingJury, day: string): PdfBlock[] {
  const w = inLang(recordWords, lang);
  const rows = jury.applications.flatMap(({ name, placing }) =>
    placing ? [[name, String(placing.rank), scoreText(placing.mean, lang), String(placing.reviews)]] : [],
  );
  const caption = w.rankingOn(formatPartialDate(day, lang));
  const head = [w.application, w.rank, w.mean, w.reviews];
  return rows.length > 0 ? [{ kind: 'table', caption, head, rows }] : [];
}

async function recordSource(
  ctx: Ctx,
  jury: MeetingJury,
  meeting: Meeting,
  lang: Lang,
): Promise<DocumentSource> {
  const w = inLang(recordWords, lang);
  const { facts, rows, version } = recordOf(lang, jury, meeting, w.noAdvice);
  const table = {
    kind: 'table',
    caption: w.advices,
    head: [w.application, w.advice, w.withdrawn, w.reasons],
    rows: rows.map((one) => [one.name, one.advice, one.withdrawn || '–', one.reasons || '–']),
  } as const;
  const document: PdfDocument = {
    standard: 'ua-1',
    lang,
    title: w.title,
    subtitle: jury.title[lang],
    meta: [],
    blocks: [
      { kind: 'facts', rows: facts },
      ...(rows.length > 0 ? [table] : []),
      ...rankingBlocks(lang, jury, civilDay(meeting.juryState ? meeting.at : ctx.now())),
      { kind: 'signatures', text: w.signed, signers: [{ capacity: w.signer, name: '' }] },
    ],
    footer: version,
    at: meeting.at,
  };
  const listed = [...meeting.present, ...meeting.items.flatMap((one) => one.withdrawn)];
  return {
    document,
    head: await letterheadOf(ctx, jury.office.organisationId ?? null, meeting.at),
    nameIds: jury.jurors
      .filter((one) => one.hasName && (one.isSeated || listed.includes(one.id)))
      .map((one) => one.id),
  };
}

/** GET /jurys/:kind/:call/reunion.pdf */
export async function downloadMeeting(
  { ctx, lang }: Visit,
  kind: IssuedKind,
  file: MeetingFile,
): Promise<Response> {
  const { jury } = file;
  const meeting = found(file.meeting);
  const name = `reunion-${jury.slug}`;
  if (!jury.hidesNames) return issuedDownload(ctx, kind, { record: jury.subject, lang, format: 'pdf' }, name);
  const source = await recordSource(ctx, recordedJury(jury, meeting), meeting, lang);
  return download(await renderSource(ctx, source, 'pdf'), `${name}.pdf`, mediaTypes.pdf);
}
