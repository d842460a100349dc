import { followedSubjects, insideReader } from '#council/public.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { declareForm } from '#kit/forms/declare-form.tsx';
import { hasRefusedForm, wasRefusedWith } from '#kit/forms/page-forms.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import type { FormState } from '#kit/http/form.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { EmptyState } from '#kit/ui/empty-state.tsx';
import { Fact } from '#kit/ui/fact.tsx';
import { Fingerprint } from '#kit/ui/fingerprint.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { type Crumb, page } from '#kit/ui/page.tsx';
import { issuedDownload } from '#people/documents/actions.ts';
import { eyesOf } from '../../candidature/candidatures/access.page.ts';
import { findCandidature } from '../../candidature/candidatures/queries.ts';
import { mayKeepJury, officePermissions } from '../../core/office.permissions.ts';
import { adviceOutcomes } from '../../model/advice.rules.ts';
import type { CallCriterion } from '../../model/call-content.rules.ts';
import { decisionWords } from '../decisions/messages.ts';
import { teamDecisionWords } from '../decisions/team.messages.ts';
import { type CommitteeDossier, committeeDossiers } from '../jury/committee.queries.ts';
import { findSession, type JurySession } from '../jury/sessions.queries.ts';
import { reasonsFor } from '../scoring/results.queries.ts';
import { expertScores } from '../scoring/reviews.queries.ts';
import { writeAdvice } from './advice.actions.ts';
import { AdviceDecided, AdviceRead } from './advice.component.tsx';
import { adviceRefusals, adviceWords, outcomeNames } from './advice.messages.ts';
import {
  type AdviceDraft,
  type AdviceEyes,
  adviceDraft,
  advisedAtMeeting,
  givenAdvices,
  openedAdvice,
} from './advice.queries.ts';
import { committeeOpinion } from './advice-file.component.ts';
import { adviceValues, firstValues, pointMax, readAdvice, synthesisMax } from './advice-form.rules.ts';
import { hearingSaid, hearingTones } from './messages.ts';

interface Writing {
  readonly session: JurySession;
  readonly dossier: CommitteeDossier;
  readonly draft: AdviceDraft | null;
  /** A final advice cannot be saved again, so a refused form is not merged with it. */
  readonly isFinal: boolean;
  readonly criteria: readonly CallCriterion[];
  readonly scores: ReadonlyMap<string, readonly number[]>;
  /** What a first draft starts from: the meeting's record, and the reasons of the experts, criterion by criterion. */
  readonly first: FormState['values'];
}

async function writingOf(visit: Visit, session: JurySession, dossier: CommitteeDossier): Promise<Writing> {
  const { ctx, viewer } = visit;
  return {
    session,
    dossier,
    draft: await adviceDraft(ctx, dossier.placeId),
    isFinal: (await givenAdvices(ctx, { placeId: dossier.placeId })).length > 0,
    criteria: found(await findCandidature(ctx, dossier.slug)).call.content.criteria,
    scores: await expertScores(ctx, { sessionId: session.id, candidatureId: dossier.candidatureId }),
    first: mayKeepJury(viewer) ? await firstDraft(visit, dossier.candidatureId) : {},
  };
}

async function firstDraft({ ctx, lang }: Visit, candidatureId: string): Promise<FormState['values']> {
  const advised = await advisedAtMeeting(ctx, candidatureId);
  return {
    ...firstValues(await reasonsFor(ctx.db, candidatureId), lang),
    ...(advised && { outcome: advised.outcome, synthesis: advised.synthesis }),
  };
}

/** Saves a version of the draft, or makes it final. */
export const adviceForm = declareForm<Writing, string, unknown>({
  load: async (visit) => {
    const { session, dossier } = await adviceOfVisit(visit);
    return writingOf(visit, session, dossier);
  },
  reloads: true,
  checksVersion: true,
  form: ({ lang, path }, { draft, isFinal, criteria, scores, first }) => {
    const w = inLang(adviceWords, lang);
    const choices = adviceOutcomes.map((value) => ({ value, label: outcomeNames[value][lang] }));
    const saved = draft ? adviceValues(draft.text) : first;
    return {
      path,
      hidden: { version: String(draft?.version ?? 0) },
      saved: isFinal ? undefined : saved,
      questions: [
        { kind: 'choice', name: 'outcome', label: w.outcome, width: 'medium', choices },
        {
          kind: 'long',
          name: 'synthesis',
          label: w.synthesis,
          hint: w.synthesisHint,
          lines: 10,
          maxlength: synthesisMax,
        },
        ...criteria.map((one) => criterionQuestion(lang, one, scores.get(one.key) ?? [])),
        { kind: 'note', name: 'final', label: w.giveHint },
      ],
      button: [
        { label: w.save, name: 'act', value: 'save', kind: 'secondary' },
        { label: w.give, name: 'act', value: 'give' },
      ],
    };
  },
  act: async ({ ctx, viewer }, { session, dossier, criteria }, { form, once }) => {
    const keys = criteria.map((one) => one.key);
    const read = readAdvice(form.text, keys);
    if (!read.ok) return read;
    const act = form.text('act') === 'give' ? 'give' : 'save';
    return writeAdvice(ctx, viewer, { ...read.value, session: session.slug, slug: dossier.slug, act, once });
  },
  refusals: adviceRefusals,
  back: ({ path }) => path,
});

function criterionQuestion(lang: Lang, { key, name }: CallCriterion, scores: readonly number[]): Question {
  const w = inLang(adviceWords, lang);
  const gap = (scores.at(-1) ?? 0) - (scores[0] ?? 0);
  return {
    kind: 'group',
    name: key,
    label: `${key} ${name[lang]}`,
    hint: gap > 0 ? `${w.scores(scores)} ${w.gap(gap)}` : w.scores(scores),
    questions: [
      { kind: 'long', name: `reason-${key}`, label: w.reasonFor(key), lines: 4, maxlength: pointMax },
      { kind: 'tick', name: `arbitrate-${key}`, label: w.arbitrate },
      { kind: 'number', name: `score-${key}`, label: w.score, optional: true },
    ],
  };
}

export type AdviceReader = 'office' | 'authority' | 'member' | 'team';

/**
 * The dossier that the address names, and as whom this person reads its advice: the office writes it; a member of the committee
 * follows it, unless an interest keeps them out; the authority reads it once given, the team once it is decided upon. « Introuvable »
 * for anybody else, and nothing of the dossier is read before that is known.
 */
export async function adviceOfVisit({ ctx, viewer, params }: Visit): Promise<{
  readonly session: JurySession;
  readonly dossier: CommitteeDossier;
  readonly reader: AdviceReader;
}> {
  const { session: address = '', slug = '' } = params;
  const reader =
    examinerOf(viewer) ??
    (await openedAdvice(ctx, { session: address, slug }, await adviceEyes(ctx, viewer)));
  if (reader === null) throw new Stop('NOT_FOUND');
  const session = found(await findSession(ctx, address));
  const dossiers = await committeeDossiers(ctx, session.id);
  return { session, dossier: found(dossiers.find((one) => one.slug === slug)), reader };
}

function examinerOf(viewer: Viewer): 'office' | 'authority' | null {
  if (mayKeepJury(viewer)) return 'office';
  return may(viewer, officePermissions, 'instruction.read') ? 'authority' : null;
}

/** Only an expert follows a committee: other assemblies behind closed doors may have the same candidature on their agenda. */
async function adviceEyes(ctx: Pick<Ctx, 'db'>, viewer: Viewer): Promise<AdviceEyes> {
  const inside = insideReader(viewer);
  const isExpert = [viewer.acting, ...viewer.mandates].some(
    (one) => one?.role === 'expert' && one.organisationId === inside?.organisationId,
  );
  return {
    personId: viewer.personId,
    followed: inside && isExpert ? await followedSubjects(ctx, inside) : [],
    teamOf: eyesOf(viewer).organisationId,
  };
}

/** GET /jury/:session/avis/:slug/avis.pdf: the advice to hand to the applicant with the decision; « introuvable » before it is final. */
export const downloadAdvice: Screen = async (visit) => {
  const { dossier } = await adviceOfVisit(visit);
  const asked = { record: dossier.placeId, lang: visit.lang, format: 'pdf' } as const;
  return issuedDownload(visit.ctx, committeeOpinion, asked, `avis-${dossier.slug}`);
};

/** GET /jury/:session/avis/:slug: the advice on one dossier, written by the office, then read by those who may. */
export async function showAdvice(visit: Visit): Promise<Response> {
  const { lang, ctx } = visit;
  const w = inLang(adviceWords, lang);
  const { session, dossier, reader } = await adviceOfVisit(visit);
  const [given] = await givenAdvices(ctx, { placeId: dossier.placeId });
  const path = `/jury/${session.slug}/avis/${dossier.slug}`;
  const decision = { path: `/candidatures/${dossier.slug}/decision`, label: teamDecisionWords.title[lang] };
  const before: Readonly<Record<AdviceReader, readonly Crumb[]>> = {
    office: [{ path: `/jury/${session.slug}/seance`, label: w.sitting }],
    authority: [{ path: `/decisions/${dossier.slug}`, label: decisionWords.title[lang] }],
    member: [],
    team: [decision],
  };
  return page(visit, {
    title: w.title,
    headers: { 'cache-control': 'private, no-store' },
    crumbs: before[reader],
    heading: {
      kicker: dossier.title[lang],
      lead: w.lead,
      details: (
        <p class="row">
          <span class="badge" data-tone={given ? 'success' : 'todo'}>
            {given ? w.final : w.inDraft}
          </span>
        </p>
      ),
    },
    body: (
      <>
        {given ? (
          <>
            {hasRefusedForm(visit) && !wasRefusedWith(visit, 'ALREADY_FINAL') && (
              <Notice kind="error" text={adviceRefusals.ALREADY_FINAL[lang]} />
            )}
            <AdviceRead visit={visit} text={given.content} />
            <AdviceDecided visit={visit} decision={given.content.decision} />
            <p>{w.given(formatInstant(given.at, lang))}</p>
            <Fingerprint lang={lang} sha256={given.sha256} />
            <p>
              <a class="button" data-kind="secondary" href={visit.href(`${path}/avis.pdf`)}>
                {w.pdf}
              </a>
            </p>
          </>
        ) : (
          <Draft visit={visit} reader={reader} writing={await writingOf(visit, session, dossier)} />
        )}
      </>
    ),
  });
}

interface DraftProps {
  readonly visit: Visit;
  readonly reader: AdviceReader;
  readonly writing: Writing;
}

/** Before it is final: the office writes, the members who may take part read what is written, the authority waits. */
function Draft({ visit, reader, writing }: DraftProps) {
  const { dossier, draft, criteria } = writing;
  const { lang } = visit;
  const w = inLang(adviceWords, lang);
  const named = draft && {
    ...draft.text,
    points: draft.text.points.map((point) => ({
      ...point,
      name: criteria.find((one) => one.key === point.criterion)?.name ?? { fr: '', en: '' },
    })),
  };
  if (reader === 'authority' || (reader !== 'office' && named === null))
    return <EmptyState title={w.notGiven} text={w.notGivenHint} />;
  return (
    <>
      <dl class="facts">
        <Fact term={w.hearing}>
          <span class="badge" data-tone={hearingTones[dossier.hearing.kind]}>
            {hearingSaid(dossier.hearing)[lang]}
          </span>
          {dossier.hearing.kind === 'voted' && <> {dossier.hearing.wording[lang]}</>}
        </Fact>
      </dl>
      {dossier.hearing.kind === 'no_quorum' && <p>{w.quorumShort}</p>}
      {dossier.hearing.kind === 'to_come' && <p>{w.waiting}</p>}
      {draft && <p class="muted">{w.saved(formatInstant(draft.at, lang))}</p>}
      {reader === 'member' && named && <AdviceRead visit={visit} text={named} />}
      {reader === 'office' && <adviceForm.Form visit={visit} thing={writing} />}
    </>
  );
}
