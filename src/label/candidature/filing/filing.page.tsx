import { inLang } from '#kit/base/i18n.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { may } from '#kit/context/viewer.ts';
import { declareForm } from '#kit/forms/declare-form.tsx';
import type { WordedRefusal } from '#kit/forms/faults.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import type { CallDoor } from '../../call/calls/opening-period.rules.ts';
import { dossierWords } from '../../core/dossier.messages.ts';
import { labelPermissions } from '../../core/permissions.ts';
import { blockNotes } from '../../model/block-notes.rules.ts';
import {
  draftFingerprint,
  frozenPart,
  hasUnansweredRecommendation,
} from '../../model/deposit-content.rules.ts';
import { mayStillChange } from '../../model/support-window.rules.ts';
import { ownDossier } from '../candidatures/access.page.ts';
import { listDeposits } from '../candidatures/deposits.queries.ts';
import { toTeamAndOffice } from '../candidatures/mailed.component.ts';
import { fileCrumbs } from '../candidatures/navigation.component.tsx';
import type { Candidature } from '../candidatures/queries.ts';
import { doorSaid } from '../candidatures/status.component.tsx';
import { draftImages } from '../dossier/answers/rules.ts';
import { AwaitedRequests, awaitedRequests } from '../dossier/awaited-requests.component.tsx';
import { storeLook } from '../dossier/embeds/look.actions.ts';
import { FrozenGovernance } from '../dossier/governance/governance.component.tsx';
import { VersionLabelAndRules } from '../dossier/governance/label-request.component.tsx';
import { missingFrom } from '../dossier/tasks.rules.ts';
import { attachmentWarnings } from '../letters/files/attachments.component.tsx';
import { fileCandidature } from './actions.ts';
import { FrozenAnswers, FrozenSupport } from './deposit-content.component.tsx';
import { DepositList } from './deposit-list.component.tsx';
import { filingWords } from './messages.ts';
import { MissingList } from './missing-items.component.tsx';
import { OldFigures } from './old-figures.page.tsx';
import { oldFigures } from './old-figures.queries.ts';
import { DossierOverview } from './overview.component.tsx';
import { FrozenPlan } from './plan.component.tsx';
import { printWarningList } from './print-warnings.component.tsx';
import { filingDoor, readFiling, unchangedVersion } from './queries.ts';
import { SummaryFact } from './territory-and-votes.component.tsx';
import { voteWarnings } from './vote-warnings.component.tsx';

/** Files, or shows the summary again, up to date, with every reason at once. */
export const filing = declareForm({
  // `seen` is the posted one: if the draft changed since, the page shows a new form, whose box must be ticked again.
  load: async (visit) => ({ candidature: await ownDossier(visit), seen: (await visit.form()).text('seen') }),
  form: ({ lang }, { candidature, seen }) => ({
    path: `/candidatures/${candidature.slug}/depot`,
    hidden: { seen },
    questions: [{ kind: 'tick', name: 'attests', label: filingWords.attests[lang] }],
    button: filingWords.button[lang],
  }),
  mails: toTeamAndOffice,
  act: async (
    { ctx, viewer, site, lang },
    { candidature, seen },
    { form, once },
  ): Promise<Result<number | undefined, WordedRefusal>> => {
    const done = await fileCandidature(ctx, viewer, {
      slug: candidature.slug,
      seen,
      attests: form.text('attests') === 'yes' ? 'yes' : 'no',
      once,
      look: () => storeLook({ ctx, site }, candidature),
      linkTo: (path) => `${site.publicUrl}${path}`,
    });
    if (done.ok) return ok(done.value.number);
    const faults = done.refusals.flatMap(({ code }) =>
      code === 'ALREADY_DONE'
        ? []
        : [{ code, field: code === 'ATTEST_REQUIRED' ? 'attests' : null, sentence: filingWords[code][lang] }],
    );
    return faults.length > 0
      ? refuse(...faults)
      : ok((await listDeposits(ctx, candidature.id)).at(-1)?.number);
  },
  refusals: {},
  next: (number, _, { candidature }) =>
    `/candidatures/${candidature.slug}/${number ? `depots/${number}` : 'depot'}`,
  back: (_, { candidature }) => `/candidatures/${candidature.slug}/depot`,
});

/** GET /candidatures/:slug/depot: everything that filing would freeze, to read again before attesting. */
export const showFiling: Screen = async (visit) => {
  const candidature = await ownDossier(visit);
  const { ctx, lang } = visit;
  const w = inLang(filingWords, lang);
  const { slug, call } = candidature;
  const read = await readFiling(ctx, candidature);
  const { draft, toFreeze } = read;
  const deposits = await listDeposits(ctx, candidature.id);
  const missing = missingFrom(call.content, draft);
  const content = frozenPart(toFreeze);
  const shown = { visit, slug, content, images: draftImages(slug), notes: blockNotes(content, lang) };
  const next = mayStillChange(candidature.state) && missing[0];
  const last = deposits.at(-1);
  const unchanged = await unchangedVersion(ctx, candidature, toFreeze);
  const requests = await awaitedRequests(visit, candidature);
  const showsMissing = requests.length === 0 || missing.length > 0;
  return page(visit, {
    title: last ? w.again : w.title,
    crumbs: fileCrumbs(lang, slug, candidature.title),
    heading: { lead: showsMissing && <strong>{dossierWords.missingCount[lang](missing.length)}</strong> },
    actions: [
      next && { path: `/candidatures/${slug}${next.path}`, label: dossierWords.resume[lang], main: true },
    ],
    notice: unchanged !== null && { kind: 'info', text: w.unchanged(unchanged) },
    body: (
      <>
        <AwaitedRequests visit={visit} candidature={candidature} requests={requests} />
        <MissingList visit={visit} slug={slug} missing={missing} />
        <OldFigures visit={visit} slug={slug} figures={await oldFigures(ctx, candidature)} />
        {await voteWarnings(visit, candidature)}
        {await attachmentWarnings(visit, candidature)}
        {await printWarningList(visit, candidature, read)}
        <FilingForm
          visit={visit}
          candidature={candidature}
          seen={draftFingerprint(toFreeze)}
          missing={missing.length}
          isUnanswered={hasUnansweredRecommendation(toFreeze)}
          door={await filingDoor(ctx, candidature, ctx.now())}
        />
        <DepositList visit={visit} slug={slug} deposits={deposits} />
        <h2 id="relecture">{w.review}</h2>
        {toFreeze.summary && (
          <dl class="facts">
            <SummaryFact lang={lang} summary={toFreeze.summary} />
          </dl>
        )}
        <DossierOverview {...shown} />
        <FrozenPlan {...shown} />
        <VersionLabelAndRules lang={lang} call={call.content} content={content} />
        <FrozenAnswers {...shown} call={call.content} />
        <FrozenSupport visit={visit} slug={slug} content={content} />
        <FrozenGovernance visit={visit} content={content.governance} />
      </>
    ),
  });
};

type FormProps = {
  readonly visit: Visit;
  readonly candidature: Candidature;
  readonly seen: string;
  readonly missing: number;
  readonly isUnanswered: boolean;
  readonly door: CallDoor;
};

function FilingForm({ visit, candidature, seen, missing, isUnanswered, door }: FormProps) {
  const w = inLang(filingWords, visit.lang);
  const file = `/candidatures/${candidature.slug}/dossier/verification`;
  if (!mayStillChange(candidature.state)) return <Blocked reason={w.notNow} label={w.button} />;
  if (door.kind !== 'open') return <Blocked reason={doorSaid(door, visit.lang)} label={w.button} />;
  if (!may(visit.viewer, labelPermissions, 'candidature.file', candidature.organisationId)) {
    return <Blocked reason={w.leadOnly} label={w.button} />;
  }
  if (isUnanswered) return <Blocked reason={w.RECOMMENDATION_UNANSWERED} label={w.button} />;
  if (missing > 0) {
    return (
      <>
        <Blocked reason={w.missingFirst} label={w.button} />
        <p>
          <a href={visit.href(file)}>{w.seeMissing}</a>
        </p>
      </>
    );
  }
  const intro = door.until === null ? w.lead : `${w.lead} ${doorSaid(door, visit.lang)}`;
  return <filing.Form visit={visit} thing={{ candidature, seen }} intro={intro} />;
}

/** A refused act stays visible, with its reason. */
function Blocked({ reason, label }: { reason: string; label: string }) {
  return (
    <div class="blocked">
      <button type="button" class="button" aria-disabled="true" aria-describedby="why-blocked">
        {label}
      </button>
      <p class="blocked-reason" id="why-blocked">
        {reason}
      </p>
    </div>
  );
}
