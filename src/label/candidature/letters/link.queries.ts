import { sql } from 'kysely';
import { present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { hasSecret, linkState } from '#people/public.ts';
import { type LetterWindow, letterWindow } from '../../model/support-window.rules.ts';
import { filedLetters } from '../candidatures/locks.queries.ts';
import { candidatureById, isNotDeleted } from '../candidatures/queries.ts';
import { letterDeadline } from './deadline/queries.ts';
import type { LetterDeadline } from './deadline/rules.ts';
import type { AskedLine } from './line.rules.ts';
import { letterLinkKind } from './link-kind.rules.ts';
import { readModel } from './model/queries.ts';
import type { LetterModel } from './model/rules.ts';
import { letterVersions, type SignedLetter } from './queries.ts';
import { linksOpen } from './recipient.queries.ts';
import { storedRequests } from './requests/queries.ts';
import { keptInsteadOf } from './requests/rules.ts';
import { type Consent, consentOf } from './supporters/rules.ts';

/** What an open link shows: who asks, for what, and what may be done. */
export interface OpenLetterLink {
  readonly door: 'open';
  readonly invitation: {
    readonly id: string;
    readonly candidatureId: string;
    readonly structureName: string;
    readonly openedAt: Date | null;
    readonly line: AskedLine | null;
    readonly isDeclined: boolean;
    /** The signatory's agreement to be on the public page, or else the one that the team recorded. */
    readonly isListed: boolean;
    /** Apart from the team's own choice to hide it. */
    readonly consent: Consent;
    readonly signatoryHides: boolean;
  };
  readonly candidature: {
    readonly title: { readonly fr: string; readonly en: string };
    readonly carrier: string;
    /** False for a call of the office that the territory follows, which publishes letters as this site does. */
    readonly isExternal: boolean;
    readonly isFiled: boolean;
    readonly call: { readonly fr: string; readonly en: string };
    readonly oneSignatoryPerStructure: 'yes' | 'no' | null;
  };
  readonly model: LetterModel;
  readonly deadline: LetterDeadline | null;
  readonly window: LetterWindow;
  /** Every version signed so far, the current one first. */
  readonly letters: readonly SignedLetter[];
}

/** `replaced`: its letter came twice, and the team kept the other copy. */
export interface RenewableLink {
  readonly door: 'expired' | 'replaced';
  readonly invitation: { readonly id: string; readonly candidatureId: string };
}

export type LetterLink = OpenLetterLink | RenewableLink | { readonly door: 'unknown' | 'revoked' };

interface LinkRow {
  readonly id: string;
  readonly candidatureId: string;
  readonly structureName: string;
  readonly line: AskedLine | null;
  readonly expiresAt: Date;
  readonly openedAt: Date | null;
  readonly isExternal: boolean;
  readonly isFiled: boolean;
}

async function readLinkRow({ db }: Pick<Ctx, 'db'>, secret: string): Promise<LinkRow | undefined> {
  const { rows } = await sql<LinkRow>`
    select invitation.id, candidature.id as "candidatureId", structure_name as "structureName", expires_at as "expiresAt",
      funding_line as line,
      (select at from label.letter_opening where invitation_id = invitation.id) as "openedAt",
      exists (select from label.external_call where candidature_id = candidature.id and office_url is null) as "isExternal",
      exists (select from label.deposit where candidature_id = candidature.id) as "isFiled"
    from label.letter_link as link join label.letter_invitation as invitation on invitation.id = link.invitation_id
    join label.candidature as candidature on candidature.id = invitation.candidature_id
    where ${hasSecret(letterLinkKind, secret)} and ${linksOpen} and ${isNotDeleted}`.execute(db);
  return rows[0];
}

/** What a personal link opens onto, by its secret. An unknown one says nothing more than that. */
export async function findLetterLink(
  { db, now }: Pick<Ctx, 'db' | 'now'>,
  secret: string,
): Promise<LetterLink> {
  const ctx = { db, now };
  const row = await readLinkRow(ctx, secret);
  const candidature = row && (await candidatureById(ctx, row.candidatureId));
  if (!row || !candidature) return { door: 'unknown' };
  const { isExternal, isFiled, expiresAt, ...invitation } = row;
  const requests = await storedRequests(ctx, candidature.id, row.id);
  const request = present(
    requests.find((one) => one.invitationId === row.id),
    'a link has its request',
  );
  if (request.state === 'revoked')
    return keptInsteadOf(request, requests) ? { door: 'replaced', invitation } : { door: 'revoked' };
  if (linkState(expiresAt, now(), null) !== 'open') return { door: 'expired', invitation };
  const letters = await letterVersions(ctx, row.id);
  const filed = await filedLetters(db, candidature.id);
  const { title, carrier, call, state } = candidature;
  const { oneSignatoryPerStructure } = call.content.parameters;
  const consent = consentOf({ ...request, teamLists: request.teamLists || null });
  return {
    door: 'open',
    model: await readModel(ctx, candidature),
    deadline: await letterDeadline(ctx, candidature.id),
    invitation: {
      ...invitation,
      isDeclined: request.state === 'declined',
      isListed: consent === 'listed',
      consent,
      signatoryHides: request.signatoryHides,
    },
    candidature: { title, carrier, isExternal, isFiled, call: call.name, oneSignatoryPerStructure },
    window: letterWindow({
      state,
      signed: letters.length > 0 ? 'yes' : 'no',
      filed: letters.some((letter) => filed.has(letter.id)) ? 'yes' : 'no',
    }),
    letters,
  };
}
