import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Visit } from '#kit/http/visit.ts';
import { findScope, isClosedLink, undeliveredAbout, uninvitableAmong } from '#people/public.ts';
import { isSameOrganisation, slugFinder } from '#register/public.ts';
import { type LetterRecords, letterState } from '../letter.rules.ts';
import { letterLinkKind } from '../link-kind.rules.ts';
import { type WaitingOffer, withAnswers } from '../pairs/rules.ts';
import { contactName, organisationId, presentAddress } from '../recipient.queries.ts';
import { consentOf, type Organisation } from '../supporters/rules.ts';
import { requestTopicName, type TeamLetter } from './rules.ts';

/** With the whole context, a letter that names no profile is also looked up in the directory. */
type Reader = Ctx | Pick<Ctx, 'db' | 'now'>;

interface Row extends Omit<TeamLetter, 'state' | 'since' | 'consent' | 'lacksRecipient'>, LetterRecords {
  readonly presentAddress: string | null;
}

async function readRows({ db }: Reader, candidatureId: string, only: string | undefined): Promise<Row[]> {
  const { rows } = await sql<Row>`
    select invitation.id as "invitationId", coalesce(letter.structure_name, invitation.structure_name) as "structureName",
      coalesce((select slug from register.actor where id = ${organisationId}), actor_slug) as "actorSlug",
      invitation.structure_name as "askedName", recipient_email as email, ${presentAddress} as "presentAddress", invitation.lang, invitation.at as "askedAt",
      announced_day::text as "announcedDay", ${contactName} as "contactName", promise_kind is not null as "hasPledge",
      opening.at as "openedAt", revocation.at as "revokedAt", declined_at as "declinedAt", declined_by as "declinedBy", links.*,
      signatory_lists as "signatoryLists", signatory_hides as "signatoryHides", team_lists as "teamLists",
      publication = 'published' is true as "isTextPublished", signed_at as "signedAt", coalesce(version, 0) as version,
      file_sha256 is not null as "isPdf", added_by as "addedBy", signatory.name as "signatoryName", signatory.email as "signatoryEmail",
      actor_slug is null and exists (select from label.letter as own where own.invitation_id = invitation.id
        and own.signed_at <= invitation.at and own.signed_at >= opening.at is not true) as "isUnasked",
      (select coalesce(jsonb_object_agg(case when first_id = invitation.id then second_id else first_id end, is_same), '{}')
        from label.letter_pair where invitation.id in (first_id, second_id)) as "sameAs"
    from label.letter_invitation as invitation
    left join label.letter_opening as opening on opening.invitation_id = invitation.id
    left join label.letter_revocation as revocation on revocation.invitation_id = invitation.id
    left join lateral (select * from label.letter where invitation_id = invitation.id order by version desc limit 1) as letter on true
    left join label.letter_signatory as signatory on signatory.letter_id = letter.id
    cross join lateral (select max(expires_at) filter (where not ${isClosedLink(letterLinkKind)}) as "linksEndAt",
        max(link.at) filter (where link.at > invitation.at) as "remindedAt"
      from label.letter_link as link where link.invitation_id = invitation.id) as links
    where invitation.candidature_id = ${candidatureId} ${only ? sql`and (invitation.id = ${only} or letter.id is not null)` : sql``}
    order by invitation.at, invitation.id`.execute(db);
  return rows;
}

function hasOtherName({ askedName, structureName }: Organisation): boolean {
  return askedName !== undefined && !isSameOrganisation(askedName, structureName);
}

/**
 * One without a profile takes that of the request that the team matched it with, or else the one that has its name.
 * A letter that is signed in the name of another profile than the one asked is that other's.
 */
async function withProfiles<One extends Organisation>(
  ctx: Reader,
  candidatureId: string,
  all: One[],
): Promise<One[]> {
  if (all.every((one) => one.actorSlug !== null && !hasOtherName(one))) return all;
  const slugOf = 'live' in ctx ? await directoryOf(ctx, candidatureId) : null;
  return all.map((one) => {
    if (one.actorSlug !== null)
      return hasOtherName(one) ? { ...one, actorSlug: slugOf?.(one.structureName) ?? one.actorSlug } : one;
    const matched = all.find((other) => other.actorSlug && one.sameAs?.[other.invitationId ?? '']);
    return { ...one, actorSlug: matched?.actorSlug ?? slugOf?.(one.structureName) ?? null };
  });
}

async function directoryOf(
  ctx: Ctx,
  candidatureId: string,
): Promise<((name: string) => string | null) | null> {
  const { rows } = await sql<{ id: string }>`
    select organisation_id as id from label.candidature where id = ${candidatureId}`.execute(ctx.db);
  const territory = rows[0] && (await findScope(ctx, 'territory', rows[0].id));
  return territory ? slugFinder({ ...ctx, territory }) : null;
}

/** Oldest first, each in the state that its own records give. With `only`, that request and the letters. */
export async function storedRequests(
  ctx: Reader,
  candidatureId: string,
  only?: string,
): Promise<TeamLetter[]> {
  const rows = await readRows(ctx, candidatureId, only);
  const unsigned = rows.flatMap((row) => (row.signedAt || row.revokedAt ? [] : row.invitationId));
  const failures = await undeliveredAbout(ctx, requestTopicName, unsigned);
  const requests = rows.map((row): TeamLetter => {
    const undeliveredAt = failures.get(row.invitationId);
    const state = letterState({ ...row, undeliveredAt }, ctx.now());
    const waitsSince = state === 'expired' ? row.linksEndAt : row.openedAt;
    return {
      ...row,
      email: row.presentAddress ?? row.email,
      lacksRecipient: row.presentAddress === null,
      state,
      since: row.revokedAt ?? row.signedAt ?? row.declinedAt ?? undeliveredAt ?? waitsSince ?? row.askedAt,
      consent: consentOf(row),
    };
  });
  return withProfiles(ctx, candidatureId, requests);
}

/** The requests in their true state, whichever way each answer came. The list, its counts and the reminders follow it. */
export async function teamLetters(ctx: Reader, candidatureId: string, only?: string): Promise<TeamLetter[]> {
  const { rows: offers } = await sql<WaitingOffer>`
    select content ->> 'structureName' as "structureName", null as "actorSlug", email, coalesce(confirmed_at, at) as since
    from label.letter_offer where candidature_id = ${candidatureId} and state = 'waiting'`.execute(ctx.db);
  return withAnswers(
    await storedRequests(ctx, candidatureId, only),
    await withProfiles(ctx, candidatureId, offers),
  );
}

/** The invitations, without the addresses that a demo visitor may not see. */
export async function visibleLetters(visit: Visit, candidatureId: string): Promise<TeamLetter[]> {
  const all = await teamLetters(visit.ctx, candidatureId);
  const hidden = new Set(
    await uninvitableAmong(
      visit,
      all.flatMap((one) => [one.email, one.signatoryEmail].filter((email) => email !== null)),
    ),
  );
  const shown = (email: string | null): string | null => (hidden.has(email ?? '') ? null : email);
  return all.map((one) => ({ ...one, email: shown(one.email), signatoryEmail: shown(one.signatoryEmail) }));
}
