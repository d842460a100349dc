import { findPiece, pieceStream } from '#evidence/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { refuse } from '#kit/base/result.ts';
import { may } from '#kit/context/viewer.ts';
import { civilDay, formatDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { declareForm } from '#kit/forms/declare-form.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import { SectionButton } from '#kit/forms/section-button.tsx';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { knownCandidature } from '../../candidature/candidatures/access.page.ts';
import { toContact } from '../../candidature/candidatures/mailed.component.ts';
import { fileCrumbs, publicCrumbs } from '../../candidature/candidatures/navigation.component.tsx';
import type { Candidature } from '../../candidature/candidatures/queries.ts';
import { sectionButtonWords } from '../../core/messages.ts';
import { officePermissions } from '../../core/office.permissions.ts';
import { labelPermissions } from '../../core/permissions.ts';
import { actionInput } from '../examination/access.page.ts';
import { isEntrusted } from '../jury/conflicts.queries.ts';
import { visitFormRefusals, visitRefusals, visitWords } from './messages.ts';
import { VisitBadge, VisitPlanFacts } from './plan.component.tsx';
import { replyRefusals } from './planning.rules.ts';
import { findSiteVisit, type WholeVisit } from './queries.ts';
import { replyToVisit } from './report.actions.ts';
import { FinalReportSaid, VisitReportSaid } from './report.component.tsx';

interface ReadableVisit {
  readonly candidature: Candidature;
  readonly site: WholeVisit;
  readonly reader: 'team' | 'office' | 'other';
}

/**
 * The site visit at this address for whoever may read it: its team from the plan on; the office, which writes it; once the report is
 * final, the deciding authority and the experts of the file. Nothing is here for anybody else, whether it exists or not.
 */
export async function readableVisit(visit: Visit): Promise<ReadableVisit> {
  const { ctx, params } = visit;
  const candidature = await knownCandidature(visit);
  // Who may come is settled before the visit is looked for: for anybody else there is nothing to wait for either.
  const reader = await readerOf(visit, candidature);
  const site = found(await findSiteVisit(ctx, candidature.id, params['id'] ?? ''));
  if (reader === 'other' && site.final === null) throw new Stop('NOT_FOUND');
  return { candidature, site, reader };
}

async function readerOf({ ctx, viewer }: Visit, candidature: Candidature): Promise<ReadableVisit['reader']> {
  if (may(viewer, labelPermissions, 'candidature.edit', candidature.organisationId)) return 'team';
  if (may(viewer, officePermissions, 'instruction.keep')) return 'office';
  const entrusted =
    may(viewer, officePermissions, 'review.write') &&
    (await isEntrusted(ctx, viewer.personId, candidature.id));
  if (!entrusted && !may(viewer, officePermissions, 'instruction.read')) throw new Stop('NOT_FOUND');
  return 'other';
}

const replyField = (field: string) => `reply-${field}`;
const pathOf = (slug: string, id: string) => `/candidatures/${slug}/dossier/visites/${id}`;

/** The team's one reply, on the whole and observation by observation. */
export const replyForm = declareForm({
  load: readableVisit,
  form: ({ lang }, { candidature, site }) => {
    const w = inLang(visitWords, lang);
    const comments = (site.draft?.report.observations ?? []).map(
      ({ field, criterion }): Question => ({
        kind: 'long',
        name: replyField(field),
        label: w.replyTo(criterion?.[lang] ?? w.other),
        optional: true,
        lines: 2,
        maxlength: 5000,
      }),
    );
    return {
      path: pathOf(candidature.slug, site.id),
      intro: w.replyLead,
      questions: [{ kind: 'long', name: 'said', label: w.replyAll, lines: 5, maxlength: 5000 }, ...comments],
      button: w.replyNow,
    };
  },
  mails: toContact,
  act: async (visit, { site }, { form, once }) => {
    const observed = site.draft?.report.observations.map((one) => one.field) ?? [];
    const tooLong = [...observed.map(replyField), 'said'].filter((field) => form.text(field).length > 5000);
    if (tooLong.length > 0) return refuse(...tooLong.map((field) => ({ field, code: 'TOO_LONG' })));
    const typed = observed.map((field) => [field, form.text(replyField(field))] as const);
    const reply = {
      said: form.text('said'),
      about: Object.fromEntries(typed.filter(([, text]) => text !== '')),
    };
    return replyToVisit(visit.ctx, visit.viewer, { ...actionInput(visit, once), visitId: site.id, reply });
  },
  refusals: visitFormRefusals,
  faultFields: { REPLY_EMPTY: 'said' },
  back: (_, { candidature, site }) => pathOf(candidature.slug, site.id),
});

/**
 * GET /candidatures/:slug/dossier/visites/:id: for the team, the plan, then the draft report and its reply; for all who may read the
 * final report, that report.
 */
export async function showTeamVisit(visit: Visit): Promise<Response> {
  const { lang, ctx, viewer } = visit;
  const w = inLang(visitWords, lang);
  const { candidature, site, reader } = await readableVisit(visit);
  const { slug, title: project, call } = candidature;
  const title = w.of(formatDay(site.plan.startsAt, lang));
  const path = pathOf(slug, site.id);
  const { draft, reply, final } = site;
  const open = replyRefusals({
    state: site.state,
    reply: reply ? 'given' : 'none',
    today: civilDay(ctx.now()),
    replyUntil: draft?.replyUntil ?? null,
  });
  const lead = may(viewer, labelPermissions, 'candidature.file', candidature.organisationId);
  return page(visit, {
    title,
    heading: {
      kicker: project[lang],
      state: <VisitBadge state={site.state} lang={lang} />,
    },
    crumbs: reader === 'team' ? fileCrumbs(lang, slug, project) : publicCrumbs(lang, slug, project),
    headers: { 'cache-control': 'private, no-store' },
    body: (
      <>
        {site.state === 'sent' && draft && (
          <Notice
            kind={open.length === 0 ? 'warning' : 'info'}
            text={
              open[0] ? visitRefusals[open[0]][lang] : w.replyUntil(formatPartialDate(draft.replyUntil, lang))
            }
          />
        )}
        {draft && lead && open.length === 0 && reader === 'team' && (
          <SectionButton to="reply" label={sectionButtonWords.reply[lang]} />
        )}
        <VisitPlanFacts
          visit={visit}
          site={site}
          call={call.content}
          names={reader === 'other' ? null : site.names}
        />
        {draft && !final && <VisitReportSaid visit={visit} path={path} report={draft.report} reply={reply} />}
        {draft && reader === 'team' && open.length === 0 && (
          <section aria-labelledby="reply">
            <h2 id="reply">{w.reply}</h2>
            {lead ? (
              <replyForm.Form visit={visit} thing={{ candidature, site, reader }} />
            ) : (
              <p>{w.leadReplies}</p>
            )}
          </section>
        )}
        {final && <FinalReportSaid visit={visit} path={path} final={final} />}
      </>
    ),
  });
}

/**
 * GET /candidatures/:slug/dossier/visites/:id/photos/:photo: the bytes of a photograph, for whoever may read the report it is in. The
 * office sees those of a report that it is writing; the others, only those that were sent.
 */
export const downloadVisitPhoto: Screen = async (visit) => {
  const { site, reader } = await readableVisit(visit);
  const photos = reader === 'office' && site.draft === null ? site.photos : (site.draft?.report.photos ?? []);
  const photo = found(photos.find((one) => one.id === visit.params['photo']) ?? null);
  return found(await pieceStream(visit.ctx, found(await findPiece(visit.ctx, photo.id))));
};
