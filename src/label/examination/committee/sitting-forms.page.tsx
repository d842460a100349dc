import { articleField, clauseField, scheduleField, seatsField, seatsSourceField } from '#council/parts.tsx';
import { type LegalProfile, plannedFor, type Schedule, statutesSay } from '#council/public.ts';
import { inLang, type Said } from '#kit/base/i18n.ts';
import { present } from '#kit/base/result.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm, hiddenField } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import { mailConditions, toThoseTold } from '#kit/forms/mailed.ts';
import { formWords } from '#kit/forms/messages.ts';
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

const refusals: Readonly<Record<string, Said>> = committeeRefusals;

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

function capitals<Code extends string>(names: Readonly<Record<Code, Said>>): Record<Code, Said> {
  const entries = Object.entries<Said>(names).map(([code, { fr, en }]) => [
    code,
    { fr: capital(fr), en: capital(en) },
  ]);
  return Object.fromEntries(entries);
}

/** The committee is an association whose statutes are its own rules, and whose majority is everybody's. */
function rulesField(): FormField<LegalProfile> {
  const w = committeeWords;
  const { quorum, castingVote } = statutesSay;
  return ask
    .group({
      seats: seatsField(w.seats),
      quorum: clauseField(w.quorum, capitals(quorum), false).named('statutesQuorum'),
      castingVote: clauseField(w.castingVote, capitals(castingVote), false).named('statutesCastingVote'),
      source: seatsSourceField({ sourceTitle: w.source, sourceUrl: w.sourceUrl }),
      article: articleField(w.article, w.articleHint).named('statutesArticle'),
    })
    .map<LegalProfile>(
      ({ seats, source, ...clauses }) => ({
        seats,
        source,
        profile: 'association',
        statutes: { ...clauses, majority: 'all' },
      }),
      ({ seats, source, statutes }) => ({ seats, source, ...present(statutes, 'a committee has rules') }),
    );
}

function suggestedRules(experts: number): LegalProfile {
  return {
    seats: Math.max(12, experts),
    profile: 'association',
    statutes: { quorum: 'more_than_half', majority: 'all', castingVote: 'no', article: '' },
    source: { title: '', url: '' },
  };
}

function presidentField({ experts, president }: SessionCommittee): FormField<string> {
  const w = committeeWords;
  return ask
    .one(w.president, experts, ({ personId, name }) => ({ value: personId, label: name ?? personId }), {
      kind: 'picker',
      hint: w.presidentHint,
      prompt: president ? false : formWords.choose,
    })
    .asText()
    .check((id) => experts.length > 0 && !experts.some((one) => one.personId === id) && 'PRESIDENT_REQUIRED');
}

/** Creates the committee, or seats new experts and says who chairs. */
export const committeeForm = fieldForm({
  load: async (visit): Promise<SessionCommittee> => {
    const session = found(await findSession(visit.ctx, visit.params['session'] ?? ''));
    return found(await findSessionCommittee(visit.ctx, session.id, [], await hiddenField(visit, 'comite')));
  },
  fields: (_, committee) =>
    ask.group<{ organisation: string; president: string; rules: LegalProfile | null }>({
      organisation: ask.hidden().named('comite'),
      president: presidentField(committee),
      rules: committee.assembly === null ? rulesField() : ask.fixed(null),
    }),
  form: (visit, committee) => {
    const w = inLang(committeeWords, visit.lang);
    const { assembly, experts, president, organisation } = committee;
    const shared = { path: `${sittingPath(visit)}/comite`, hidden: { comite: organisation.slug } };
    if (assembly === null)
      return {
        ...shared,
        intro: w.notYet,
        values: { rules: suggestedRules(experts.length) },
        button: w.constitute,
      };
    return {
      ...shared,
      folded: president && newcomersOf(committee) === 0 ? w.change : undefined,
      saved: { president: president?.personId },
      button: { label: w.keep, kind: 'secondary' },
    };
  },
  act: ({ ctx, viewer, params }, _, { values: { rules, ...values }, once }) => {
    const given = { ...values, session: params['session'] ?? '', once };
    return rules ? constituteCommittee(ctx, viewer, { ...given, rules }) : keepCommittee(ctx, viewer, given);
  },
  refusals,
  back: (visit, { organisation }) => pathAbout(visit, organisation.slug),
});

/** When the sitting that is being prepared was planned for, if there is one. */
function draftedFor(dossiers: readonly CommitteeDossier[]): Date | null {
  return dossiers.find((one) => one.agenda?.sitting.state === 'drafted')?.agenda?.sitting.plannedAt ?? null;
}

interface AgendaAnswers {
  readonly organisation: string;
  /** By posted name: see `pinsOf`. */
  readonly pins: Readonly<Record<string, string>>;
  readonly reorder: null;
  /** Null where the sitting is already planned. */
  readonly schedule: Schedule | null;
}

function agendaFields({ lang }: Visit, { dossiers, planned }: Sitting): FormField<AgendaAnswers> {
  const w = inLang(committeeWords, lang);
  const hasOrder = planned.plan.items.length > 1;
  const pins = planned.toPlace.map(
    ({ slug, title }) => [`pin-${slug}`, ask.integer(title).asText()] as const,
  );
  // The same form, sent as a query: nothing is written.
  const reorder = (
    <button class="button" data-kind="secondary" type="submit" formmethod="get">
      {w.reorder}
    </button>
  );
  const schedule = draftedFor(dossiers)
    ? ask.fixed(null)
    : scheduleField(w).askedIf(draftOf(dossiers) === null);
  return ask.group<AgendaAnswers>({
    organisation: ask.hidden().named('comite'),
    ...ask.section(
      w.pins,
      {
        pins: ask.group<AgendaAnswers['pins']>(Object.fromEntries(pins)).askedIf(hasOrder),
        reorder: ask.note(w.reorder, reorder).askedIf(hasOrder),
      },
      { kind: 'group', hint: w.pinsHint, folded: true },
    ),
    ...ask.section(w.whenWhere, { schedule }),
  });
}

/** Puts the applications on a meeting's agenda, in the order shown. */
export const agendaForm = fieldForm({
  load: sittingOf,
  fields: agendaFields,
  form: (visit, { session, dossiers, committee, planned, asked }) => {
    // The day of the session is that of its first sitting.
    const firstDay = planned.toPlace.some((one) => one.agenda !== null) ? null : session.sitsOn;
    const { day = firstDay ?? '', hour = '', place = '' } = asked;
    const venue: Schedule['venue'] = asked['venue'] === 'video' ? 'video' : 'hall';
    return {
      path: sittingPath(visit),
      hidden: { comite: committee?.organisation.slug ?? '' },
      values: { pins: asked, schedule: { day, hour, venue, place } },
      button: committeeWords[draftOf(dossiers) === null ? 'put' : 'putAgain'][visit.lang],
    };
  },
  mails: { ...toThoseTold, when: mailConditions.dayChanged },
  act: async ({ ctx, viewer }, { session, dossiers }, { values: { organisation, pins, schedule }, once }) => {
    const planned = schedule
      ? plannedFor(schedule)
      : { plannedAt: present(draftedFor(dossiers), 'or it is asked'), venue: 'hall' as const, place: '' };
    await recomputeConflicts(ctx);
    return putOnSitting(ctx, viewer, {
      ...planned,
      session: session.slug,
      organisation,
      pinned: pinsOf(pins),
      once,
    });
  },
  refusals,
  back: (visit, { asked }) => pathAbout(visit, asked['comite']),
});

/** Tells the meeting of the conflicts found since it was drafted. */
export const conflictNoting = fieldForm({
  load: () => null,
  form: (visit) => ({ path: `${sittingPath(visit)}/deports`, button: committeeWords.noteThem[visit.lang] }),
  act: ({ ctx, params }, _none, { once }) => noteConflicts(ctx, { session: params['session'] ?? '', once }),
  refusals,
  back: sittingPath,
});
