import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { hasSecret, linkState } from '#people/public.ts';
import { filedLetters } from '../candidatures/locks.queries.ts';
import { isNotDeleted } from '../candidatures/queries.ts';
import { type LetterWindow, letterWindow } from '../model/support-window.rules.ts';
import type { LabelTables, SupportTables } from '../model/tables.ts';
import { letterLinkKind } from './link-kind.rules.ts';
import { readModel } from './model/queries.ts';
import type { LetterModel } from './model/rules.ts';
import { letterVersions, type SignedLetter } from './queries.ts';
import { linksOpen } from './recipient.queries.ts';

/** What an open link shows: who asks, for what, and what may be done. */
export interface OpenLetterLink {
  readonly door: 'open';
  readonly invitation: {
    readonly id: string;
    readonly candidatureId: string;
    readonly structureName: string;
    readonly openedAt: Date | null;
    readonly expiresAt: Date;
    /** The signatory's agreement to be on the public page, or else the one that the team recorded. */
    readonly isListed: boolean;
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
  readonly window: LetterWindow;
  /** Every version signed so far, the current one first. */
  readonly letters: readonly SignedLetter[];
}

export type LetterLink = OpenLetterLink | { readonly door: 'unknown' | 'expired' | 'revoked' };

/** What a personal link opens onto, by its secret. An unknown one says nothing more than that. */
export async function findLetterLink(ctx: Pick<Ctx, 'db' | 'now'>, secret: string): Promise<LetterLink> {
  const row = await ctx.db
    .withTables<SupportTables & LabelTables>()
    .selectFrom('label.letter_link as link')
    .innerJoin('label.letter_invitation as invitation', 'invitation.id', 'link.invitation_id')
    .innerJoin('label.candidature as candidature', 'candidature.id', 'invitation.candidature_id')
    .innerJoin('label.edition as edition', 'edition.id', 'candidature.edition_id')
    .leftJoin('label.letter_opening as opening', 'opening.invitation_id', 'invitation.id')
    .leftJoin('label.letter_revocation as revocation', 'revocation.invitation_id', 'invitation.id')
    .select(['link.expires_at', 'invitation.id', 'invitation.candidature_id', 'invitation.structure_name'])
    .select(['opening.at as openedAt', 'revocation.at as revokedAt'])
    .select(['candidature.title_fr', 'candidature.title_en', 'candidature.carrier', 'candidature.state'])
    .select(
      sql<boolean>`exists (select from label.external_call where candidature_id = candidature.id and office_url is null)`.as(
        'isExternal',
      ),
    )
    .select([
      'candidature.about_fr',
      'candidature.about_en',
      'invitation.signatory_lists',
      'invitation.team_lists',
    ])
    .select(
      sql<boolean>`exists (select from label.deposit where candidature_id = candidature.id)`.as('isFiled'),
    )
    .select(['edition.name_fr', 'edition.name_en', 'edition.content'])
    .where(hasSecret(letterLinkKind, secret))
    .where(linksOpen)
    .where(isNotDeleted)
    .executeTakeFirst();
  if (!row) return { door: 'unknown' };
  const door = linkState(row.expires_at, ctx.now(), row.revokedAt && 'revoked');
  if (door !== 'open') return { door };
  const letters = await letterVersions(ctx, row.id);
  const filed = await filedLetters(ctx.db, row.candidature_id);
  const title = { fr: row.title_fr, en: row.title_en };
  const about = { fr: row.about_fr, en: row.about_en };
  return {
    door,
    model: await readModel(ctx, { id: row.candidature_id, title, about, carrier: row.carrier }),
    invitation: {
      id: row.id,
      candidatureId: row.candidature_id,
      structureName: row.structure_name,
      openedAt: row.openedAt,
      expiresAt: row.expires_at,
      isListed: row.signatory_lists ?? row.team_lists ?? false,
    },
    candidature: {
      title,
      carrier: row.carrier,
      isExternal: row.isExternal,
      isFiled: row.isFiled,
      call: { fr: row.name_fr, en: row.name_en },
      oneSignatoryPerStructure: row.content.parameters.oneSignatoryPerStructure,
    },
    window: letterWindow({
      state: row.state,
      signed: letters.length > 0 ? 'yes' : 'no',
      filed: letters.some((letter) => filed.has(letter.id)) ? 'yes' : 'no',
    }),
    letters,
  };
}
