import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { isId, newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import type { Fault } from '#kit/http/form.ts';
import { those } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import { sectorLabel, subdomains } from '#register/actors/actors/subdomains.queries.ts';
import { holdValues } from '#register/actors/actors/values.queries.ts';
import { taxonomyPermissions } from '#register/actors/core/permissions.ts';
import { owned } from '#register/actors/core/territory.queries.ts';
import { domains } from '#register/actors/core/vocabulary.rules.ts';
import { createTerm } from '#register/actors/fields/create.actions.ts';
import { headingKey } from '#register/actors/model/import-fields.rules.ts';
import { isSectorParent, noParent } from '#register/actors/model/subdomain.rules.ts';
import { isDomainName } from '#register/actors/model/taxonomy.rules.ts';
import { applyMoves } from './sector-moves.actions.ts';
import { isSpellingOf } from './sector-moves.rules.ts';

export interface GivenSubdomain {
  readonly domain: string;
  readonly nameFr: string;
  readonly nameEn: string;
  readonly definitionFr: string;
  readonly definitionEn: string;
  readonly once: string;
}

export type SubdomainRefusal = Fault<
  'DOMAIN_UNKNOWN' | 'NAME_REQUIRED' | 'TEXT_TOO_LONG' | 'NAME_OF_DOMAIN' | 'NAME_TAKEN' | 'ALREADY_DONE'
>;

/** Adds a field of the territory’s own under one of the vocabulary: lists that name it are read from then on. Answers its id. */
export async function addSubdomain(
  ctx: Ctx,
  viewer: Viewer,
  given: GivenSubdomain,
): Promise<Result<string, SubdomainRefusal>> {
  const acting = found(viewer.acting);
  const refusals = faultsOf(given);
  if (refusals.length > 0) return { ok: false, refusals };
  const at = ctx.now();
  const id = newId(at);
  const event = {
    event: 'subdomain.added',
    subject: `register/subdomain/${id}`,
    data: { domain: given.domain },
  };
  return runAction<string, SubdomainRefusal>(ctx, {
    allowed: those(taxonomyPermissions, 'taxonomy.keep'),
    once: given.once,
    events: event,
    work: async (tx) => {
      const term = {
        id,
        field: 'domains',
        parent: given.domain,
        label: { fr: given.nameFr, en: given.nameEn },
        definition: { fr: given.definitionFr, en: given.definitionEn },
      } as const;
      const own = await subdomains({ db: tx, territory: ctx.territory });
      if (isSpellingOf(term.label, own.map(sectorLabel)))
        return refuse({ field: 'nameFr', code: 'NAME_TAKEN' });
      const made = await createTerm(tx, ctx, term, { acting, at });
      return made.ok ? ok(id) : refuse({ field: 'nameFr', code: 'NAME_TAKEN' });
    },
    constraints: { subdomain_once: { field: 'nameFr', code: 'NAME_TAKEN' } },
  });
}

function faultsOf(given: GivenSubdomain): SubdomainRefusal[] {
  const faults: SubdomainRefusal[] = [];
  const isShipped = (name: string): boolean => isSpellingOf({ fr: name, en: name }, Object.values(domains));
  if (!isSectorParent(given.domain)) faults.push({ field: 'domain', code: 'DOMAIN_UNKNOWN' });
  for (const field of ['nameFr', 'nameEn'] as const) {
    if (field === 'nameEn' && given.nameEn === '') continue;
    if (headingKey(given[field]) === '') faults.push({ field, code: 'NAME_REQUIRED' });
    else if (given[field].length > 100) faults.push({ field, code: 'TEXT_TOO_LONG' });
    else if (isDomainName(given[field]) || isShipped(given[field]))
      faults.push({ field, code: 'NAME_OF_DOMAIN' });
  }
  for (const field of ['definitionFr', 'definitionEn'] as const)
    if (given[field].length > 500) faults.push({ field, code: 'TEXT_TOO_LONG' });
  return faults;
}

/** Withdraws a field of the territory’s own: what was filed under its domain stays there. One without a parent is deleted. */
export async function withdrawSubdomain(
  ctx: Ctx,
  viewer: Viewer,
  id: string,
): Promise<Result<null, 'ALREADY_DONE'>> {
  const acting = found(viewer.acting);
  if (!isId(id)) throw new Stop('NOT_FOUND');
  const at = ctx.now();
  return runAction<null, 'ALREADY_DONE'>(ctx, {
    allowed: those(taxonomyPermissions, 'taxonomy.keep'),
    once: null,
    events: { event: 'subdomain.withdrawn', subject: `register/subdomain/${id}` },
    work: async (tx) => {
      await holdValues(tx);
      const reader = { db: tx, territory: ctx.territory };
      if ((await subdomains(reader)).some((one) => one.id === id && one.domain === noParent)) {
        await applyMoves({ tx, reader, author: { acting, at } }, [id], { kind: 'delete' });
        return ok(null);
      }
      const { rows } = await sql`insert into register.subdomain_withdrawal (subdomain_id, at, mandate_id)
        select id, ${at}::timestamptz, ${acting.id}::uuid from register.subdomain where id = ${id}::uuid and ${owned(ctx)}
        returning subdomain_id`.execute(tx);
      if (rows.length === 0) throw new Stop('NOT_FOUND');
      return ok(null);
    },
    constraints: { subdomain_withdrawn_once: 'ALREADY_DONE' },
  });
}
