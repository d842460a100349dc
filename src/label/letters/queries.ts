import { sql } from 'kysely';
import type { Said } from '#kit/base/i18n.ts';
import { structureKey } from '#kit/base/structure-key.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Visit } from '#kit/http/visit.ts';
import { isClosedLink, uninvitableAmong } from '#people/public.ts';
import { isKnownTo, publicEyes } from '../candidatures/queries.ts';
import { publicStates } from '../model/support-window.rules.ts';
import type { LabelTables, SupportTables } from '../model/tables.ts';
import {
  isListed,
  type LetterPromise,
  type LetterState,
  letterHash,
  letterState,
  type StoredLetter,
} from './letter.rules.ts';
import { letterLinkKind } from './link-kind.rules.ts';
import { presentAddress } from './recipient.queries.ts';

/** One version of a letter, whole: for the team, its signatory, and those who examine a deposited file. */
export interface SignedLetter extends StoredLetter {
  readonly structureKey: string;
  /** Does the content still give the hash it was signed with? Not known once the name is erased. */
  readonly hashHolds: 'yes' | 'no' | 'unknown';
}

function letters(ctx: Pick<Ctx, 'db'>) {
  return ctx.db
    .withTables<SupportTables>()
    .selectFrom('label.letter as letter')
    .leftJoin('label.letter_signatory as signatory', 'signatory.letter_id', 'letter.id')
    .selectAll('letter')
    .select(['signatory.name as signatoryName', 'signatory.erased_at', 'signatory.file_deleted_at']);
}
type Row = Awaited<ReturnType<ReturnType<typeof letters>['execute']>>[number];

/** Every version of a letter, the current one first; `id` is its invitation's, or that of any of its versions. */
export async function letterVersions(ctx: Pick<Ctx, 'db'>, id: string): Promise<SignedLetter[]> {
  const rows = await letters(ctx)
    .where((where) =>
      where.or([
        where('letter.invitation_id', '=', id),
        where(
          'letter.invitation_id',
          '=',
          where.selectFrom('label.letter as one').select('one.invitation_id').where('one.id', '=', id),
        ),
      ]),
    )
    .orderBy('letter.version', 'desc')
    .execute();
  return rows.map(readLetter);
}

/** The letters in force of a candidature: the last version of each, none that was set aside; oldest signature first. */
export async function lettersInForce(ctx: Pick<Ctx, 'db'>, candidatureId: string): Promise<SignedLetter[]> {
  const rows = await letters(ctx)
    .leftJoin('label.letter_revocation as revocation', 'revocation.invitation_id', 'letter.invitation_id')
    .where('letter.candidature_id', '=', candidatureId)
    .where('revocation.at', 'is', null)
    .orderBy('letter.signed_at')
    .orderBy('letter.id')
    .execute();
  const last = new Map(rows.map((row) => [row.invitation_id, row.version]));
  for (const row of rows)
    last.set(row.invitation_id, Math.max(row.version, last.get(row.invitation_id) ?? 0));
  return rows.filter((row) => last.get(row.invitation_id) === row.version).map(readLetter);
}

function readLetter(row: Row): SignedLetter {
  const promise: LetterPromise | null =
    row.promise_kind === null
      ? null
      : {
          kind: row.promise_kind,
          wording: row.promise_wording ?? '',
          amountCents: row.promise_amount_cents,
          due: row.promise_due,
        };
  const content = {
    id: row.id,
    candidatureId: row.candidature_id,
    invitationId: row.invitation_id,
    version: row.version,
    structureName: row.structure_name,
    capacity: row.capacity,
    body: row.body,
    promise,
    publication: row.publication,
    lang: row.lang,
    signedAt: row.signed_at,
    ...(row.origin && { origin: row.origin }),
    ...(row.file_sha256 && { fileSha256: row.file_sha256 }),
    ...(row.added_by && { addedBy: row.added_by }),
  };
  const { signatoryName } = row;
  const again = signatoryName === null ? null : letterHash({ ...content, signatoryName });
  return {
    ...content,
    signatoryName,
    ...(row.erased_at && { erasedAt: row.erased_at }),
    ...(row.file_deleted_at && { fileDeletedAt: row.file_deleted_at }),
    structureKey: row.structure_key,
    sha256: row.sha256,
    hashHolds: again === null ? 'unknown' : again === row.sha256 ? 'yes' : 'no',
  };
}

/** Another candidature that a structure supports. */
export interface AlsoSupported {
  readonly slug: string;
  readonly title: Said;
}

/**
 * For each structure (by its key), the other candidatures that it supports by a signed letter (LBL-14: one actor may
 * support several). Only candidatures that the public knows are told: a draft of another team is not hinted at.
 */
export async function knownLetters(
  ctx: Pick<Ctx, 'db'>,
  exceptCandidatureId: string,
  structureKeys: readonly string[],
): Promise<ReadonlyMap<string, readonly AlsoSupported[]>> {
  if (structureKeys.length === 0) return new Map();
  const rows = await ctx.db
    .withTables<SupportTables & LabelTables>()
    .selectFrom('label.letter as letter')
    .innerJoin('label.candidature as candidature', 'candidature.id', 'letter.candidature_id')
    .leftJoin('label.letter_revocation as revocation', 'revocation.invitation_id', 'letter.invitation_id')
    .select(['letter.structure_key as key', 'candidature.slug'])
    .select(['candidature.title_fr as fr', 'candidature.title_en as en'])
    .distinct()
    .where('letter.structure_key', 'in', [...new Set(structureKeys)])
    .where('letter.candidature_id', '<>', exceptCandidatureId)
    .where('candidature.state', 'in', publicStates)
    .where(isKnownTo(publicEyes))
    .where('revocation.at', 'is', null)
    .orderBy('candidature.title_fr')
    .orderBy('candidature.slug')
    .execute();
  const supported = rows.map(({ key, slug, fr, en }) => ({ key, slug, title: { fr, en } }));
  return Map.groupBy(supported, (one) => one.key);
}

/** What the public reads of a letter: never the signatory's name, the text only when « publier » was ticked. */
export interface PublicLetter {
  readonly structureName: string;
  readonly capacity: string;
  readonly signedAt: Date;
  readonly sha256: string;
  readonly lang: 'fr' | 'en';
  /** Where it was signed, if not here. */
  readonly site: string | undefined;
  /** The other candidatures that the same structure supports (LBL-14). */
  readonly elsewhere: readonly AlsoSupported[];
  readonly text: { readonly body: string; readonly promise: LetterPromise | null } | null;
}

/** The letters in force of a candidature, as the public may read them. The caller has checked that the file is public. */
export async function publicLetters(ctx: Pick<Ctx, 'db'>, candidatureId: string): Promise<PublicLetter[]> {
  const letters = await lettersInForce(ctx, candidatureId);
  const keys = letters.map((letter) => letter.structureKey);
  const elsewhere = await knownLetters(ctx, candidatureId, keys);
  return letters.map((letter) => ({
    elsewhere: elsewhere.get(letter.structureKey) ?? [],
    structureName: letter.structureName,
    capacity: letter.capacity,
    signedAt: letter.signedAt,
    sha256: letter.sha256,
    lang: letter.lang,
    site: letter.origin?.site,
    text: letter.publication === 'published' ? { body: letter.body, promise: letter.promise } : null,
  }));
}

/** An invitation as its team sees it. */
export interface TeamLetter {
  readonly invitationId: string;
  readonly structureName: string;
  readonly actorSlug: string | null;
  /** Of whoever was asked, who need not be the signatory. Null once erased. */
  readonly email: string | null;
  readonly signatoryEmail: string | null;
  /** Whoever was asked is erased, or is no longer the organisation's contact. */
  readonly lacksRecipient: boolean;
  readonly state: LetterState;
  /** When it came into this state. */
  readonly since: Date;
  /** End of the last link sent. */
  readonly linksEndAt: Date;
  readonly version: number;
  readonly lang: 'fr' | 'en';
  readonly remindedAt: Date | null;
  readonly isPdf: boolean;
  readonly addedBy: string | null;
  readonly isListed: boolean;
  /** The signatory did not agree to be listed. */
  readonly refusesListing: boolean;
  /** The other candidatures, publicly known, that the same structure supports (LBL-14). */
  readonly elsewhere: readonly AlsoSupported[];
}

function invitations(ctx: Pick<Ctx, 'db'>, candidatureId: string) {
  return ctx.db
    .withTables<SupportTables>()
    .selectFrom('label.letter_invitation as invitation')
    .leftJoin('label.letter_opening as opening', 'opening.invitation_id', 'invitation.id')
    .leftJoin('label.letter_revocation as revocation', 'revocation.invitation_id', 'invitation.id')
    .leftJoin('label.letter as letter', (join) =>
      join
        .onRef('letter.invitation_id', '=', 'invitation.id')
        .on(
          sql<boolean>`letter.version = (select max(version) from label.letter where invitation_id = invitation.id)`,
        ),
    )
    .leftJoin('label.letter_signatory as signatory', 'signatory.letter_id', 'letter.id')
    .select((of) => [
      'invitation.id',
      'signatory.email as signatoryEmail',
      presentAddress.as('presentAddress'),
      'invitation.structure_name',
      'invitation.actor_slug',
      'invitation.recipient_email',
      'invitation.at',
      'opening.at as openedAt',
      'revocation.at as revokedAt',
      of
        .selectFrom('label.letter_link as link')
        .whereRef('link.invitation_id', '=', 'invitation.id')
        .where(sql<boolean>`not ${isClosedLink(letterLinkKind, 'link')}`)
        .select((link) => link.fn.max('link.expires_at').as('ends'))
        .as('linksEndAt'),
      of
        .selectFrom('label.letter_link as link')
        .whereRef('link.invitation_id', '=', 'invitation.id')
        .whereRef('link.at', '>', 'invitation.at')
        .select((link) => link.fn.max('link.at').as('last'))
        .as('remindedAt'),
      'invitation.lang',
      'invitation.signatory_lists',
      'invitation.team_lists',
      'letter.structure_name as signedName',
      'letter.signed_at as signedAt',
      'letter.version',
      'letter.file_sha256',
      'letter.added_by',
    ])
    .where('invitation.candidature_id', '=', candidatureId)
    .orderBy('invitation.at', 'desc')
    .orderBy('invitation.id', 'desc')
    .execute();
}

/** Every invitation of a candidature, newest first, with where it stands now. */
export async function teamLetters(
  ctx: Pick<Ctx, 'db' | 'now'>,
  candidatureId: string,
): Promise<TeamLetter[]> {
  const rows = await invitations(ctx, candidatureId);
  const names = rows.map((row) => structureKey(row.signedName ?? row.structure_name));
  const elsewhere = await knownLetters(ctx, candidatureId, names);
  return rows.map((row, rank) => {
    const linksEndAt = row.linksEndAt ?? row.at;
    const state = letterState(row, ctx.now());
    return {
      invitationId: row.id,
      structureName: row.signedName ?? row.structure_name,
      actorSlug: row.actor_slug,
      email: row.presentAddress ?? row.recipient_email,
      signatoryEmail: row.signatoryEmail,
      lacksRecipient: row.presentAddress === null,
      state,
      since: row.revokedAt ?? row.signedAt ?? (state === 'expired' ? linksEndAt : (row.openedAt ?? row.at)),
      linksEndAt,
      version: row.version ?? 0,
      lang: row.lang,
      remindedAt: row.remindedAt,
      isPdf: row.file_sha256 !== null,
      addedBy: row.added_by,
      isListed: isListed(row.signatory_lists, row.team_lists),
      refusesListing: row.signatory_lists === false,
      elsewhere: elsewhere.get(names[rank] ?? '') ?? [],
    };
  });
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
