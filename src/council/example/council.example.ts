import { readFileSync } from 'node:fs';
import { type JournalEvent, record } from '#journal/record.ts';
import { exampleId } from '#kit/base/ids.ts';
import { assert, ok } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { setSlidesPublic, shareText, storeSlides } from '../agenda/papers.writes.ts';
import { storeAssembly } from '../assemblies/assembly.writes.ts';
import type { NewAssembly } from '../assemblies/new-assembly.rules.ts';
import type { DeliberationTables } from '../model/deliberation.tables.ts';
import type { CouncilTables } from '../model/sitting.tables.ts';
import type { ItemPapers } from '../papers/rules.ts';
import { storeGroupsDescription, storePastDeliberation } from '../past-votes/actions.ts';
import { type NewGroupsDescription, type PastDeliberation, seatsAddUp } from '../past-votes/rules.ts';
import { storeText } from '../publication/text.actions.ts';
import { storeRehearsalHall } from '../rehearsal/assembly.actions.ts';
import type { RehearsalPlan } from '../rehearsal/plan.rules.ts';

/** In the file, a subject or a described group is named by its example name instead of its id. */
export interface CouncilExample {
  readonly assembly: Pick<NewAssembly, 'name' | 'seats' | 'source'> & { readonly slug: string };
  readonly rehearsal: RehearsalPlan & { readonly startsOn: string };
  readonly descriptions: readonly NewGroupsDescription[];
  readonly deliberation: PastDeliberation & { readonly slug: string };
}

export function readCouncilExample(): CouncilExample {
  return JSON.parse(readFileSync(new URL('../../../example/council.json', import.meta.url), 'utf8'));
}

export function exampleSubject(name: string | null): string | null {
  return name && `label/candidature/${exampleId(name)}`;
}

/** The example's assembly with fictitious groups and seats, and one rehearsal. Answers the rows added, 0 when loaded before. */
export async function loadCouncilExample(ctx: Ctx): Promise<number> {
  const idFor = (name: string): string => exampleId(`council-${name}`);
  const before = await ctx.db
    .withTables<CouncilTables>()
    .selectFrom('council.seat')
    .select('id')
    .where('id', '=', idFor('seat/1'))
    .executeTakeFirst();
  if (before) return 0;
  const { assembly, rehearsal } = readCouncilExample();
  const { slug, seats } = assembly;
  const assemblyId = exampleId(`assembly/${slug}`);
  const done = await record<number, never>(
    ctx,
    { event: 'example.loaded', subject: 'council/example' },
    async (tx) => {
      const organisation = { id: exampleId(`organisation/${slug}`), slug };
      await storeAssembly(tx, {
        ...assembly,
        id: assemblyId,
        organisation,
        profile: 'common',
        statutes: null,
        openTo: 'everybody',
      });
      const items = rehearsal.items.map((item) => ({ ...item, subject: exampleSubject(item.subject) }));
      const personIds = Array.from({ length: seats }, (_, index) =>
        exampleId(`person/council-seat-${index + 1}`),
      );
      await storeRehearsalHall(tx, { ...rehearsal, assemblyId, items, personIds, idFor }, ctx.now());
      return ok(2 + rehearsal.groupSizes.length + seats);
    },
  );
  assert(done.ok, 'loading the council of the example cannot be refused');
  return done.value;
}

/** The example's descriptions of the groups and its past deliberation. Answers the rows added, 0 when they were there. */
export async function loadDeliberationExample(ctx: Ctx): Promise<number> {
  const before = await ctx.db
    .withTables<DeliberationTables>()
    .selectFrom('council.deliberation as past')
    .innerJoin('council.seat as seat', 'seat.assembly_id', 'past.assembly_id')
    .select('past.id')
    .where('seat.id', '=', exampleId('council-seat/1'))
    .where('past.standing', '=', 'historical')
    .executeTakeFirst();
  if (before) return 0;
  const { assembly, descriptions, deliberation } = readCouncilExample();
  const assemblyId = exampleId(`assembly/${assembly.slug}`);
  const groupId = (name: string | null): string | null => name && exampleId(`described-group/${name}`);
  const done = await record<JournalEvent[], never>(
    ctx,
    (events) => events,
    async (tx) => {
      for (const one of descriptions) {
        assert(
          seatsAddUp(one.groups, assembly.seats),
          `the seats of « ${one.key} » are not those of the assembly`,
        );
        const groups = one.groups.map((group) => ({ ...group, mappedTo: groupId(group.mappedTo) }));
        await storeGroupsDescription(tx, assemblyId, { ...one, groups }, exampleId);
      }
      const past = {
        ...deliberation,
        subject: exampleSubject(deliberation.subject),
        positions: deliberation.positions.map((one) => ({ ...one, described: groupId(one.described) })),
      };
      return ok([
        { event: 'assembly.described', subject: `council/assembly/${assemblyId}` },
        await storePastDeliberation(tx, assemblyId, past, exampleId, ctx.now()),
      ]);
    },
  );
  assert(done.ok, 'loading the deliberation of the example cannot be refused');
  return descriptions.reduce((rows, one) => rows + 1 + one.groups.length, 3 + deliberation.positions.length);
}

/** A rehearsal has no meeting notice, so the note is the report of the item about the example's candidature. */
export async function addRehearsalPapers(
  ctx: Ctx,
  { assemblyId, itemId }: { readonly assemblyId: string; readonly itemId: string },
  { note, text, deck, subject }: ItemPapers & { readonly subject: string },
): Promise<void> {
  await record(ctx, { event: 'item_text.saved', subject: `council/assembly/${assemblyId}` }, async (tx) => {
    await storeText(tx, itemId, { ...text, report: note }, ctx.now());
    await shareText(tx, itemId, 'with_notice', ctx.now());
    await storeSlides(tx, itemId, deck && { deck, subject, note, articles: text.articles });
    await setSlidesPublic(tx, itemId, true);
    return ok(null);
  });
}
