// A team-only company that has everything a public one can have.
import assert from 'node:assert/strict';
import { saveForm } from './actor-steps.ts';
import { apiAs } from './api-client.ts';
import { importFacts } from './fact-steps.ts';
import { storedRow } from './stored.ts';
import type { Visitor } from './visitor.ts';
import type { World } from './world.ts';

/** Its name is one word that nothing else has, and is also its slug. */
export const prospect = { name: 'Zqprospect', slug: 'zqprospect', siren: '732829320' } as const;

const source = { title: 'Zqprospect, note', publisher: 'Équipe', url: '', readOn: '2026-11-23', mark: 'P' };

/** None is confidential. */
const facts = `Entreprise;Fait;Date;Valeur;Investisseurs
zqprospect;headcount;2025;7919;
zqprospect;headcount;2026;7919;
zqprospect;turnover;2025;7919 M€;
zqprospect;round;2026-05-05;7919 M€;fonds-tramontane-fictif
`;

async function addLink(lead: Visitor, from: string, type: string, to: string): Promise<void> {
  const { action, fields } = (await lead.get(`/acteurs/${from}/liens`)).form('Ajouter ce lien');
  const added = await lead.post(action, { ...fields, ...source, type, to, from: '2020', until: '' });
  assert.equal(added.status, 200, added.text);
}

/** Answers the image's address. */
async function addLogo(world: World, lead: Visitor, id: string, slug: string): Promise<string> {
  const svg =
    '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 9 9"><circle cx="4" cy="4" r="4" fill="#713"/></svg>';
  const body = new FormData();
  body.set('files', new File([svg], 'logo.svg'));
  assert.equal((await lead.raw(`/acteurs/${slug}/logo`, { method: 'POST', body })).status, 303);
  return `/logos/acteurs/${(await storedRow(world, 'register.logo', { actor_id: id })).sha256}`;
}

export interface AddedProspect {
  readonly id: string;
  readonly logo: string;
}

/** With figures, a logo, a position in a town where nobody else is, and links to and from public actors. */
export async function addProspect(world: World, lead: Visitor): Promise<AddedProspect> {
  const api = await apiAs(world, 'territory-lead');
  const { id } = await api.done('POST', '/actors', {
    name: prospect.name,
    kind: 'startup',
    visibility: 'team',
    siren: prospect.siren,
    communeCode: '38006',
    position: '45.3941, 6.0745',
    sectors: ['energy'],
    layer: 'hardware',
    activeFrom: '2026',
    inclusionReasons: ['member_of: Zqprospect Club'],
  });
  await importFacts(lead, facts, { confidential: '', title: source.title });
  await addLink(lead, prospect.slug, 'member_of', 'minalogic');
  await addLink(lead, 'kalray', 'member_of', prospect.slug);
  await saveForm(lead, `/acteurs/${prospect.slug}/contacts/nouveau`, { name: 'Ana Zqprospect' });
  return { id, logo: await addLogo(world, lead, id, prospect.slug) };
}
