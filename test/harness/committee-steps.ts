import assert from 'node:assert/strict';
import { sql } from 'kysely';
import { exampleId } from '#kit/base/ids.ts';
import { arrive } from './convocation-steps.ts';
import type { SeenPage, Visitor } from './visitor.ts';
import type { World } from './world.ts';

export const session = 'printemps-2027';
export const sittingPath = `/jury/${session}/seance`;
export const dossiers = ['angers', 'brest', 'caen', 'dijon', 'evry'] as const;
export type Dossier = (typeof dossiers)[number];
export const adviceOf = (dossier: Dossier) => `/jury/${session}/avis/${dossier}`;

/** Numbered experts who accepted; the first is the example's own. */
const experts = [1, 2, 3, 4, 5, 6, 7] as const;
const personKey = (expert: number) => (expert === 1 ? 'expert' : `expert-${expert}`);

/** A session of five dossiers that the Mission proposed, seven experts who accepted, and conflicts: expert → dossiers. */
export async function openSession(
  world: World,
  conflicts: Readonly<Record<number, readonly Dossier[]>> = { 2: ['angers', 'caen'], 3: ['caen'] },
): Promise<void> {
  const db = world.parts.database;
  const office = exampleId('person/programme-office');
  const mandate = exampleId('mandate/programme-office');
  const at = '2026-11-20T09:00:00Z';
  // The example has one expert more: the counts of these stories are those of seven.
  await sql`update people.mandate set ends_on = '2026-11-01' where id = ${exampleId('mandate/expert-8')}`.execute(
    db,
  );
  await sql`insert into label.session (id, slug, title_fr, title_en, edition_id, standing, at, person_id, mandate_id)
    select ${exampleId('session')}, ${session}, 'Session de printemps (répétition)', 'Spring session (rehearsal)', edition_id,
      'rehearsal', ${at}, ${office}, ${mandate}
    from label.candidature where slug = 'digital-grenoble-repetition'`.execute(db);
  for (const slug of dossiers) {
    const id = exampleId(`candidature/${slug}`);
    const title = `Candidature de ${slug.charAt(0).toUpperCase()}${slug.slice(1)} (fictive)`;
    await sql`insert into label.candidature (id, slug, edition_id, organisation_id, carrier, title_fr, title_en, about_fr,
        about_en, standing, state, version, added_at)
      select ${id}, ${slug}, edition_id, organisation_id, 'Métropole fictive', ${title}, ${title}, '', '', 'rehearsal',
        'proposed', 0, ${at} from label.candidature where slug = 'digital-grenoble-repetition'`.execute(db);
    await sql`insert into label.session_candidature (id, session_id, candidature_id, at, person_id, mandate_id)
      values (${exampleId(`place/${slug}`)}, ${exampleId('session')}, ${id}, ${at}, ${office}, ${mandate})`.execute(
      db,
    );
  }
  for (const [expert, kept] of Object.entries(conflicts))
    for (const slug of kept) await addConflict(world, Number(expert), slug);
}

export async function addConflict(world: World, expert: number, dossier: Dossier): Promise<void> {
  await sql`insert into label.conflict (id, expert_id, candidature_id, origin, ground, reason, at)
    values (gen_random_uuid(), ${exampleId(`person/${personKey(expert)}`)}, ${exampleId(`candidature/${dossier}`)},
      'computed', 'organisation', 'Même organisation.', '2026-11-20T09:00:00Z')`.execute(
    world.parts.database,
  );
}

/** The office constitutes the committee, chaired by this expert. */
export async function constitute(office: Visitor, president: number): Promise<SeenPage> {
  return office.submit(await office.get(sittingPath), 'Constituer le comité', {
    Présidence: exampleId(`person/${personKey(president)}`),
    'Règlement du comité': 'Règlement du comité d’experts (fictif)',
    'Lien vers ce règlement': 'https://exemple.invalid/reglement',
    'Articles du règlement': 'articles 4 et 6',
  });
}

export const plan = {
  'Jour de la séance': '2026-12-10',
  Heure: '14:30',
  'Lieu ou lien de connexion': 'Salle 1 (fictive)',
};

/** Somebody of the committee, acting under the role that its assembly gave them. */
export async function seated(
  world: World,
  mandate: string,
  role: 'council_secretariat' | 'council_president' | 'council_member',
): Promise<Visitor> {
  const visitor = await world.enter(mandate);
  const { rows } = await sql<{ id: string }>`
    select held.id from people.mandate as held join people.mandate as known on known.person_id = held.person_id
    where known.id = ${exampleId(mandate)} and held.role = ${role}
      and held.organisation_id = ${exampleId('organisation/comite-experts')}
    order by held.ends_on nulls first`.execute(world.parts.database);
  const [held] = rows;
  assert.ok(held, `${mandate} is no ${role} of the committee`);
  await visitor.post('/mandat', { mandate: held.id });
  return visitor;
}

/** The committee's sitting, convened by its secretariat and opened on its day with everybody there, save those away. */
export async function openCommittee(
  world: World,
  president: number,
  away: readonly number[] = [],
  opening = '2026-12-10T13:30:00Z',
) {
  const secretary = await seated(world, 'mandate/programme-office', 'council_secretariat');
  const base = '/conseil/seances/seance-1';
  const sent = await secretary.submit(await secretary.get(`${base}/convocation`), 'Convoquer le comité');
  assert.equal(sent.status, 200, sent.text.slice(0, 1500));
  world.at(opening);
  const clerk = await seated(world, 'mandate/programme-office', 'council_secretariat');
  await arrive(
    clerk,
    base,
    experts.filter((one) => !away.includes(one)),
  );
  const chair = await seated(world, `mandate/${personKey(president)}`, 'council_president');
  const press = async (button: string) => {
    const page = await chair.submit(await chair.get(`${base}/bureau`), button);
    assert.equal(page.status, 200, `« ${button} »: ${page.text.slice(0, 1500)}`);
    return page;
  };
  await press('Ouvrir la séance');
  const member = (expert: number) => seated(world, `mandate/${personKey(expert)}`, 'council_member');
  return { base, secretary: clerk, chair, press, member };
}
