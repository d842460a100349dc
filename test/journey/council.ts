import type { Journey, User } from './user.ts';

const presidentEmail = 'denez@armor.example';

/** From a council that has only its secretariat to an adopted deliberation. Anna is the clerk and Denez presides. Moves the clock seven days on. */
export async function councilVotes(
  journey: Journey,
  { email = 'anna@armor.example', dossier = 'Armor Numérique, territoire d’innovation' } = {},
): Promise<void> {
  const anna = await journey.user('Anna');
  await seatTheCouncil(anna, presidentEmail, journey.day());
  await anna.follow('Mon espace', 'Préparer une séance');
  await anna.submit('Créer le brouillon', {
    'Titre en français': 'Conseil communautaire',
    'Jour de la séance': journey.day(6),
    Heure: '18h30',
    Lieu: 'Salle du conseil',
  });
  await anna.follow('Ajouter un point');
  await anna.submit('Enregistrer le point', {
    'Titre en français': 'Soutien à la candidature',
    Objet: 'Le conseil soutient la candidature du territoire.',
    'Dossier concerné': dossier,
    'Note explicative': 'Le territoire demande le label.',
  });
  await anna.follow('Conseil communautaire', 'Vérifier et convoquer');
  await anna.submit('Convoquer le conseil');

  // Five clear days of notice; on the seventh day the convened time has passed, at whatever hour the test runs.
  await journey.waitDays(7);
  await anna.open(await journey.signInLink(email));
  await anna.submit('Me connecter');
  await anna.follow('Mon espace', 'Tenir la séance');
  await anna.submit('Noter l’arrivée de tous les membres');
  await anna.submit('Ouvrir la séance');
  await anna.submit('Enregistrer et proclamer');
  await anna.submit('Lever la séance');
  await anna.goTo('Délibérations');
  await anna.follow('Soutien à la candidature');
  anna.sees(/adopté à l.unanimité/i);
}

export async function seatTheCouncil(anna: User, president: string, today: string): Promise<void> {
  await anna.follow('Mon espace', 'Créer l’assemblée');
  await anna.submit('Créer', {
    'Nombre de sièges': '3',
    'Droit applicable': 'Métropole',
    'Acte qui fixe': 'Arrêté préfectoral de composition',
  });
  const rows = [
    'Numéro de siège;Nom;Groupe;Début;E-mail',
    `1;Maël;Littoral;${today};`,
    `2;Denez;Littoral;${today};${president}`,
    `3;Enora;Littoral;${today};`,
  ];
  await anna.follow('Importer une liste');
  await anna.submit('Continuer', {
    Fichier: {
      name: 'membres.csv',
      type: 'text/csv',
      bytes: new TextEncoder().encode(rows.join('\n')),
    },
  });
  await anna.submit('Installer ces 3 membres');
  await anna.follow('Mon espace', 'Désigner le président');
  await anna.submit('Désigner le président', { Membre: 'Denez' });
}
