import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { refuse } from '#kit/base/result.ts';
import { civilDay, formatDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { declareForm } from '#kit/forms/declare-form.tsx';
import { formWords } from '#kit/forms/messages.ts';
import { SectionButton } from '#kit/forms/section-button.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { knownCandidature } from '../../candidature/candidatures/access.page.ts';
import { deskFrame } from '../../candidature/candidatures/desk.component.tsx';
import { toLeads } from '../../candidature/candidatures/mailed.component.ts';
import type { Candidature } from '../../candidature/candidatures/queries.ts';
import { standingOn } from '../../candidature/candidatures/shown-state.rules.ts';
import { mayInstruct } from '../../core/office.permissions.ts';
import { type Audit, asReported, readAudit } from '../../examination/decisions/audit.queries.ts';
import type { CallContent } from '../../model/call-content.rules.ts';
import { firstAuditDay } from '../../model/label-deadlines.rules.ts';
import { auditDelays, lastReplacement } from '../../model/reply-period.rules.ts';
import { addFinding, giveAuditReport, openAudit } from './audit.actions.ts';
import { AuditComparison, deliverySaid, Findings } from './audit.component.tsx';
import { measureSection } from './measure.page.tsx';
import { auditRefusals, auditWords } from './messages.ts';
import { Notices } from './notices.component.tsx';
import { type Citable, citableIn, openDeadlineOf } from './queries.ts';

const auditPath = (slug: string) => `/instruction/${slug}/audit`;

interface AuditOnDesk {
  readonly slug: string;
  readonly audit: Audit | null;
  readonly citable: Citable;
}

async function loadAudit(visit: Visit): Promise<AuditOnDesk> {
  const { id, slug } = await knownCandidature(visit);
  const audit = await readAudit(visit.ctx, id);
  return { slug, audit, citable: await citableIn(visit.ctx, id, audit) };
}

export const opening = declareForm({
  load: ({ params }) => params['slug'] ?? '',
  form: ({ lang }, slug) => ({ path: auditPath(slug), button: auditWords.open[lang] }),
  act: async (visit, slug) => {
    const done = await openAudit(
      visit.ctx,
      visit.viewer,
      slug,
      await visit.site.labelResults?.counter(visit, slug),
    );
    return done.ok
      ? done
      : refuse(...done.refusals.map((one) => ('until' in one ? { ...one, day: one.until } : one)));
  },
  refusals: auditRefusals,
  back: (_, slug) => auditPath(slug),
});

export const newFinding = declareForm({
  load: loadAudit,
  form: (visit, { slug, citable }) => {
    const w = inLang(auditWords, visit.lang);
    const commitments = citable.commitments.map(({ id, wording }) => ({
      value: id,
      label: wording.fr,
    }));
    const evidence = [
      ...citable.deliveries.map((one) => ({ value: one.id, label: deliverySaid(visit, one) })),
      { value: 'address', label: w.anAddress },
      { value: 'none', label: w.noEvidence },
    ];
    return {
      path: `${auditPath(slug)}/constats`,
      questions: [
        {
          kind: 'choice',
          name: 'commitment',
          label: w.about,
          prompt: formWords.choose[visit.lang],
          choices: commitments,
        },
        { kind: 'long', name: 'said', label: w.said, maxlength: 5000 },
        { kind: 'choice', name: 'evidence', label: w.evidence, choices: evidence },
        {
          kind: 'url',
          name: 'url',
          label: w.url,
          maxlength: 1000,
          when: { name: 'evidence', is: ['address'] },
        },
      ],
      button: { label: w.add, kind: 'secondary' },
    };
  },
  act: ({ ctx, viewer }, { slug }, sent) => {
    const { text } = sent.form;
    const draft = {
      commitmentId: text('commitment'),
      said: text('said'),
      evidence: text('evidence'),
      url: text('url'),
    };
    return addFinding(ctx, viewer, { slug, draft, sent });
  },
  refusals: auditRefusals,
  faultFields: {
    COMMITMENT_REQUIRED: 'commitment',
    FINDING_REQUIRED: 'said',
    PROOF_REQUIRED: 'evidence',
    PROOF_OF_ANOTHER: 'evidence',
    PROOF_EXISTS: 'evidence',
    URL_INVALID: 'url',
  },
  back: (_, { slug }) => `${auditPath(slug)}#constats`,
});

export const report = declareForm({
  load: loadAudit,
  form: ({ lang }, { slug, audit }) => {
    const w = inLang(auditWords, lang);
    return {
      path: `${auditPath(slug)}/rapport`,
      questions: [
        {
          kind: 'long',
          name: 'report',
          label: w.reportText,
          hint: w.reportHint,
          lines: 10,
          maxlength: 20000,
        },
      ],
      saved: { report: audit?.reports.at(-1)?.said },
      button: w.sendReport,
    };
  },
  mails: toLeads,
  act: async ({ ctx, viewer, site }, { slug }, sent) => {
    const link = `${site.publicUrl}/candidatures/${slug}/dossier/observations`;
    const done = await giveAuditReport(ctx, viewer, { slug, said: sent.form.text('report'), link, sent });
    return done.ok
      ? done
      : refuse(...done.refusals.map((one) => ('since' in one ? { ...one, day: one.since } : one)));
  },
  refusals: auditRefusals,
  faultFields: { REPORT_REQUIRED: 'report' },
  back: (_, { slug }) => `${auditPath(slug)}#rapport`,
});

/** GET /instruction/:slug/audit: both frozen copies, the findings, the report and its answers. For the office and the State. */
export async function showAudit(visit: Visit): Promise<Response> {
  const { ctx, lang } = visit;
  const w = inLang(auditWords, lang);
  const candidature = await knownCandidature(visit);
  const audit = await readAudit(ctx, candidature.id);
  return page(visit, {
    ...(await deskFrame(visit, candidature, 'audit')),
    body: (
      <>
        <p>{w.lead}</p>
        {audit === null ? await notOpened(visit, candidature) : await opened(visit, candidature, audit)}
      </>
    ),
  });
}

async function notOpened(visit: Visit, { id, slug, state, standing }: Candidature) {
  const w = inLang(auditWords, visit.lang);
  const end = await openDeadlineOf(visit.ctx, id, 'trial_end');
  const day = (date: string): string => formatPartialDate(date, visit.lang);
  const isEarly = end !== null && civilDay(visit.ctx.now()) < firstAuditDay(end.due);
  const mayOpen = state === 'labelled_trial' && standing !== 'historical' && mayInstruct(visit.viewer);
  return (
    <section class="stack">
      <h2>{w.notYet}</h2>
      <p>{end === null ? w.notYetHint : w.trialEnds(day(end.due))}</p>
      {isEarly && <p>{w.opensOn(day(firstAuditDay(end.due)))}</p>}
      {state === 'suspended' && <p>{w.liftFirst}</p>}
      {mayOpen && !isEarly && <opening.Form visit={visit} thing={slug} />}
    </section>
  );
}

async function opened(visit: Visit, candidature: Candidature, audit: Audit) {
  const { id, slug, call } = candidature;
  const { ctx, lang } = visit;
  const w = inLang(auditWords, lang);
  const citable = await citableIn(ctx, id, audit);
  const today = civilDay(ctx.now());
  const keeps = audit.endedAt === null && mayInstruct(visit.viewer);
  const thing = { slug, audit, citable };
  const reported = asReported(audit);
  const shown = mayInstruct(visit.viewer) ? audit : reported;
  const unreported = shown.findings.length - reported.findings.length;
  return (
    <>
      <p>
        {w.openedOn(formatDay(audit.at, lang))}{' '}
        {audit.endedAt !== null && w.endedOn(formatDay(audit.endedAt, lang))}
      </p>
      {keeps && audit.reports.length === 0 && <SectionButton to="rapport" label={w.goToReport} />}
      {audit.endedAt === null && <LabelTerm visit={visit} candidature={candidature} />}
      <AuditComparison
        visit={visit}
        audit={shown}
        call={call.content}
        editPath={keeps ? auditPath(slug) : undefined}
      >
        {keeps && (await measureSection(visit, candidature, audit))}
        {audit.endedAt === null && (await visit.site.labelResults?.section(visit, slug, 'split'))}
      </AuditComparison>
      <section aria-labelledby="constats">
        <h2 id="constats">{w.findings}</h2>
        <Findings visit={visit} audit={shown} citable={citable} />
        {unreported > 0 && <Notice kind="info" text={w.unreported(unreported)} />}
        {keeps && citable.commitments.length === 0 && <p>{w.reportAlone}</p>}
        {keeps && citable.commitments.length > 0 && (
          <section class="stack" aria-labelledby="constat">
            <h3 id="constat">{w.addFinding}</h3>
            <newFinding.Form visit={visit} thing={thing} />
          </section>
        )}
      </section>
      <section aria-labelledby="rapport">
        <h2 id="rapport">{w.report}</h2>
        {audit.reports.length === 0 && <p>{w.reportNone}</p>}
        <Notices visit={visit} notices={audit.reports} today={today} />
        {keeps && <ReportSection visit={visit} thing={thing} call={call.content} />}
      </section>
      <p>
        <a href={visit.href(`/decisions/${slug}`)}>{w.decide}</a>
      </p>
    </>
  );
}

/** Until when the label is held while the audit waits for its decision. */
function LabelTerm({ visit, candidature }: { visit: Visit; candidature: Candidature }): VNode | null {
  const w = inLang(auditWords, visit.lang);
  const standing = standingOn(candidature, civilDay(visit.ctx.now()));
  if (!('until' in standing) || standing.until === null) return null;
  const day = formatPartialDate(standing.until, visit.lang);
  return standing.kind === 'past_term' ? (
    <Notice kind="warning" text={w.endedMeanwhile(day)} />
  ) : (
    <Notice kind="info" text={w.heldMeanwhile(day)} />
  );
}

/** Gives the report, or replaces it while the call allows; afterwards, says since when it is final. */
function ReportSection({
  visit,
  thing,
  call,
}: {
  visit: Visit;
  thing: AuditOnDesk;
  call: CallContent;
}): VNode {
  const { lang } = visit;
  const w = inLang(auditWords, lang);
  const first = thing.audit?.reports[0];
  const last = first ? lastReplacement(civilDay(first.at), auditDelays(call.parameters).reportDays) : null;
  if (last !== null && civilDay(visit.ctx.now()) > last)
    return <p class="muted">{w.reportFinal(formatPartialDate(last, lang))}</p>;
  return (
    <section class="stack" aria-labelledby="donner">
      <h3 id="donner">{last === null ? w.giveReport : w.replaceReport}</h3>
      {last !== null && <p>{w.replaceUntil(formatPartialDate(last, lang))}</p>}
      <report.Form visit={visit} thing={thing} />
    </section>
  );
}
