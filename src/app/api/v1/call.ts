import { z } from 'zod';
import { readParameters } from '#kit/api/input.ts';
import { apiFault, Problem } from '#kit/api/problem.ts';
import type { ApiRecord, Filter, Resource } from '#kit/api/resource.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { type Scope, scopeKindOfMandate } from '#kit/context/scope.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import type { Client } from '#kit/http/client-address.ts';
import type { SiteFrame } from '#kit/http/visit.ts';
import type { Log } from '#kit/ui/handle.ts';
import type { DispatchParts } from '../../dispatch.ts';

export const apiRoot = '/api/v1';

/** What the API takes from the application. */
export interface ApiParts {
  readonly publicUrl: string;
  /** Requests a minute for one token. */
  readonly tokenRateLimit: number | undefined;
  readonly log: Log;
  readonly findScope: DispatchParts['findScope'];
  contextOf(viewer: Viewer): Ctx;
  isDemo(request: Request): boolean;
  /** Counts a request without a token among the site's reads. Answers the seconds to wait. */
  spendAnonymous(client: Client): Promise<number>;
  /** The name and address under which this territory writes to people. */
  siteOf(request: Request, territory: Scope): Promise<SiteFrame>;
}

/** A request that its resource's gate has admitted. */
export interface Call {
  readonly parts: ApiParts;
  readonly request: Request;
  readonly url: URL;
  readonly lang: Lang;
  readonly viewer: Viewer;
  readonly resource: Resource;
  readonly hasLimitedToken: boolean;
  /** The hash of the journal's last row when the token was checked. */
  readonly head: string | undefined;
}

export interface Answer {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string | null;
}

export const territoryParameter: Filter<string> = {
  shape: z.string().max(200),
  said: {
    fr: 'Identifiant du territoire ; par défaut, celui du titulaire du jeton s’il n’en a qu’un, sinon le territoire principal',
    en: 'The territory’s slug. Defaults to the token owner’s territory if they have only one, otherwise to the main territory',
  },
};

/** The query's values. Throws a 400 that names every faulty parameter. */
export function parametersOf(
  { url, lang }: Call,
  declared: Readonly<Record<string, Filter>>,
): Record<string, unknown> {
  const { values, faults } = readParameters(declared, url.searchParams, lang);
  if (faults.length > 0) throw new Problem('BAD_PARAMETERS', { errors: faults });
  return values;
}

/** The territory that the request names, or else the default one. Null on an instance that has none. */
export async function territoryOf({ parts, viewer, url, lang }: Call): Promise<Scope | null> {
  const asked = url.searchParams.get('territory');
  const own = viewer.mandates.filter((one) => scopeKindOfMandate(one) === 'territory');
  const [only = null, ...others] = new Set(own.map((one) => one.organisationSlug));
  if (asked === null) return parts.findScope('territory', others.length === 0 ? only : null);
  const scope = asked === '' ? null : await parts.findScope('territory', asked);
  if (scope) return scope;
  throw new Problem('BAD_PARAMETERS', { errors: [apiFault('territory', 'UNKNOWN_TERRITORY', lang)] });
}

export function addressOf({ parts, resource }: Call, record: ApiRecord): string {
  return `${parts.publicUrl}${apiRoot}/${resource.name}/${(resource.hasSlugAddress && record.slug) || record.id}`;
}

/** A strong validator: the hash of the very bytes that are sent. */
export function entityTag(body: string): string {
  return `"${sha256(body).slice(0, 32)}"`;
}
