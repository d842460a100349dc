import { planForm, statutesSay } from '#council/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import { inLang } from '#kit/base/i18n.ts';
import { ok } from '#kit/base/result.ts';
import { declareForm } from '#kit/forms/declare-form.tsx';
import { formWords } from '#kit/forms/messages.ts';
import type { Question } from '#kit/forms/questions.tsx';
import { readForm } from '#kit/http/form.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import {
  type CommitteeDossier,
  committeeDossiers,
  findSessionCommittee,
  type SessionCommittee,
} from '../jury/committee.queries.ts';
import { recomputeConflicts } from '../jury/conflict-refresh.actions.ts';
import { findSession, type JurySession } from '../jury/sessions.queries.ts';
import { constituteCommittee, keepCommittee } from './members.actions.ts';
import { committeeRefusals, committeeWords } from './messages.ts';
import { draftOf, type PlannedSession, planOf } from './session.queries.ts';
import { noteConflicts, putOnSitting } from './sitting.actions.ts';

interface Sitting {
  readonly session: JurySession;
  readonly dossiers: readonly CommitteeDossier[];
  readonly committee: SessionCommittee | null;
  readonly planned: PlannedSession;
  /** The query, or the form that was sent: the committee chosen and the positions imposed. */
  readonly asked: Readonly<Record<string, string>>;
}

export async function sittingOf(visit: Visit): Promise<Sitting> {
  const { ctx, params, request, url } = visit;
  const asked =
    request.method === 'POST' ? (await visit.form()).values : Object.fromEntries(url.searchParams);
  const session = found(await findSession(ctx, params['session'] ?? ''));
  const dossiers = await committeeDossiers(ctx, session.id);
  const committee = await findSessionCommittee(ctx, session.id, dossiers, asked['comite'] ?? null);
  return { session, dossiers, committee, planned: planOf(dossiers, committee, pinsOf(asked)), asked };
}

/** « pin-<dossier> » → the position imposed; a text that is no number is a position that cannot be. */
function pinsOf(values: Readonly<Record<string, string>>): ReadonlyMap<string, number> {
  const typed = Object.entries(values).filter(
    ([name, text]) => name.startsWith('pin-') && text.trim() !== '',
  );
  return new Map(
    typed.map(([name, text]) => [name.slice(4), /^\d{1,4}$/.test(text.trim()) ? Number(text) : 0]),
  );
}

function sittingPath({ params }: Visit): string {
  return `/jury/${params['session']}/seance`;
}

/** The page about the same committee, where the instance has several. */
function pathAbout(visit: Visit, committee = ''): string {
  return sittingPath(visit) + (/^[a-z0-9-]+$/.test(committee) ? `?comite=${committee}` : '');
}

export function capital(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

/** How many experts have no seat yet. */
export function newcomersOf({ assembly, experts }: SessionCommittee): number {
  return experts.filter((one) => !assembly?.members.some((member) => member.personId === one.personId))
    .length;
}

/** Creates the committee, or seats new experts and says who chairs. */
export const committeeForm = declareForm<SessionCommittee, string, unknown>({
  load: async (visit) => {
    const session = found(await findSession(visit.ctx, visit.params['session'] ?? ''));
    return found(await findSessionCommittee(visit.ctx, session.id, [], (await visit.form()).text('comite')));
  },
  form: (visit, committee) => {
    const { lang } = visit;
    const w = inLang(committeeWords, lang);
    const { assembly, experts, president, organisation } = committee;
    const shared = { path: `${sittingPath(visit)}/comite`, hidden: { comite: organisation.slug } };
    const chair: Question = {
      kind: 'picker',
      name: 'president',
      label: w.president,
      hint: w.presidentHint,
      prompt: president ? false : formWords.choose[lang],
      choices: experts.map((one) => ({ value: one.personId, label: one.name ?? one.personId })),
    };
    if (assembly !== null)
      return {
        ...shared,
        folded: president && newcomersOf(committee) === 0 ? w.change : undefined,
        saved: { president: president?.personId },
        questions: [chair],
        button: { label: w.keep, kind: 'secondary' },
      };
    const clause = (name: string, label: string, among: Readonly<Record<string, Said>>): Question => {
      const choices = Object.entries(among).map(([value, text]) => ({ value, label: capital(text[lang]) }));
      return { kind: 'choice', name, label, choices, prompt: false };
    };
    return {
      ...shared,
      intro: w.notYet,
      values: {
        seats: String(Math.max(12, experts.length)),
        statutesQuorum: 'more_than_half',
        statutesCastingVote: 'no',
      },
      questions: [
        chair,
        { kind: 'number', name: 'seats', label: w.seats },
        clause('statutesQuorum', w.quorum, statutesSay.quorum),
        clause('statutesCastingVote', w.castingVote, statutesSay.castingVote),
        { kind: 'text', name: 'sourceTitle', label: w.source, maxlength: 200 },
        { kind: 'url', name: 'sourceUrl', label: w.sourceUrl },
        { kind: 'text', name: 'statutesArticle', label: w.article, hint: w.articleHint, maxlength: 200 },
      ],
      button: w.constitute,
    };
  },
  act: ({ ctx, viewer, params }, { assembly }, { form, once }) => {
    const given = { session: params['session'] ?? '', organisation: form.text('comite'), once };
    if (assembly === null) return constituteCommittee(ctx, viewer, { ...given, text: form.text });
    return keepCommittee(ctx, viewer, { ...given, president: form.text('president') });
  },
  refusals: committeeRefusals,
  back: (visit, { organisation }) => pathAbout(visit, organisation.slug),
});

/** Puts the applications on a meeting's agenda, in the order shown. */
export const agendaForm = declareForm<Sitting, string, unknown>({
  load: sittingOf,
  form: (visit, { session, dossiers, committee, planned, asked }) => {
    const w = inLang(committeeWords, visit.lang);
    const isNew = draftOf(dossiers) === null;
    // The same form, sent as a query: nothing is written.
    const reorder = (
      <button class="button" data-kind="secondary" type="submit" formmethod="get">
        {w.reorder}
      </button>
    );
    const pins: Question[] = [
      ...planned.toPlace.map(
        (one): Question => ({ kind: 'number', name: `pin-${one.slug}`, label: one.title[visit.lang] }),
      ),
      { kind: 'note', name: 'reorder', label: w.reorder, content: reorder },
    ];
    const venues = [
      { value: 'hall', label: w.hall },
      { value: 'video', label: w.video },
    ];
    const plan: Question[] = [
      { kind: 'day', name: 'day', label: w.day },
      { kind: 'hour', name: 'hour', label: w.hour, hint: w.hourHint },
      { kind: 'choice', name: 'venue', label: w.venue, width: 'medium', choices: venues, prompt: false },
      { kind: 'text', name: 'place', label: w.place, maxlength: 300 },
    ];
    const questions: Question[] = [];
    if (planned.plan.items.length > 1)
      questions.push({
        kind: 'group',
        name: 'pins',
        label: w.pins,
        hint: w.pinsHint,
        folded: true,
        questions: pins,
      });
    if (isNew) questions.push({ kind: 'section', name: 'plan', label: w.whenWhere, questions: plan });
    // The day of the session is that of its first sitting.
    const day = planned.toPlace.some((one) => one.agenda !== null) ? null : session.sitsOn;
    return {
      path: sittingPath(visit),
      hidden: { comite: committee?.organisation.slug ?? '' },
      values: { day, ...asked },
      questions,
      button: isNew ? w.put : w.putAgain,
    };
  },
  act: async ({ ctx, viewer }, { session, dossiers }, { form, once }) => {
    const drafted = dossiers.find((one) => one.agenda?.sitting.state === 'drafted')?.agenda?.sitting;
    const read = drafted?.plannedAt
      ? ok({ plannedAt: drafted.plannedAt, venue: 'hall' as const, place: '' })
      : readForm({ ...form, values: { ...form.values, titleFr: '-', notice: 'first' } }, planForm);
    if (!read.ok) return read;
    const { plannedAt, venue, place } = read.value;
    await recomputeConflicts(ctx);
    const given = { session: session.slug, organisation: form.text('comite'), once };
    return putOnSitting(ctx, viewer, { ...given, plannedAt, venue, place, pinned: pinsOf(form.values) });
  },
  refusals: committeeRefusals,
  back: (visit, { asked }) => pathAbout(visit, asked['comite']),
});

/** Tells the meeting of the conflicts found since it was drafted. */
export const conflictNoting = declareForm<null, string, unknown>({
  load: () => null,
  form: (visit) => ({ path: `${sittingPath(visit)}/deports`, button: committeeWords.noteThem[visit.lang] }),
  act: ({ ctx, params }, _none, { once }) => noteConflicts(ctx, { session: params['session'] ?? '', once }),
  refusals: committeeRefusals,
  back: sittingPath,
});
