// Which application an uploaded dossier fills.
import { nameBasedId } from '#kit/base/ids.ts';
import { present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { withLateFiling } from '../../call/calls/late-filing.queries.ts';
import { type CallDoor, callDoor } from '../../call/calls/opening-period.rules.ts';
import { type Call, lastEdition } from '../../call/calls/queries.ts';
import {
  type Candidature,
  candidatureOf,
  selectCandidatures,
} from '../../candidature/candidatures/queries.ts';
import { renewalCalls, renewalsOf } from '../../candidature/candidatures/renewal.queries.ts';
import { mayAskRenewal } from '../../candidature/candidatures/renewal.rules.ts';
import type { CandidatureState } from '../../model/candidature-states.rules.ts';
import { mayStillChange } from '../../model/support-window.rules.ts';
import { appliedImports, type DossierImport } from './queries.ts';

export type Target = {
  /** Names the choice in an address. */
  readonly key: string;
  /** The id that the application has, or will have. */
  readonly id: string;
  readonly call: Call;
} & (
  | { readonly kind: 'draft'; readonly candidature: Candidature }
  | { readonly kind: 'renewal'; readonly label: Candidature }
  | { readonly kind: 'new' }
);

export interface Targets {
  /** The likeliest first. */
  readonly all: readonly Target[];
  readonly door: CallDoor;
  /** The application that this dossier already became, if it can no longer change. */
  readonly frozen: Candidature | undefined;
}

export function awaitsDraft(state: CandidatureState): boolean {
  return state === 'summary_received' || state === 'invited';
}

const ended: readonly CandidatureState[] = ['abandoned', 'refused', 'closed', 'expired'];

export async function readTargets(ctx: Ctx, record: DossierImport): Promise<Targets> {
  const { organisation_id: organisationId, call_slug: slug } = record;
  const at = ctx.now();
  const call = present(await lastEdition(ctx, slug), 'a published call stays');
  const door = await withLateFiling(ctx, callDoor(call, at), { slug, organisationId, at });
  const rows = await selectCandidatures(ctx)
    .where('candidature.organisation_id', '=', organisationId)
    .execute();
  const own = rows
    .map(candidatureOf)
    .filter((one) => !one.isExternal && one.standing !== 'historical')
    .reverse();
  const earlier = (await appliedImports(ctx, 'organisation_id', organisationId)).filter(
    (one) => one.home_id === record.home_id && one.call_slug === slug,
  );
  const isSameDossier = ({ id }: Candidature): boolean => earlier.some((one) => one.candidature_id === id);
  const drafts = own.filter(
    (one) => one.call.slug === slug && (mayStillChange(one.state) || awaitsDraft(one.state)),
  );
  const revised = drafts.find(isSameDossier);
  const all = (revised ? [revised] : drafts).map(
    (one): Target => ({ kind: 'draft', key: one.slug, id: one.id, call: one.call, candidature: one }),
  );
  if (revised) return { all, door, frozen: undefined };
  const id = nameBasedId(`imported/${record.id}`);
  for (const label of own.filter(mayAskRenewal)) {
    const isAsked = (await renewalsOf(ctx, label.id)).some((one) => !one.spent && one.call === slug);
    if (!isAsked && (await renewalCalls(ctx, label)).some((one) => one.slug === slug))
      all.push({ kind: 'renewal', key: label.slug, id, call, label });
  }
  const frozen = own.find((one) => isSameDossier(one) && !ended.includes(one.state));
  if (!frozen && door.kind === 'open') all.push({ kind: 'new', key: 'nouvelle', id, call });
  return { all, door, frozen };
}
