// The letters that an erasure reaches. The page that lists them and the action that erases them read the same rows.
import { type RawBuilder, sql } from 'kysely';
import type { Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { ErasedPerson } from '#kit/context/declaration-shape.ts';
import { isSamePerson, isSimilarName } from '#kit/imports/person-names.ts';
import { compareNames, namesListedAt } from '#people/public.ts';
import { presentAddress } from '../recipient.queries.ts';
import { spellsSignatory } from '../signatory.queries.ts';

type Reader = Pick<Ctx, 'db' | 'data'>;

/** SQL on `label.letter as letter`. */
export const isFiled: RawBuilder<boolean> = sql`exists (select from label.deposit
  where candidature_id = letter.candidature_id and content -> 'letters' @> jsonb_build_array(jsonb_build_object('id', letter.id)))`;

/** SQL on `label.letter_invitation as invitation`: it went to the person, also if their company corrected their address since. */
export function wasSentTo({ addresses, likelyAddresses }: ErasedPerson): RawBuilder<boolean> {
  return sql`coalesce(invitation.recipient_email = any(${addresses}::text[])
    or invitation.recipient_email = any(${likelyAddresses}::text[]) and ${presentAddress} = any(${addresses}::text[]), false)`;
}

export interface NamedLetter {
  readonly id: string;
  readonly organisation: string;
  readonly candidature: Said;
  readonly name: string;
  readonly email: string | null;
}

interface Version extends NamedLetter {
  readonly invitationId: string;
  readonly asked: string | null;
  readonly wasSentToThem: boolean;
  /** It came from the request's address, by a link or as an offer. */
  readonly cameFromAsked: boolean;
  readonly isPdf: boolean;
  readonly hasFile: boolean;
  readonly isFiled: boolean;
}

const title = sql`jsonb_build_object('fr', title_fr, 'en', title_en) as candidature`;

async function namedVersions({ db }: Reader, person: ErasedPerson): Promise<Version[]> {
  const { rows } = await sql<Version>`
    select letter.id, letter.structure_name as organisation, ${title}, signatory.name, signatory.email,
      invitation.id as "invitationId", invitation.recipient_email as asked, ${wasSentTo(person)} as "wasSentToThem",
      letter.added_by is null or exists (select from label.letter_offer as offer
        where offer.state = 'accepted' and offer.candidature_id = letter.candidature_id
          and offer.email = invitation.recipient_email and offer.content ->> 'signatoryName' = signatory.name) as "cameFromAsked",
      letter.file_sha256 is not null as "isPdf", letter.file_sha256 is not null and file_deleted_at is null as "hasFile",
      ${isFiled} as "isFiled"
    from label.letter as letter
    join label.letter_signatory as signatory on signatory.letter_id = letter.id
    join label.letter_invitation as invitation on invitation.id = letter.invitation_id
    join label.candidature as candidature on candidature.id = letter.candidature_id
    where signatory.name is not null order by invitation.id, letter.version desc`.execute(db);
  return rows;
}

type Owner = 'theirs' | 'doubtful' | 'other';

/** `listed` are the names under which the person's addresses are listed now: an address such as contact@ may have changed hands. */
function ownership(version: Version, person: ErasedPerson, listed: readonly string[]): Owner {
  const { name, email, asked, wasSentToThem, cameFromAsked, isPdf } = version;
  const isSpelled = [...person.addresses, email ?? asked ?? ''].some((one) =>
    spellsSignatory(one, name, listed),
  );
  if (email !== null && (person.addresses.includes(email) || (email === asked && wasSentToThem))) {
    if (isSpelled) return 'theirs';
    if (listed.length === 0) return isPdf ? 'doubtful' : 'theirs';
    return listed.every((own) => compareNames(own, name) === 'other') ? 'doubtful' : 'theirs';
  }
  const answersThem = email === null && wasSentToThem;
  const isNamesake = name.includes(' ') && person.names.some((own) => isSamePerson(own, name));
  if (isNamesake || person.doubtfulAddresses.includes(email ?? '')) return 'doubtful';
  if (!answersThem) return 'other';
  return cameFromAsked || isSpelled || listed.length === 0 || listed.some((own) => isSimilarName(own, name))
    ? 'doubtful'
    : 'other';
}

export interface ReachedLetter extends NamedLetter {
  readonly isTheirs: boolean;
  readonly isFiled: boolean;
  readonly hasFile: boolean;
  readonly versionIds: readonly string[];
}

/** One entry for each letter and signatory, however many versions they signed. */
export async function reachedLetters(ctx: Reader, person: ErasedPerson): Promise<ReachedLetter[]> {
  const listed = await namesListedAt(ctx, person.addresses);
  const reached = (await namedVersions(ctx, person))
    .map((version) => ({ ...version, owner: ownership(version, person, listed) }))
    .filter(({ owner }) => owner !== 'other');
  const groups = Map.groupBy(reached, ({ invitationId, owner, name }) =>
    JSON.stringify([invitationId, owner, name]),
  );
  return [...groups.values()].flatMap((versions) => {
    const [latest] = versions;
    if (!latest) return [];
    return {
      ...latest,
      isTheirs: latest.owner === 'theirs',
      isFiled: versions.some((one) => one.isFiled),
      hasFile: versions.some((one) => one.hasFile),
      versionIds: versions.map((one) => one.id),
    };
  });
}

/** Those sent from one of their addresses, which have not become a letter. The declaration deletes them. */
export async function reachedOffers({ db }: Reader, { addresses }: ErasedPerson): Promise<NamedLetter[]> {
  const { rows } = await sql<NamedLetter>`
    select offer.id, content ->> 'structureName' as organisation, ${title}, content ->> 'signatoryName' as name, email
    from label.letter_offer as offer join label.candidature as candidature on candidature.id = candidature_id
    where offer.state <> 'accepted' and supporter_hash is null and email = any(${addresses}::text[]) order by offer.id`.execute(
    db,
  );
  return rows;
}
