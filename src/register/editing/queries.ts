import { sql } from 'kysely';
import type { Said } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import { found } from '#kit/http/stop.ts';
import { shownFacts } from '../actors/edit-plan.rules.ts';
import { type ProfileNow, profilesNow } from '../actors/lookup.queries.ts';
import { standingValues } from '../actors/values.queries.ts';
import type { ShownFacts, Standing } from '../actors/values.rules.ts';
import type { ActorName } from '../core/actor.rules.ts';
import { owned, type Reader } from '../core/territory.queries.ts';
import { codesOf, domains } from '../core/vocabulary.rules.ts';
import type { Field, StoredActor } from '../fields/field.rules.ts';
import { fieldsAndSectors, storedActors } from '../fields/queries.ts';
import { domainBox } from './rules.ts';

export interface EditableActor {
  /** Null for an actor that is being added. */
  readonly profile: ProfileNow | null;
  readonly standing: Standing;
  readonly shown: ShownFacts;
  /** A hash of `shown`, to notice an edit made by somebody else since the form was opened. */
  readonly version: string;
  /** The domains and subdomains to offer, as values store them. */
  readonly domains: readonly string[];
  /** The current names of the territory's own among them. */
  readonly domainNames: ReadonlyMap<string, Said>;
  readonly fields: readonly Field[];
  readonly stored: Pick<StoredActor, 'values'>;
}

/** What the actor form starts from. Stops with NOT_FOUND unless the territory lists this actor. */
export async function editableActor(ctx: Reader, slug: string | null): Promise<EditableActor> {
  const profiles = await profilesNow(ctx, slug === null ? [] : [slug]);
  const profile = slug === null ? null : found([...profiles.values()].find((one) => one.state === 'listed'));
  const [stored = { values: {} }] = profile ? await storedActors(ctx, { ids: [profile.id] }) : [];
  const values = profile && (await standingValues(ctx.db, [profile.id])).get(profile.id);
  const standing = values ?? { values: [], choices: new Map() };
  const shown = shownFacts(standing);
  const { fields, sectors: own } = await fieldsAndSectors(ctx);
  const offered = [
    ...codesOf(domains),
    ...own.map((one) => one.content),
    ...(shown.get('domains') ?? []).map(String),
  ];
  const byBox = new Map(offered.map((one) => [domainBox(one), one]));
  return {
    profile,
    standing,
    shown,
    version: sha256(JSON.stringify([...shown, ...Object.entries(stored.values).sort()])),
    fields,
    stored,
    domainNames: new Map(
      own.map(({ content, domain, nameFr, nameEn }) => [
        content,
        { fr: `${domains[domain].fr}\u00a0: ${nameFr}`, en: `${domains[domain].en}: ${nameEn}` },
      ]),
    ),
    domains: [...byBox.values()],
  };
}

export interface ArchivedActor extends ActorName {
  readonly id: string;
  readonly at: Date;
  readonly reason: string;
}

/** The actors that the territory's team archived, latest first. */
export async function archivedActors(ctx: Reader): Promise<ArchivedActor[]> {
  const { rows } =
    await sql<ArchivedActor>`select id, slug, name, withdrawn_at as at, archive_reason as reason from register.actor
    where archive_reason is not null and ${owned(ctx)} order by withdrawn_at desc, slug`.execute(ctx.db);
  return rows;
}
