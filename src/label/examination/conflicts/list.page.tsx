import { ConflictTable, SimilarNames } from '#jury/parts.tsx';
import { type CandidatureIdentity, originNames } from '#jury/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { refuse } from '#kit/base/result.ts';
import { declareForm } from '#kit/forms/declare-form.tsx';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { EmptyState } from '#kit/ui/empty-state.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { idIn } from '../../core/id-param.page.ts';
import { recomputeConflicts } from '../jury/conflict-refresh.actions.ts';
import { candidatureIdentities } from '../jury/identities.queries.ts';
import { juryRefusals, juryWords } from '../jury/messages.ts';
import { reasonForm } from '../jury/reason-form.page.ts';
import { isSeated, type SessionDesk, sessionDesk } from '../jury/session-detail.queries.ts';
import { findSession } from '../jury/sessions.queries.ts';
import { imposeConflict, liftConflict } from './actions.ts';
import { conflictRefusals, conflictWords } from './messages.ts';
import { type PairChoices, pairFaults, pairQuestions } from './pair-form.page.ts';
import { unmetDeclarations } from './queries.ts';

/** The conflicts in force on a session's dossiers, each with its proof. `path`: `/jury/:session/conflits`. */
function SessionConflicts({ visit, path, desk }: { visit: Visit; path: string; desk: SessionDesk }) {
  const { lang } = visit;
  const w = inLang(conflictWords, lang);
  const names = new Map(desk.experts.map((one) => [one.expert.id, one.expert.name ?? '–']));
  const titles = new Map(desk.dossiers.map((one) => [one.candidatureId, one.title[lang]]));
  return (
    <ConflictTable
      lang={lang}
      rows={desk.conflicts}
      jurorHead={w.expert}
      juror={(one) => names.get(one.expertId) ?? '–'}
      application={(one) => titles.get(one.candidatureId) ?? ''}
      origin={(one) => originNames[one.origin][lang]}
      action={(one) => (
        <conflictLifting.Form
          visit={visit}
          thing={{ path: `${path}/${one.id}/fin` }}
          about={`${names.get(one.expertId) ?? '–'}, ${titles.get(one.candidatureId) ?? ''}`}
        />
      )}
    />
  );
}

const pathOf = (visit: Visit) => `/jury/${visit.params['session']}/conflits`;

/** Adds a conflict that neither the expert nor the applicant can remove. */
export const conflictEntry = declareForm<PairChoices, string, unknown>({
  load: async ({ ctx, params }) => {
    const session = found(await findSession(ctx, params['session'] ?? ''));
    return choicesOf(await sessionDesk(ctx, session.id));
  },
  form: (visit, choices) => {
    const w = inLang(conflictWords, visit.lang);
    return {
      path: pathOf(visit),
      intro: w.imposeLead,
      questions: [...pairQuestions(visit.lang, choices), { kind: 'long', name: 'reason', label: w.reason }],
      button: { label: w.imposeNow, kind: 'danger' },
    };
  },
  act: async ({ ctx, viewer, params }, _choices, sent) => {
    const { form } = sent;
    const faults = pairFaults(form);
    if (faults.length > 0) return refuse(...faults);
    return imposeConflict(ctx, viewer, {
      session: params['session'] ?? '',
      expertId: idIn(form.text('expert')),
      candidatureId: idIn(form.text('dossier')),
      reason: form.text('reason'),
      sent,
    });
  },
  refusals: { ...juryRefusals, ...conflictRefusals },
  back: pathOf,
});

export const conflictSearch = declareForm({
  load: () => null,
  form: (visit) => ({
    path: `${pathOf(visit)}/recherche`,
    intro: conflictWords.recomputeMeans[visit.lang],
    button: { label: conflictWords.recompute[visit.lang], kind: 'secondary' },
  }),
  act: ({ ctx }) => recomputeConflicts(ctx),
  refusals: {},
  back: pathOf,
});

export const conflictLifting = reasonForm({
  words: { folded: conflictWords.lift, intro: conflictWords.liftMeans, button: conflictWords.liftNow },
  act: ({ ctx, viewer, params }, reason) =>
    liftConflict(ctx, viewer, { session: params['session'] ?? '', conflictId: idIn(params['id']), reason }),
  refusals: conflictRefusals,
  back: pathOf,
});

/** GET /jury/:session/conflits: who may not examine what, and why. */
export async function showConflicts(visit: Visit): Promise<Response> {
  const { lang } = visit;
  const w = inLang(conflictWords, lang);
  const session = found(await findSession(visit.ctx, visit.params['session'] ?? ''));
  const desk = await sessionDesk(visit.ctx, session.id);
  const path = pathOf(visit);
  const ids = desk.dossiers.map((one) => one.candidatureId);
  const identities = await candidatureIdentities(visit.ctx, ids);
  return page(visit, {
    title: w.title,
    crumbs: [
      { path: '/jury', label: juryWords.sessions[lang] },
      { path: `/jury/${session.slug}`, label: session.title[lang] },
    ],
    headers: { 'cache-control': 'private, no-store' },
    heading: { lead: w.lead },
    body: (
      <>
        {searchWarnings(visit, desk, identities).map((text) => (
          <Notice key={text} kind="warning" text={text} />
        ))}
        <SimilarNames
          lang={lang}
          jurors={desk.experts.map(({ expert }) => expert)}
          applications={[...identities].map(([id, { names }]) => ({ id, names }))}
          hasConflict={(expert, id) =>
            desk.conflicts.some((one) => one.expertId === expert && one.candidatureId === id)
          }
        />
        {desk.conflicts.length === 0 ? (
          <EmptyState title={w.none} text={w.noneHint} />
        ) : (
          <SessionConflicts visit={visit} path={path} desk={desk} />
        )}
        <conflictSearch.Form visit={visit} thing={null} />
        {desk.dossiers.length > 0 && (
          <section aria-labelledby="impose">
            <h2 id="impose">{w.impose}</h2>
            <conflictEntry.Form visit={visit} thing={choicesOf(desk)} />
          </section>
        )}
        <Unmet visit={visit} desk={desk} declared={await unmetOf(visit, desk)} />
      </>
    ),
  });
}

function choicesOf({ dossiers, experts }: SessionDesk) {
  return {
    dossiers: dossiers.map((one) => ({ id: one.candidatureId, title: one.title })),
    experts: experts.map(({ expert }) => ({ id: expert.id, name: expert.name ?? '–' })),
  };
}

/** What the search for conflicts lacks, and from whom. */
function searchWarnings(
  { lang }: Visit,
  { dossiers, experts }: SessionDesk,
  identities: ReadonlyMap<string, CandidatureIdentity>,
): string[] {
  const w = inLang(conflictWords, lang);
  const without = (key: 'sirens' | 'territories'): string[] =>
    dossiers.filter((one) => !identities.get(one.candidatureId)?.[key].length).map((one) => one.title[lang]);
  const unplaced = experts
    .filter(({ state, expert }) => isSeated(state) && expert.territories.length === 0)
    .map(({ expert }) => expert.name ?? '–');
  return [
    { names: without('territories'), warning: w.unknownPlace },
    { names: without('sirens'), warning: w.unknownSiren },
    { names: unplaced, warning: w.unknownExpertPlace },
  ].flatMap(({ names, warning }) => (names.length > 0 ? warning(names.join(', ')) : []));
}

function unmetOf(visit: Visit, { dossiers, experts }: SessionDesk) {
  return unmetDeclarations(visit.ctx, {
    experts: experts.map((one) => one.expert.id),
    candidatures: dossiers.map((one) => one.candidatureId),
  });
}

type Declared = Awaited<ReturnType<typeof unmetDeclarations>>;

function Unmet({ visit, desk, declared }: { visit: Visit; desk: SessionDesk; declared: Declared }) {
  const w = inLang(conflictWords, visit.lang);
  if (declared.length === 0) return null;
  const by = ({ expertId, candidatureId }: Declared[number]) =>
    desk.experts.find((one) => one.expert.id === expertId)?.expert.name ??
    desk.dossiers.find((one) => one.candidatureId === candidatureId)?.title[visit.lang];
  return (
    <section aria-labelledby="unmet">
      <h2 id="unmet">{w.unmet}</h2>
      <p>{w.unmetLead}</p>
      <ul>
        {declared.map((one) => (
          <li key={one.id}>
            {by(one)} {w.names} <strong>{one.named}</strong>. {one.reason}
          </li>
        ))}
      </ul>
    </section>
  );
}
