// A call that gives a place. See docs/reference/calls.md#calls-that-give-a-place.

import type { Owner } from '#champions/public.ts';
import { allCallsPath, type CallTabPaths, hasClosed } from '#intake/public.ts';
import type { Grid } from '#jury/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import { type Scope, scopedPath } from '#kit/context/scope.ts';
import { may, type Role, type Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { emptyQuestionnaire, type Questionnaire } from '#kit/questionnaire/definition.ts';
import { outreachPermissions } from '../core/access.rules.ts';

/** What those chosen get: a seat in a mission, a place in a cohort, or only their name on the list. */
type Prize = 'mission' | 'cohort' | 'list';

export const placesMax = 1000;

/** What its form edits. */
export interface CallDetails {
  readonly title: Said;
  /** Markdown. */
  readonly text: Said;
  readonly opensOn: string;
  readonly closesOn: string;
  /** The closing hour on that day. */
  readonly closesAt?: string | null | undefined;
  /** A founder without a company may apply, without a SIRET. */
  readonly allowsFounders?: boolean | undefined;
  readonly places: number;
  readonly prize: Prize;
  readonly mission: string | null;
}

export interface PlaceCall extends CallDetails {
  readonly id: string;
  /** Unique in the instance. */
  readonly slug: string;
  /** `main`: its pages have no territory's prefix. */
  readonly owner: Owner & { readonly main: boolean };
  readonly state: 'draft' | 'published' | 'cancelled';
  readonly cancelReason: string | null;
  /** Since when the winners are public. */
  readonly resultsAt: Date | null;
  /** As what later winners are added to the directory, as chosen at that publication. */
  readonly addedKind?: string | null;
  /** Null for a draft. */
  readonly publishedAt?: Date | null;
  /** Its territory no longer runs the mission, and so has no seat to give. */
  readonly hasLostMission?: boolean;
  /** The grid that its jury starts from. */
  readonly startingGrid?: Grid | null;
}

export interface CallWithQuestions extends PlaceCall {
  /** The published questionnaires, oldest first. Empty for a draft. */
  readonly versions: readonly Questionnaire[];
  readonly workingCopy: Questionnaire;
}

type CallPhase = 'draft' | 'to_come' | 'open' | 'closed' | 'decided' | 'cancelled';

/** Both dates are included, up to the closing hour. Publishing the winners closes a call. */
export function phaseOf(call: PlaceCall, at: Date): CallPhase {
  if (call.state !== 'published') return call.state;
  if (call.resultsAt) return 'decided';
  if (call.hasLostMission) return 'closed';
  if (civilDay(at) < call.opensOn) return 'to_come';
  return hasClosed(call, at) ? 'closed' : 'open';
}

export function hasPublicWinners({ state, resultsAt }: PlaceCall): boolean {
  return state === 'published' && resultsAt !== null;
}

/** The latest by default. */
export function questionsOf({ versions }: CallWithQuestions, version = versions.length): Questionnaire {
  return versions[version - 1] ?? versions.at(-1) ?? emptyQuestionnaire;
}

export function manages(viewer: Viewer, { owner }: Pick<PlaceCall, 'owner'>): boolean {
  return may(viewer, outreachPermissions, 'call.manage', owner.id);
}

/** A territory's calls are on its own site, and the programme's on the main one. */
export function isOnSite(
  { territory }: { readonly territory?: Scope | undefined },
  { owner }: PlaceCall,
): boolean {
  return owner.kind === 'territory' ? territory?.id === owner.id : (territory?.main ?? true);
}

/** Who gets the replies to the call's mail. */
export function officeOf({ owner }: PlaceCall): { readonly role: Role; readonly organisationId: string } {
  return {
    role: owner.kind === 'territory' ? 'territory_lead' : 'programme_office',
    organisationId: owner.id,
  };
}

export const callsPath = '/places';

/** Stands for a slug in the address of the form that creates a call. */
export const newCallSlug = 'nouveau';

/** Under the prefix of the owner's territory, as are all the paths below. */
function ownerCallsPath({ owner }: Pick<PlaceCall, 'owner'>): string {
  return scopedPath('territory', owner, callsPath);
}

type Addressed = Pick<PlaceCall, 'owner' | 'slug'>;

export const callPath = (call: Addressed): string => `${ownerCallsPath(call)}/${call.slug}`;
export const editPath = (call: Addressed): string => `${callPath(call)}/edition`;
export const applyPath = (call: Addressed): string => `${callPath(call)}/candidature`;
export const applicationsPath = (call: Addressed): string => `${callPath(call)}/dossiers`;
export const applicationPath = (call: Addressed, id: string): string => `${applicationsPath(call)}/${id}`;

/** The manager's tabs that come before the jury's. A draft has no applications. */
export const callTabPaths = (call: PlaceCall): CallTabPaths => ({
  overview: callPath(call),
  questionnaire: `${callPath(call)}/questionnaire`,
  applications: call.state === 'draft' ? undefined : applicationsPath(call),
});

export const newCallPath = (ownerId: string): string => `${callsPath}/${newCallSlug}/edition?pour=${ownerId}`;
export const callCopyPath = ({ owner, slug }: Addressed): string => `${newCallPath(owner.id)}&copie=${slug}`;

/** The list of every kind of call, on the owner's site. */
export const ownerListPath = ({ owner }: Pick<PlaceCall, 'owner'>): string =>
  scopedPath('territory', owner, allCallsPath);

export const callSubject = ({ id }: Pick<PlaceCall, 'id'>): string => `outreach/call/${id}`;
export const applicationSubject = (id: string): string => `outreach/application/${id}`;

/** The call's kind, in the jury's addresses. */
export const juryKind = 'places';

/** The live topic of a call's publication, which gives its site a section. */
export const callsTopic = 'outreach/calls';
