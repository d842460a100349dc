import type { Registration } from '#kit/base/registration.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import type { Answers, Texts } from '#kit/questionnaire/answers.ts';
import { outreachPermissions } from '../core/access.rules.ts';

/** `withdrawn` comes before a decision; `renounced` gives up a place, or the waiting list. */
export const filedStates = ['filed', 'chosen', 'waiting', 'refused', 'withdrawn', 'renounced'] as const;
export type ApplicationState = 'draft' | (typeof filedStates)[number];

/** What was submitted at one time. */
export interface Filing {
  readonly name: string;
  readonly siret: string | null;
  /** In place of a SIRET. */
  readonly abroad?: Registration | null;
  /** Of the call's questionnaire. */
  readonly version: number;
  readonly answers: Answers;
}

export interface LinkedActor {
  readonly id: string;
  readonly slug: string;
  readonly name: string;
  readonly siren: string | null;
  /** It has a public page. */
  readonly isListed: boolean;
  readonly isTeamOnly: boolean;
  readonly activeUntil?: string | null;
  readonly isArchived?: boolean;
}

export interface Application extends Filing {
  readonly id: string;
  readonly callId: string;
  /** The applicant's own account. Null when the team filed for the company. */
  readonly organisationId: string | null;
  /** Where mail goes when the team filed. */
  readonly contactEmail: string | null;
  /** Its organisation in the register, or the duplicate that it was merged into. */
  readonly actor: LinkedActor | null;
  /** The team said that it is none of the organisations that look like it. */
  readonly isOutside: boolean;
  readonly state: ApplicationState;
  /** In the order of filing; null for a draft. */
  readonly number: number | null;
  readonly filedAt: Date | null;
  readonly changedAt: Date;
  /** When its name, its SIRET or its answers were last replaced. */
  readonly correctedAt?: Date | null;
  /** The same, unless a founder only named the new company. */
  readonly revisedAt?: Date | null;
  /** The typed form, until it is filed. */
  readonly draft: Texts;
  /** Told to the applicant with the decision. */
  readonly reason: string;
  /** Under which it was put in the mission or the cohort: a slug, or `siren:` and a SIREN. */
  readonly seat: string | null;
}

/** Its organisation, unless only the territory's team may know of it. */
export function shownActor({ actor }: Pick<Application, 'actor'>): LinkedActor | null {
  return actor?.isTeamOnly ? null : actor;
}

/** For pages. The receipt and the files keep the name under which it was filed. */
export function presentName(application: Pick<Application, 'actor' | 'name'>): string {
  return shownActor(application)?.name ?? application.name;
}

export function isApplicant(viewer: Viewer, { organisationId }: Application): boolean {
  return organisationId !== null && may(viewer, outreachPermissions, 'call.apply', organisationId);
}

/** Filed, and neither withdrawn nor renounced. */
export function isInPlay({ state }: Pick<Application, 'state'>): boolean {
  return state !== 'draft' && state !== 'withdrawn' && state !== 'renounced';
}

/** It can still be chosen or refused. */
export function isUndecided({ state }: Pick<Application, 'state'>): boolean {
  return state === 'filed' || state === 'waiting';
}

export function sirenOf({ siret, actor }: Pick<Application, 'siret' | 'actor'>): string | null {
  return siret?.slice(0, 9) ?? actor?.siren ?? null;
}

export function inState(all: readonly Application[], state: ApplicationState): Application[] {
  return all.filter((one) => one.state === state);
}
