// Attributions are made from public data alone: awards, labels, Sirene and the directories that the territories publish.
import { sql } from 'kysely';
import { commitmentOnlyEvents } from '#evidence/public.ts';
import { type Award, awardAsOf, legalUnitOf, readAwards, type Standing, sirenOf } from '#funding/public.ts';
import { cached } from '#journal/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { lastDay } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { labelPlaces, matchesOf, readTerritories } from '#label/public.ts';
import { findTerritory } from '#register/public.ts';
import { findUnits, foldDistrict } from '#sirene/public.ts';
import { cachedMembers, givenLabels } from '../members/queries.ts';
import {
  type Attribution,
  attribute,
  type LabelledTerritory,
  type StoredAttribution,
} from './attribution.rules.ts';
import { communesMeant } from './place.rules.ts';

type Reader = Pick<Ctx, 'db' | 'now'>;

export interface AwardTerritory extends Attribution {
  readonly labelTitle: Said | null;
  /** As `network.award_territory` stores it. */
  readonly holder: string;
  readonly isToStore: boolean;
}

export interface AttributedAward extends AwardTerritory {
  readonly award: Award;
  readonly siren: string | null;
}

const today = (ctx: Reader): string => civilDay(ctx.now());

const labelledTerritories = cached({
  dependsOn: ['label', 'evidence'],
  ignoredEvents: commitmentOnlyEvents,
  key: today,
  limit: 1,
  load: async (ctx: Reader): Promise<LabelledTerritory[]> => {
    const labels = await givenLabels(ctx);
    const places = await labelPlaces(
      ctx,
      labels.map((one) => one.slug),
    );
    const { byLabel } = await readTerritories(ctx);
    return labels.map(({ slug, title, standing, ended, thematic, isFictitious = false }) => {
      const { organisationId, codes = [], departments = [] } = places.get(slug) ?? {};
      const until = standing.kind === 'past_term' ? standing.until : ended?.until;
      return {
        slug,
        title,
        teamId: byLabel.get(slug)?.id ?? organisationId ?? slug,
        lacksTerritory: !organisationId,
        lastDay: until ? lastDay(until) : null,
        isFictitious,
        isThematic: thematic,
        departments: codes.length === 0 ? departments : [],
        communes: new Set(codes.flatMap((code) => findTerritory(code)?.communes ?? [])),
      };
    });
  },
});

/**
 * A label that names no place takes the departments of its territory's spreadsheet or site.
 * A fictitious one takes none, so that it is proposed for no real award, and it leaves with its territory.
 */
export async function placedTerritories(ctx: Reader): Promise<LabelledTerritory[]> {
  const labels = await labelledTerritories(ctx);
  const teams = new Map(labels.map((one) => [one.slug, one.teamId]));
  const departments = new Map(
    (await cachedMembers(ctx)).map((one) => [teams.get(one.labelSlug ?? ''), one.content?.departments]),
  );
  return labels
    .filter((one) => !one.isFictitious || departments.has(one.teamId))
    .map((one) =>
      one.isFictitious || one.communes.size > 0 || one.departments?.length
        ? one
        : { ...one, departments: departments.get(one.teamId) },
    );
}

/** By SIREN, the teams that list it. */
async function listingTeams(
  ctx: Reader,
  sirens: readonly string[],
  labels: readonly LabelledTerritory[],
): Promise<Map<string, Set<string>>> {
  const byLabel = new Map(labels.map((one) => [one.slug, one.teamId]));
  const teams = new Map((await cachedMembers(ctx)).map((one) => [one.id, byLabel.get(one.labelSlug ?? '')]));
  const isAsked = sql`siren is not null and siren collate "C" = any(${sirens}::text[])`;
  const { rows } = await sql<{ siren: string; member_id: string }>`
    select siren, member_id from network.company where is_company and ${isAsked}
    union all select siren, member_id from network.company where not is_company and ${isAsked}`.execute(
    ctx.db,
  );
  return new Map(
    [...Map.groupBy(rows, (row) => row.siren)].map(([siren, own]) => [
      siren,
      new Set(own.flatMap((row) => teams.get(row.member_id) ?? [])),
    ]),
  );
}

/** The commune of each establishment by its SIRET, and of each head office by its SIREN. */
async function registeredCommunes(ctx: Reader, sirens: readonly string[]): Promise<Map<string, string>> {
  const communes = new Map<string, string>();
  for (const { siren, establishments } of await findUnits(ctx, sirens))
    for (const { siret, role, communeCode } of establishments) {
      if (communeCode === null) continue;
      communes.set(siret, foldDistrict(communeCode));
      if (role === 'head') communes.set(siren, foldDistrict(communeCode));
    }
  return communes;
}

async function loadTerritories(ctx: Reader): Promise<Map<string, AwardTerritory>> {
  const awards = await readAwards(ctx);
  if (awards.length === 0) return new Map();
  const labels = await placedTerritories(ctx);
  const titles = new Map(labels.map((one) => [one.slug, one.title]));
  const sirens = labels.length > 0 ? [...new Set(awards.flatMap((one) => sirenOf(one) ?? []))] : [];
  const listings = await listingTeams(ctx, sirens, labels);
  const registered = await registeredCommunes(ctx, sirens);
  const texts = new Set(labels.length > 0 ? awards.map((one) => one.territory) : []);
  const typed = new Map([...texts].map((text) => [text, communesMeant(text, labels)]));
  const { rows } = await sql<StoredAttribution & { id: string; holder: string }>`
    select award_id as id, label_slug as "labelSlug", basis, holder from network.award_territory`.execute(
    ctx.db,
  );
  const { all, byId } = await readTerritories(ctx);
  const named = new Map([...texts].map((text) => [text, matchesOf(all, text).same.map((one) => one.id)]));
  const storedRows = new Map(rows.map((row) => [`${row.id} ${row.holder}`, row]));
  return new Map(
    awards.map((award) => {
      const [siren, holder] = [sirenOf(award) ?? '', sha256(legalUnitOf(award)).slice(0, 16)];
      const stored = storedRows.get(`${award.id} ${holder}`) ?? null;
      const commune = registered.get(award.siret ?? siren);
      const facts = {
        day: award.decision.day,
        applicantId: byId.get(award.organisationId)?.id ?? award.organisationId,
        listedBy: listings.get(siren) ?? new Set<string>(),
        namedTeams: named.get(award.territory),
        communes: commune ? [commune] : (typed.get(award.territory) ?? []),
      };
      const found = attribute(facts, labels, stored);
      const isStored = stored?.labelSlug === found.labelSlug && stored.basis === found.basis;
      const isToStore = found.labelSlug !== null && !isStored && stored?.basis !== 'office';
      return [
        award.id,
        { ...found, labelTitle: titles.get(found.labelSlug ?? '') ?? null, holder, isToStore },
      ];
    }),
  );
}

/** By award's id. What is not stored yet is worked out here, so a page never waits for the task that stores it. */
export const awardTerritories: (ctx: Reader) => Promise<ReadonlyMap<string, AwardTerritory>> = cached({
  dependsOn: ['network', 'funding', 'label', 'evidence', 'sirene'],
  ignoredEvents: commitmentOnlyEvents,
  key: today,
  limit: 1,
  load: loadTerritories,
});

/** The awards of the ledger at the end of a day, each under one territory or none. Without `standing`, those of both sets of books. */
export async function readAttributedAwards(
  ctx: Reader,
  { standing, day = today(ctx) }: { readonly standing?: Standing; readonly day?: string } = {},
): Promise<AttributedAward[]> {
  const awards = await readAwards(ctx, (call) => !standing || call.envelope.standing === standing);
  const territories = await awardTerritories(ctx);
  return awards.flatMap((whole) => {
    const [award, territory] = [awardAsOf(whole, day), territories.get(whole.id)];
    return territory && award.entries.length > 0 ? { ...territory, award, siren: sirenOf(award) } : [];
  });
}

export const findLabelAwards: NonNullable<DataDeclaration['findLabelAwards']> = async (ctx, label) =>
  (await readAttributedAwards(ctx, { standing: label.standing === 'rehearsal' ? 'rehearsal' : 'real' }))
    .filter(
      ({ award, labelSlug }) => labelSlug === label.slug || award.organisationId === label.organisationId,
    )
    .map(({ award }) => ({ id: award.id, name: `${award.beneficiary}, ${award.title}` }));
