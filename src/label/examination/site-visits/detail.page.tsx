import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { civilDay, formatDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { deskItemFrame } from '../../candidature/candidatures/desk.component.tsx';
import { mayInstruct } from '../../core/office.permissions.ts';
import { visitWords } from './messages.ts';
import { declareNotesForm, type NotesDraft } from './notes-form.page.tsx';
import { VisitBadge, VisitPlanFacts } from './plan.component.tsx';
import { closingRefusals, stillAhead } from './planning.rules.ts';
import { FinalReportSaid, VisitPhotos, VisitReportSaid } from './report.component.tsx';
import {
  cancellation,
  closing,
  loadVisit,
  newPhoto,
  photoRemoval,
  planChange,
  sending,
} from './visit-forms.page.tsx';

const notesForm = declareNotesForm((visit, draft) => draw(visit, draft, 409));

export const postPlanChange: Screen = planChange.postOn(showSiteVisit);
export const postCancellation: Screen = cancellation.postOn(showSiteVisit);
export const postNotes: Screen = notesForm.postOn(draw);
export const postPhoto: Screen = newPhoto.postOn(showSiteVisit);
export const postPhotoRemoval: Screen = photoRemoval.postOn(showSiteVisit);
export const postSending: Screen = sending.postOn(showSiteVisit);
export const postClosing: Screen = closing.postOn(showSiteVisit);

/** GET /instruction/:slug/visites/:id: one visit, from its plan to its final report, and what the office may do with it now. */
export async function showSiteVisit(visit: Visit): Promise<Response> {
  const loaded = await loadVisit(visit);
  const { notes } = loaded.site;
  return draw(visit, { ...loaded, notes, version: notes.version, clashes: [] });
}

/** Until it is closed, a report is between the office and the team: the deciding authority reads the plan, then the final report. */
async function draw(visit: Visit, thing: NotesDraft, status = 200): Promise<Response> {
  const { lang, viewer } = visit;
  const w = inLang(visitWords, lang);
  const { file, site, call } = thing;
  const office = mayInstruct(viewer);
  const read = `/candidatures/${file.slug}/dossier/visites/${site.id}`;
  return page(visit, {
    ...(await deskItemFrame(visit, file, 'visits', w.of(formatDay(site.plan.startsAt, lang)))),
    status,
    heading: { state: <VisitBadge state={site.state} lang={lang} /> },
    body: (
      <>
        <VisitPlanFacts visit={visit} site={site} call={call} names={office ? site.names : null} />
        {office && site.state === 'planned' && <BeforeSending visit={visit} thing={thing} read={read} />}
        {office && site.state === 'sent' && <BeforeClosing visit={visit} thing={thing} read={read} />}
        {site.final && <FinalReportSaid visit={visit} path={read} final={site.final} />}
      </>
    ),
  });
}

interface StageProps {
  readonly visit: Visit;
  readonly thing: NotesDraft;
  /** The address where the report is read. */
  readonly read: string;
}

/** Until the eve the plan may change; from the day on, the report is written. */
function BeforeSending({ visit, thing, read }: StageProps): VNode {
  const w = inLang(visitWords, visit.lang);
  const { site } = thing;
  return (
    <>
      {stillAhead(civilDay(site.plan.startsAt), civilDay(visit.ctx.now())) ? (
        <planChange.Form visit={visit} thing={thing} />
      ) : (
        <>
          <section aria-labelledby="report">
            <h2 id="report">{w.write}</h2>
            <p>{w.writeHint}</p>
            <notesForm.Form visit={visit} thing={thing} />
          </section>
          <section aria-labelledby="photos" class="stack">
            <h2 id="photos">{w.photos}</h2>
            {site.photos.length === 0 && <p>{w.noPhoto}</p>}
            <VisitPhotos
              visit={visit}
              path={read}
              photos={site.photos}
              removal={({ id }, caption) => (
                <photoRemoval.Form visit={visit} thing={{ ...thing, photoId: id }} about={caption} />
              )}
            />
            <newPhoto.Form visit={visit} thing={thing} />
          </section>
          <section aria-labelledby="send">
            <h2 id="send">{w.send}</h2>
            <sending.Form visit={visit} thing={thing} />
          </section>
        </>
      )}
      <cancellation.Form visit={visit} thing={thing} />
    </>
  );
}

/** The report as the team has it, what it answered, and the end: blocked with its reason as long as the team has the floor. */
function BeforeClosing({ visit, thing, read }: StageProps): VNode | null {
  const { site } = thing;
  const { lang, ctx } = visit;
  const w = inLang(visitWords, lang);
  const { draft, reply } = site;
  if (draft === null) return null;
  const refusals = closingRefusals({
    state: site.state,
    reply: reply ? 'given' : 'none',
    today: civilDay(ctx.now()),
    replyUntil: draft.replyUntil,
  });
  const last = formatPartialDate(draft.replyUntil, lang);
  const waits = refusals.length > 0;
  return (
    <>
      <VisitReportSaid visit={visit} path={read} report={draft.report} reply={reply} />
      <section aria-labelledby="close">
        <h2 id="close">{w.close}</h2>
        <Notice kind="info" text={reply ? w.replied : waits ? w.awaited(last) : w.silent(last)} />
        {!waits && <closing.Form visit={visit} thing={thing} />}
      </section>
    </>
  );
}
