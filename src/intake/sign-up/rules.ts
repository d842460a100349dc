import type { JournalEvent } from '#journal/record.ts';
import type { Said } from '#kit/base/i18n.ts';
import type { Registration } from '#kit/base/registration.ts';
import type { Result } from '#kit/base/result.ts';
import type { Area } from '#kit/context/areas.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Role } from '#kit/context/viewer.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Objection } from '#kit/http/objection.ts';
import type { SiteFrame, Visit } from '#kit/http/visit.ts';
import type { SummarySource } from '../colleagues/rules.ts';

/** A request for an account that waits for its confirmation. */
export interface SignUp {
  readonly id: string;
  readonly call: string;
  readonly email: string;
  readonly name: string;
  /** The name and the SIRET are only what somebody typed. */
  readonly organisation: string;
  readonly siret: string | null;
  /** In place of a SIRET. */
  readonly country?: string | null;
  readonly registration?: string | null;
  /** The address of a territory's own site. */
  readonly site?: string | null;
  /** Set when a member invites a colleague. */
  readonly organisation_id: string | null;
  /** True where no mail leaves, or for the name of an unclaimed organisation: the call's manager confirms it. */
  readonly needs_approval: boolean;
}

export type Invitee = Pick<SignUp, 'name' | 'email'>;
export type NewSignUp = Pick<SignUp, 'name' | 'email' | 'organisation' | 'siret' | 'site'> & {
  readonly abroad?: Registration | null;
};

/** The manager's answer to a sign-up that needs approval. */
export interface SignUpAnswer {
  readonly isAccepted: boolean;
  /** One of `Applicant.unclaimed`, to give in place of a new organisation. */
  readonly organisationId?: string | null;
}

export interface Unclaimed {
  readonly id: string;
  readonly name: string;
  readonly match: 'same' | 'alike' | null;
}

/** Who signs up for one kind of call. */
export interface Applicant {
  /** The label of the field `organisation`. */
  readonly label: Said;
  readonly asksSiret: boolean;
  /** The question about its own site, for a kind that asks it. */
  readonly site?: { readonly label: Said; readonly hint: Said };
  /** The role that a sign-up gives. Somebody who holds one of `roles` in the organisation already is given none. */
  readonly role: Role;
  readonly roles: readonly Role[];
  /** Below the form: what to do if the organisation already has an account. */
  readonly help: { readonly title: Said; readonly texts: readonly Said[] };
  /** Whether a name is refused. Only for organisations whose existence is public. */
  isNameTaken?(ctx: Pick<Ctx, 'db' | 'now'>, name: string): Promise<boolean>;
  /** The organisations that nobody has access to yet. A sign-up whose name resembles one waits for the manager. */
  unclaimed?(ctx: Pick<Ctx, 'db' | 'now'>, name: string): Promise<readonly Unclaimed[]>;
  /** Which of the organisations in which the person already has a role is the one that they typed, if any. */
  recognise(ctx: Pick<Ctx, 'db'>, signUp: SignUp, ownIds: readonly string[]): Promise<string | null>;
}

/** Who runs a call, and their public address, phone number or site, one a line. */
export interface CallContact {
  readonly name: string | null;
  readonly details: string | null;
}

/** A call, as its module describes it to the sign-up. */
export interface SignUpCall {
  /** `<module>/call/<id>`. */
  readonly key: string;
  readonly title: Said;
  /** Its public page. The sign-up is at `<path>/inscription`. */
  readonly path: string;
  /** The list of calls. */
  readonly list: { readonly path: string; readonly label: Said };
  /** Why nobody can sign up today. A link that was already sent still works. */
  readonly closed: Said | null;
  /** Without `details` of its own, the call shows those of the organisation's letterhead. */
  readonly contact: CallContact & { readonly organisationId: string | null };
  readonly applicant: Applicant;
  /** A founder whose company does not exist yet may leave the SIRET blank. */
  readonly allowsFounders?: boolean;
  /** Only for a call that companies answer: an applicant's form, to which a company's people go without a sign-up. */
  formPath?(organisationId: string): string;
  /** With `formPath`: its id, and how to find a company's applications to it. */
  readonly applications?: { readonly callId: string; readonly source: SummarySource };
  /** Where its mailed links are, if not at `signUpLinksPath`. */
  readonly linksPath?: string;
  /** Creates the organisation with this id, unless it is an unclaimed one. Answers what else the journal must record. */
  createOrganisation(
    tx: Tx,
    signUp: SignUp,
    id: string,
    at: Date,
  ): Promise<Result<readonly JournalEvent[], Objection>>;
  /** Where the person goes once they have confirmed. */
  landing(ctx: Pick<Ctx, 'db'>, organisationId: string, signUp: SignUp): string | Promise<string>;
}

/** A kind of call that takes sign-ups. Both look-ups answer null for a call that is not its own, or not public. */
export interface SignUpKind {
  /** The route of a call's public page, such as `/appels/:slug`. */
  readonly route: string;
  readonly area?: Area;
  atAddress(visit: Visit): Promise<SignUpCall | null>;
  withKey(visit: Visit, key: string): Promise<SignUpCall | null>;
}

export type MailSite = Pick<SiteFrame, 'mail' | 'demo' | 'publicDemo'>;

export const signUpLinksPath = '/inscriptions';

/** Of a sign-up or of a role in an applicant's team. The journal does not show the author. */
export function signUpSubject(call: Pick<SignUpCall, 'key'>, id: string): string {
  return `${call.key.split('/')[0]}/applicant/${id}`;
}

export const mandateConstraints = {
  mandate_held_once: { field: null, code: 'ALREADY_MEMBER' },
  mandate_same_start: { field: null, code: 'ALREADY_MEMBER' },
} as const;

export const admissionConstraints = {
  ...mandateConstraints,
  organisation_slug_key: { field: null, code: 'NAME_TAKEN' },
} as const;
