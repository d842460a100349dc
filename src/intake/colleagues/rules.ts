// An application is its company's: see docs/reference/company.md.
import type { JournalEvent } from '#journal/record.ts';
import type { Said } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import type { CompanyPerson, ListedCompany } from '#register/public.ts';

/** All that a manager who cannot read an application may know of it. */
export interface ApplicationSummary {
  readonly id: string;
  readonly organisationId: string;
  readonly call: { readonly id: string; readonly title: Said };
  readonly state: 'draft' | 'filed' | 'waiting' | 'chosen' | 'refused' | 'ended';
  /** It belongs on the company's first page. */
  readonly isCurrent: boolean;
  /** For those who may read it. */
  readonly path: string;
}

/** One kind of call's applications and open drafts for these applicants, without the withdrawn ones. Checks no right. */
export type SummarySource = (ctx: Ctx, organisationIds: readonly string[]) => Promise<ApplicationSummary[]>;

/** Whom a manager asks for access. */
export const askedParties = ['colleague', 'organiser'] as const;
export type AskedParty = (typeof askedParties)[number];

export interface CompanyApplication extends ApplicationSummary {
  readonly isReadable: boolean;
  readonly handlers: readonly CompanyPerson[];
  /** The managers who wait for access. */
  readonly askers: Readonly<Record<AskedParty, readonly CompanyPerson[]>>;
}

export const accessSubject = 'intake/applicant';

/** The journal names neither the application nor the author. */
export function accessEvent(what: 'asked' | 'answered', at: Date): JournalEvent {
  return { event: `application_access.${what}`, subject: `${accessSubject}/${newId(at)}` };
}

/** A filed application, for its organiser. Without an organisation, the team filed it. */
export interface Filed {
  readonly id: string;
  readonly organisationId: string | null;
}

export interface ContactNeed {
  /** Nobody reads it any more. */
  readonly isLost: boolean;
  /** One of its company's managers asks to. */
  readonly isAsked: boolean;
}

export interface PossibleContact {
  readonly company: ListedCompany;
  readonly personId: string;
  readonly name: string;
  readonly email: string;
  readonly hasAsked: boolean;
}

export interface ExaminedApplication extends Filed {
  readonly callTitle: Said;
  readonly path: string;
}

/** The organiser's answer about one of the company's managers. */
export interface ContactAnswer {
  readonly application: ExaminedApplication;
  readonly isGiven: boolean;
  readonly once: string;
  /** Undefined if that manager may no longer be given access. */
  findContact(ctx: Ctx): Promise<PossibleContact | undefined>;
}

/** Moves the application to an account of its own, with the same readers. Null if it has moved meanwhile. */
export type MoveApplication = (
  tx: Tx,
  company: ListedCompany,
) => Promise<{ organisationId: string; events: JournalEvent[] } | null>;

export const accessMails = {
  given: { fr: '{text} a maintenant accès à ce dossier.', en: '{text} now has access to this application.' },
  declined: {
    fr: (call: string): string => `Votre demande d’accès au dossier « ${call} » a été refusée.`,
    en: (call: string): string => `Your request for access to the application for “${call}” was refused.`,
  },
} as const;
