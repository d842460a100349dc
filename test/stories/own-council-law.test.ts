import assert from 'node:assert/strict';
import { issueSetUpLink } from '#site/settings/set-up.actions.ts';
import { onEmpty } from '../harness/world.ts';
import { seatTheCouncil } from '../journey/council.ts';
import { journeyIn } from '../journey/in-process.ts';
import { setUpSite } from '../journey/site.ts';

onEmpty('a new council reaches the rules of 2025 and 2026 by links alone', async (world) => {
  const link = (await issueSetUpLink(world.ctx)) ?? '';
  const journey = journeyIn(world, {
    setupLink: async () => link,
    signInLink: () => assert.fail('nobody else signs in'),
  });
  await setUpSite(journey);
  const anna = await journey.user('Anna');
  await seatTheCouncil(anna, 'denez@armor.example', journey.day());
  await anna.follow('Mon espace', 'Préparer une séance');
  await anna.submit('Créer le brouillon', {
    'Titre en français': 'Conseil communautaire',
    'Jour de la séance': journey.day(7),
    Heure: '18h30',
    Lieu: 'Salle du conseil',
  });
  await anna.follow('Ajouter un point');
  await anna.submit('Enregistrer le point', {
    'Titre en français': 'Budget primitif',
    Objet: 'Le conseil adopte le budget.',
    'Note explicative': 'Le projet est joint.',
    'Délai particulier': /budget/i,
  });
  await anna.follow('Conseil communautaire', 'Vérifier et convoquer');
  anna.sees('L1612-26');
  await anna.submit('Convoquer le conseil');
  const convened = anna.path;
  await anna.follow(/copie/i);
  await anna.submit('Envoyer la copie ou enregistrer la date', { 'Ou date d’envoi': journey.day() });
  await anna.open(convened);
  await anna.follow('Conseil communautaire', 'Pouvoirs, intérêts et demandes');
  anna.sees('Représentant non rémunéré', 'Congé de maternité');
  await anna.submit('Enregistrer cette déclaration', { Membre: 'Denez', 'Représentant non rémunéré': true });
  anna.sees('Point 1, Denez : représentant non rémunéré');
});
