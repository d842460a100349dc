import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { labelHolder } from '#label/public.ts';
import { issuerAt, issuerOrigin, keptLists, type PinnedIssuer } from '#proof/public.ts';
import { activeMembers } from '../members/queries.ts';
import { networkPath } from '../model/member.rules.ts';
import { validParts } from '../model/parts.rules.ts';
import { readNetworkFileShape } from '../national/network-file.rules.ts';
import { officePartsShape } from '../national/office-parts.rules.ts';
import { fetchBundle, isValidCredential } from '../reading/credentials.queries.ts';
import { checkClaims, type Reach, ReadError, SiteClient, verified } from '../reading/site-client.queries.ts';
import type { Office } from './rules.ts';

type Reader = Pick<Ctx, 'db'>;

export async function listOffices({ db }: Reader): Promise<Office[]> {
  const { rows } = await sql<Office>`
    select territory_id as "territoryId", url, public_key as "publicKey", content, read_at as "readAt", tried_at as "triedAt",
      version, failure, offered_key as "offeredKey"
    from network.office order by territory_id`.execute(db);
  return rows;
}

export async function findOffice(ctx: Reader, territoryId: string | undefined): Promise<Office | undefined> {
  return (await listOffices(ctx)).find((one) => one.territoryId === territoryId);
}

/** The other sites whose credentials this one can check: its territories' and its offices'. */
export async function pinnedIssuers(ctx: Reader): Promise<PinnedIssuer[]> {
  const sites = [...(await activeMembers(ctx)).filter((one) => one.publicKey), ...(await listOffices(ctx))];
  return sites.flatMap(({ content, readAt }) => {
    if (!content?.issuer || readAt === null) return [];
    const { origin, keys, statusLists = [] } = content.issuer;
    return { document: issuerAt(origin, { keys }), kept: keptLists(origin, statusLists, readAt) };
  });
}

export interface OfficeReading extends Pick<Office, 'publicKey' | 'content' | 'version'> {
  readonly isOffice: boolean;
}

export interface OfficeTarget {
  readonly territoryId: string;
  readonly url: string;
  readonly publicKey: string | null;
  readonly version: string | null;
}

/** Reads the office's network, and checks this territory's label there. Throws a `ReadError`. */
export async function readOffice(
  target: OfficeTarget,
  reach: Reach,
  now: Date,
): Promise<OfficeReading | 'unchanged'> {
  const client = new SiteClient(target.url, reach);
  const answer = await client.getChanged(`${networkPath}.json`, target.version);
  if (answer === 'unchanged') return answer;
  if (answer === null) throw new ReadError('NOT_TOTEM');
  const { document, publicKey, keys } = verified(answer.body, readNetworkFileShape, target.publicKey);
  checkClaims(target.url, document, reach);
  const { name, raisedYear, statusLists, territoryTotals } = document;
  const totals = { ...document.totals, jobs: document.jobsAtLeast ?? document.totals.jobs };
  const issuer = { origin: issuerOrigin(document.url), keys, statusLists };
  const parts = validParts(officePartsShape, document);
  const own = document.territories.find((one) => one.territoryId === target.territoryId);
  if (parts.applications)
    parts.applications = parts.applications.filter((one) => one.territoryId === target.territoryId);
  let label = null;
  if (own?.label) {
    const { slug, title, credential } = own.label;
    const bundle = credential === null ? null : await fetchBundle(client, labelHolder(slug), credential);
    const end = Date.parse(bundle?.credential.validUntil ?? '');
    const until = Number.isNaN(end) ? null : civilDay(new Date(end - 1));
    label = { slug, title, until, isValid: await isValidCredential(bundle, labelHolder(slug), issuer, now) };
  }
  return {
    publicKey,
    version: answer.etag,
    isOffice: document.isOffice ?? document.territories.length > 0,
    content: {
      name,
      raisedYear,
      totals,
      territoryTotals,
      issuer,
      isListed: Boolean(own || parts.applications?.length),
      label,
      parts,
    },
  };
}
