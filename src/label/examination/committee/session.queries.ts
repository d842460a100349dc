import { agendasOf, quorumOf } from '#council/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Candidature } from '../../candidature/candidatures/queries.ts';
import { type CommitteeDossier, type SessionCommittee, subjectOf } from '../jury/committee.queries.ts';
import { mayBePlaced } from '../jury/hearing.rules.ts';
import { planObjections, planSession, type SessionPlan } from './session-order.rules.ts';

export interface PlannedSession {
  readonly plan: SessionPlan;
  readonly objections: ReturnType<typeof planObjections>;
  /** Those that this sitting would hear. */
  readonly toPlace: readonly CommitteeDossier[];
}

/** Proposed by the Mission (T12), on the draft being prepared, or put off by an earlier sitting of this session. */
function isToPlace({ state, agenda, hearing }: CommitteeDossier): boolean {
  if (state === 'proposed') return true;
  return state === 'in_committee' && (agenda?.sitting.state === 'drafted' || mayBePlaced(hearing));
}

/** What the page shows and the act makes of a session: its dossiers in order, and all that stands against it. */
export function planOf(
  dossiers: readonly CommitteeDossier[],
  committee: SessionCommittee | null,
  pinned: ReadonlyMap<string, number>,
): PlannedSession {
  const toPlace = dossiers.filter(isToPlace);
  const assembly = committee?.assembly ?? null;
  const members = assembly?.members.map((one) => one.personId) ?? [];
  const requiredOf = (inOffice: number) =>
    assembly === null ? 0 : quorumOf({ inOffice, present: 0, rule: assembly.quorum }).required;
  const plan = planSession(toPlace, members, pinned, requiredOf);
  const president = committee?.president?.personId ?? null;
  return { plan, toPlace, objections: planObjections(plan, { members: members.length, pinned, president }) };
}

/** The sitting of this session that is still being prepared, if any. */
export function draftOf(dossiers: readonly CommitteeDossier[]): { sittingId: string; slug: string } | null {
  const sitting = dossiers.find((one) => one.agenda?.sitting.state === 'drafted')?.agenda?.sitting;
  return sitting ? { sittingId: sitting.id, slug: sitting.slug } : null;
}

/** Conflicts that the sitting about to hear a dossier does not know: said after it was drafted, or by a merge of identities. */
export function unnotedConflicts(
  dossiers: readonly CommitteeDossier[],
  committee: SessionCommittee | null,
): readonly { readonly dossier: CommitteeDossier; readonly personId: string }[] {
  const sits = new Set(committee?.assembly?.members.map((one) => one.personId));
  return dossiers
    .filter((one) => one.agenda !== null && one.hearing.kind === 'to_come')
    .flatMap((dossier) =>
      dossier.conflicts
        .filter((personId) => sits.has(personId) && !dossier.agenda?.keptOut.includes(personId))
        .map((personId) => ({ dossier, personId })),
    );
}

/**
 * The civil day on which the committee hears this candidature, or heard it last; null unless it is before the committee. It is all
 * that everybody may know of it before the decision: whether the item was discussed, voted or put off changes nothing here.
 */
export async function committeeDay(
  ctx: Pick<Ctx, 'db'>,
  candidature: Pick<Candidature, 'id' | 'state'>,
): Promise<string | null> {
  if (candidature.state !== 'in_committee') return null;
  const agendas = await agendasOf(ctx, [subjectOf(candidature.id)]);
  const planned = agendas.find((one) => one.sitting.state !== 'cancelled')?.sitting.plannedAt ?? null;
  return planned === null ? null : civilDay(planned);
}
