import { inLang } from '#kit/base/i18n.ts';
import { conflictOfInterest } from '#kit/context/conflict.ts';
import { may, mayWithAny } from '#kit/context/viewer.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { declareForm } from '#kit/forms/declare-form.tsx';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Fingerprint } from '#kit/ui/fingerprint.tsx';
import { page } from '#kit/ui/page.tsx';
import { TypedText } from '#kit/ui/typed-text.tsx';
import { mayInstruct, officePermissions } from '../../core/office.permissions.ts';
import { labelPermissions } from '../../core/permissions.ts';
import { eyesOf, knownCandidature } from '../candidatures/access.page.ts';
import { WhereItApplies } from '../candidatures/competitors.component.tsx';
import { onTheMap } from '../candidatures/competitors.queries.ts';
import { toLeads } from '../candidatures/mailed.component.ts';
import { candidatureConflicts } from '../candidatures/membership.queries.ts';
import { openingWords } from '../candidatures/messages.ts';
import { publicCrumbs } from '../candidatures/navigation.component.tsx';
import type { Candidature } from '../candidatures/queries.ts';
import { StandingNotice, StateBadge } from '../candidatures/status.component.tsx';
import { FrozenFigures } from '../filing/deposit-content.component.tsx';
import { inviteFullFile, openInvitedDraft } from './actions.ts';
import { findSummary, type Summary } from './summary.queries.ts';

/** GET /candidatures/:slug/synthese: the summary as it was sent, for its team and for those who examine; what comes next. */
export const showSummary: Screen = async (visit) => draw(visit, await readable(visit));

/** The office invites the team, or the invited team opens its draft. */
const nextStep = declareForm<Shown, 'NOT_FROM_THIS_STATE', null>({
  load: readable,
  form: ({ lang, path }, { candidature }) => {
    const w = inLang(openingWords, lang);
    if (candidature.state === 'invited')
      return { path, button: { label: w.openDraft, name: 'act', value: 'open' } };
    return { path, intro: w.inviteHint, button: { label: w.invite, name: 'act', value: 'invite' } };
  },
  mails: (visit, { candidature }) => (candidature.state === 'invited' ? null : toLeads(visit)),
  act: async ({ lang, site, ctx, viewer }, { candidature }, { form }) => {
    if (form.text('act') !== 'invite') return openInvitedDraft(ctx, viewer, candidature.slug);
    const conflict =
      mayWithAny(viewer, officePermissions, 'instruction.keep') &&
      (await candidatureConflicts(ctx, viewer)).get(candidature.slug);
    if (conflict) throw new Stop('FORBIDDEN', conflictOfInterest(conflict));
    return inviteFullFile(ctx, viewer, candidature, { lang, publicUrl: site.publicUrl });
  },
  refusals: { NOT_FROM_THIS_STATE: openingWords.NOT_FROM_THIS_STATE },
  back: (_visit, { candidature: { slug, state } }) =>
    `/candidatures/${slug}/${state === 'invited' ? 'dossier' : 'synthese'}`,
});

export const postSummary = nextStep.postOn(draw);

type Shown = { readonly candidature: Candidature; readonly summary: Summary };

async function readable(visit: Visit): Promise<Shown> {
  const candidature = await knownCandidature(visit);
  const { viewer } = visit;
  const ours = may(viewer, labelPermissions, 'candidature.edit', candidature.organisationId);
  if (!ours && !may(viewer, officePermissions, 'instruction.read')) throw new Stop('NOT_FOUND');
  return { candidature, summary: found(await findSummary(visit.ctx, candidature.id)) };
}

async function draw(visit: Visit, { candidature, summary }: Shown): Promise<Response> {
  const { lang, ctx, viewer } = visit;
  const w = inLang(openingWords, lang);
  const { slug, title, call, state, organisationId } = candidature;
  const map = await onTheMap(ctx, candidature, eyesOf(viewer));
  const ours = may(viewer, labelPermissions, 'candidature.edit', organisationId);
  const invites = state === 'summary_received' && mayInstruct(viewer);
  const opens = state === 'invited' && may(viewer, labelPermissions, 'candidature.open', organisationId);
  return page(visit, {
    title: w.summaryTitle,
    crumbs: publicCrumbs(lang, slug, title),
    heading: {
      kicker: title[lang],
      state: <StateBadge visit={visit} candidature={candidature} />,
      lead: w.filedOn(formatInstant(summary.at, lang)),
    },
    body: (
      <>
        <StandingNotice visit={visit} candidature={candidature} />
        {ours && state === 'summary_received' && <p>{w.waiting}</p>}
        {ours && state === 'invited' && <p>{w.invited}</p>}
        {(invites || opens) && <nextStep.Form visit={visit} thing={{ candidature, summary }} />}
        <WhereItApplies visit={visit} map={map} />
        <section aria-labelledby="summary-figures">
          <h2 id="summary-figures">{w.indicators}</h2>
          <FrozenFigures
            visit={visit}
            indicators={call.content.indicators}
            figures={summary.content.figures}
          />
        </section>
        <section aria-labelledby="summary-text">
          <h2 id="summary-text">{w.summary}</h2>
          <div class="prose">
            <TypedText text={summary.content.text} />
          </div>
        </section>
        <Fingerprint lang={visit.lang} sha256={summary.sha256} />
      </>
    ),
  });
}
