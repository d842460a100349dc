import assert from 'node:assert/strict';
import { exampleId } from '#kit/base/ids.ts';
import { waveFiles, waveSlug } from '#label/rehearsal/rules.ts';
import { openCommittee } from '../harness/committee-steps.ts';
import type { SeenPage, Visitor } from '../harness/visitor.ts';
import type { World } from '../harness/world.ts';

// The clicks that repeat from one file of the wave to the next, through the same forms without a browser.

export const session = '/jury/repetition';
export const deskOf = (key: string) => `/instruction/${waveSlug(key)}`;
export const fileOf = (key: string) => `/candidatures/${waveSlug(key)}`;
export const keysBut = (...kept: readonly string[]) =>
  waveFiles.map((one) => one.key).filter((key) => !kept.includes(key));
const titles = new Map(waveFiles.map((one) => [one.key, one.name]));

/** The page must say yes. */
function done(page: SeenPage): SeenPage {
  assert.equal(page.status, 200, `${page.path}: ${page.text.slice(0, 1500)}`);
  return page;
}

const office = (world: World) => world.enter('mandate/programme-office');
const authority = (world: World) => world.enter('mandate/deciding-authority');

/** The lead of that team, by the card that the demonstration shows. */
export async function leadOf(world: World, key: string): Promise<Visitor> {
  const visitor = world.visitor();
  const number = waveFiles.findIndex((one) => one.key === key) + 1;
  done(await visitor.submit(await visitor.get('/entrer-comme'), `Entrer comme Porteur ${number} (fictif)`));
  return visitor;
}

/** The office finds these files complete and follows them itself. */
export async function acceptFiles(world: World, keys: readonly string[]): Promise<void> {
  const clerk = await office(world);
  for (const key of keys) {
    const page = await clerk.get(`${deskOf(key)}/completude`);
    const accepted = { Interlocuteur: exampleId('person/programme-office') };
    done(await clerk.submit(page, 'Déclarer le dossier complet', accepted));
  }
}

/** The office puts these files before the jury, then on its session. */
export async function proposeFiles(world: World, keys: readonly string[]): Promise<void> {
  const clerk = await office(world);
  for (const key of keys)
    done(
      await clerk.submit(await clerk.get(`${deskOf(key)}/presentation`), 'Présenter ce dossier au comité'),
    );
}

export async function placeFiles(world: World, keys: readonly string[]): Promise<void> {
  const clerk = await office(world);
  for (const key of keys)
    done(await clerk.submit(await clerk.get(`${session}/dossiers/${waveSlug(key)}`), 'Enregistrer'));
}

const reasons = ['C1', 'C2', 'C3', 'C4', 'C5'];

/** The office constitutes its committee and puts every file on one sitting, on 30 October 2014. */
export async function callCommittee(world: World): Promise<void> {
  const clerk = await office(world);
  const page = `${session}/seance`;
  done(
    await clerk.submit(await clerk.get(page), 'Constituer le comité', {
      Présidence: exampleId('person/expert-4'),
      'Règlement du comité': 'Règlement du comité d’experts (fictif)',
      'Lien vers ce règlement': 'https://exemple.invalid/reglement',
      'Articles du règlement': 'articles 4 et 6',
    }),
  );
  done(
    await clerk.submit(await clerk.get(page), 'Inscrire à la séance', {
      'Jour de la séance': '2014-10-30',
      Heure: '09:30',
      'Lieu ou lien de connexion': 'Salle 1 (fictive)',
    }),
  );
}

/** The committee hears every file in that sitting and takes note: nobody asks for a vote. */
export async function hearFiles(world: World): Promise<void> {
  const hall = await openCommittee(world, 4, [], '2014-10-30T08:30:00Z');
  for (let rank = 1; rank <= waveFiles.length; rank += 1) {
    await hall.press(`Ouvrir le point ${rank}`);
    await hall.press(`Prendre acte du point ${rank}`);
  }
  await hall.press('Lever la séance');
}

export async function adviseFiles(
  world: World,
  keys: readonly string[],
  outcome: 'favourable' | 'back_to_co_construction' | 'unfavourable',
): Promise<void> {
  const clerk = await office(world);
  for (const key of keys) {
    const page = await clerk.get(`${session}/avis/${waveSlug(key)}`);
    const given = await clerk.submit(page, 'Rendre l’avis définitif', {
      Avis: outcome,
      'Synthèse des débats': `Le comité a entendu ${titles.get(key)} (répétition).`,
      ...Object.fromEntries(reasons.map((one) => [`Motifs, ${one}`, 'Motif de répétition.'])),
    });
    assert.match(done(given).text, /Définitif/);
  }
}

/** The office writes a draft decision towards this outcome and hands it on to the authority. */
export async function draftDecisions(
  world: World,
  keys: readonly string[],
  outcome: 'labelled' | 'refused' | 'sent_back' | 'confirmed',
): Promise<void> {
  const clerk = await office(world);
  for (const key of keys) {
    const form = (await clerk.get(`/decisions/${waveSlug(key)}/projet`)).form('Enregistrer et transmettre');
    const side = outcome === 'refused' ? 'against' : 'for';
    done(
      await clerk.post(form.action, {
        ...{ ...form.fields, outcome },
        ...Object.fromEntries(
          reasons.flatMap((one) => [
            [`side-${one}`, side],
            [`reason-${one}`, 'Motif de répétition.'],
          ]),
        ),
        ...(outcome === 'sent_back' && { recommendations: 'Réunir davantage d’entrepreneurs' }),
      }),
    );
  }
}

/** The authority signs what is ready. */
export async function signDecisions(world: World, keys: readonly string[]): Promise<void> {
  const state = await authority(world);
  for (const key of keys)
    done(await state.submit(await state.get(`/decisions/${waveSlug(key)}`), 'Signer la décision'));
}

/** The authority tells these candidates that a refusal is thought of, and each answers. */
export async function hearRefused(world: World, keys: readonly string[]): Promise<void> {
  const state = await authority(world);
  for (const key of keys) {
    done(await state.submit(await state.get(`/decisions/${waveSlug(key)}`), 'Prévenir le candidat'));
    const lead = await leadOf(world, key);
    const answer = { 'Votre réponse': 'Notre dossier sera plus solide en 2015.' };
    done(await lead.submit(await lead.get(`${fileOf(key)}/decision`), 'Envoyer la réponse', answer));
  }
}
