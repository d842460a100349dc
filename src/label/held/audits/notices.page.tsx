import { inLang } from '#kit/base/i18n.ts';
import { may } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { declareForm } from '#kit/forms/declare-form.tsx';
import { SectionButton } from '#kit/forms/section-button.tsx';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { EmptyState } from '#kit/ui/empty-state.tsx';
import { page } from '#kit/ui/page.tsx';
import { ownDossier } from '../../candidature/candidatures/access.page.ts';
import { toAuthority } from '../../candidature/candidatures/mailed.component.ts';
import { fileCrumbs } from '../../candidature/candidatures/navigation.component.tsx';
import { findCandidature } from '../../candidature/candidatures/queries.ts';
import { sectionButtonWords } from '../../core/messages.ts';
import { labelPermissions, ownCandidature } from '../../core/permissions.ts';
import { asReported, readAudit, readNotices } from '../../examination/decisions/audit.queries.ts';
import { decisionPlace } from '../../examination/decisions/mail-link.page.ts';
import { AuditComparison, Findings } from './audit.component.tsx';
import { auditWords, noticeRefusals, noticeWords } from './messages.ts';
import { answerNotice } from './notices.actions.ts';
import { Notices } from './notices.component.tsx';
import { citableIn } from './queries.ts';

const path = (slug: string) => `/candidatures/${slug}/dossier/observations`;

/** The team's lead answers, once for each version. */
export const reply = declareForm({
  load: ownDossier,
  form: ({ lang }, { slug }) => {
    const w = inLang(noticeWords, lang);
    return {
      path: path(slug),
      questions: [
        { kind: 'long', name: 'reply', label: w.yours, hint: w.yoursHint, lines: 8, maxlength: 20000 },
      ],
      button: w.send,
    };
  },
  mails: toAuthority,
  act: (visit, candidature, { form }) => {
    const { slug } = candidature;
    const place = decisionPlace(visit, candidature, `/instruction/${slug}/label`);
    return answerNotice(visit.ctx, visit.viewer, { slug, said: form.text('reply'), place });
  },
  refusals: noticeRefusals,
  faultFields: { REPLY_REQUIRED: 'reply' },
  back: (_, { slug }) => path(slug),
});

/** GET /candidatures/:slug/dossier/observations: what the territory is told before a decision, and its answer. */
export async function showNotices(visit: Visit): Promise<Response> {
  const { ctx, lang } = visit;
  const w = inLang(noticeWords, lang);
  const slug = visit.params['slug'] ?? '';
  const { id } = await ownCandidature(ctx, visit.viewer, slug);
  const candidature = found(await findCandidature(ctx, slug));
  const notices = await readNotices(ctx, id);
  const today = civilDay(ctx.now());
  const last = notices.at(-1);
  const waits = last !== undefined && last.reply === null && today <= last.replyBy;
  const leads = may(visit.viewer, labelPermissions, 'candidature.file', candidature.organisationId);
  // What the audit found is the territory's to read once its report is given, not while it is being written.
  const whole = last?.kind === 'audit_report' ? await readAudit(ctx, id) : null;
  const audit = whole && asReported(whole);
  const citable = await citableIn(ctx, id, audit);
  return page(visit, {
    title: w.title,
    crumbs: fileCrumbs(lang, slug, candidature.title),
    headers: { 'cache-control': 'private, no-store' },
    heading: { kicker: candidature.title[lang], lead: w.lead },
    body: (
      <>
        {waits && leads && <SectionButton to="reponse" label={sectionButtonWords.reply[lang]} />}
        {notices.length === 0 && <EmptyState title={w.none} text={w.noneHint} />}
        {notices.length > 0 && (
          <section aria-labelledby="dit">
            <h2 id="dit">{w.saidToYou}</h2>
            <Notices visit={visit} notices={notices} today={today} isForTeam />
          </section>
        )}
        {waits &&
          (leads ? (
            <div id="reponse">
              <reply.Form visit={visit} thing={candidature} />
            </div>
          ) : (
            <p>{w.leadOnly}</p>
          ))}
        {audit !== null && (
          <>
            <h2>{auditWords.findings[lang]}</h2>
            <Findings visit={visit} audit={audit} citable={citable} />
            <AuditComparison visit={visit} audit={audit} call={candidature.call.content}>
              {audit.endedAt === null && (await visit.site.labelResults?.section(visit, slug, 'split'))}
            </AuditComparison>
          </>
        )}
      </>
    ),
  });
}
