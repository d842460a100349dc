import { deskOf, fileOf } from './wave-office.ts';
import { chiefOf, type Look, type Stage } from './wave-stage.ts';

// The first half of the year of the office, in a window: what happens to Grenoble, and a file sent back to be completed.

/** Brest: the office says what is missing, the team writes it and files again. */
export async function teamCompletesItsFile({ street }: Stage, look: Look): Promise<void> {
  const office = await street.as('Chargé de mission 1 (fictif)');
  await office.opens(`${deskOf('brest')}/completude`);
  await office.writes('Autres éléments manquants', 'Un calendrier');
  await office.presses('Demander les éléments manquants');
  await office.reads('À compléter');
  const lead = await street.as(chiefOf('brest'));
  await lead.opens(`${fileOf('brest')}/dossier/echanges`);
  await lead.reads('L’équipe complète son dossier et le dépose à nouveau.', 'Un calendrier');
  await look(lead, 'a-completer');
  await lead.opens(`${fileOf('brest')}/dossier/questions/variete-densite`);
  await lead.writes('Votre réponse', 'Le calendrier : un lieu au printemps (répétition).');
  await lead.sends('Enregistrer');
  await lead.reads('Enregistré le');
  await lead.opens(`${fileOf('brest')}/depot`);
  await lead.ticks(/^J’atteste/);
  await lead.presses('Déposer');
  await lead.heading('Version 2 déposée');
}

/** Grenoble: complete with a contact, exempted from naming a director (F6.12). */
export async function grenobleIsFollowed({ street }: Stage): Promise<void> {
  const office = await street.as('Chargé de mission 1 (fictif)');
  await office.opens(`${deskOf('grenoble')}/completude`);
  await office.page.getByLabel('Interlocuteur').selectOption({ label: 'Chargé de mission 1 (fictif)' });
  await office.presses('Déclarer le dossier complet');
  await office.reads('Complète, en instruction');
}

export async function directorIsWaived({ street }: Stage): Promise<void> {
  const office = await street.as('Chargé de mission 1 (fictif)');
  await office.opens(`${deskOf('grenoble')}/dispenses`);
  await office.page.getByLabel('Point du dossier').selectOption('directeur');
  await office.writes(/^Motif\s*$/, 'Le directeur sera choisi avec les entrepreneurs (répétition).');
  await office.writes('Acte de référence', 'Courrier de la Mission du 10 juillet 2014 (répétition)');
  await office.presses('Ne pas exiger ce point');
  await office.reads('Le directeur sera choisi avec les entrepreneurs (répétition).');
}

/** The office asks when the totem opens; the team promises it for January 2015 in a new version, and answers. */
export async function totemIsAskedAbout({ street }: Stage): Promise<void> {
  const office = await street.as('Chargé de mission 1 (fictif)');
  await office.opens(`${deskOf('grenoble')}/demandes`);
  await office.writes('Message à l’équipe', 'Quand le totem ouvre-t-il ?');
  await office.presses('Envoyer la demande');
  await office.reads('En attente de l’équipe');
  const request = office.page.url();

  const lead = await street.as(chiefOf('grenoble'));
  await lead.opens(`${fileOf('grenoble')}/dossier/engagements`);
  await lead.writes('Texte de l’engagement', 'Mettre à disposition un totem');
  await lead.writes('Qui s’engage', 'Grenoble-Alpes Métropole');
  await lead.page.getByLabel('Nature').selectOption({ index: 2 });
  await lead.writes('Échéance', '01/2015');
  await lead.presses('Ajouter l’engagement');
  await lead.reads('Mettre à disposition un totem', 'janvier 2015');
  await lead.opens(`${fileOf('grenoble')}/depot`);
  await lead.ticks(/^J’atteste/);
  await lead.presses('Déposer');
  await lead.heading('Version 2 déposée');
  await lead.opens(`${fileOf('grenoble')}/dossier/echanges`);
  await lead.writes('Votre réponse', 'En janvier 2015 : c’est écrit dans la version 2.');
  await lead.presses(/^Répondre/);
  await lead.reads('En attente de la direction du programme');

  await office.opens(new URL(request).pathname);
  await office.reads('En janvier 2015 : c’est écrit dans la version 2.');
  await office.presses('Clore');
  await office.reads('Clôturée');
}

/** The Mission goes and sees on 23 September (G7), reports, hears the team, and makes its report final. */
export async function missionGoesThere({ world, street }: Stage, look: Look): Promise<void> {
  const planner = await street.as('Chargé de mission 1 (fictif)');
  await planner.opens(`${deskOf('grenoble')}/visites`);
  await planner.writes(/^Date\s*$/, '2014-09-23');
  await planner.writes('Heure', '09:30');
  await planner.writes('Lieux, dans l’ordre', 'Inovallée\nLe futur totem');
  await planner.ticks(/^C5\./);
  await planner.writes(
    'Pour la direction du programme',
    'le directeur de la Mission | the director of the Mission',
  );
  await planner.writes('Pour la candidature', 'le président du projet | the president of the project');
  await planner.presses('Planifier la visite');
  await planner.heading(/^Visite du 23 septembre 2014/);
  const visit = new URL(planner.page.url()).pathname;

  world.at('2014-09-23T15:00:00Z');
  const office = await street.as('Chargé de mission 1 (fictif)');
  await office.opens(visit);
  await office.writes(/^C5\./, 'Le bâtiment est choisi, les travaux ne commencent pas encore (répétition).');
  await office.presses('Enregistrer le compte rendu');
  await office.reads('Version 1 enregistrée');
  await office.presses('Envoyer à l’équipe');
  await office.reads('Compte rendu soumis à l’équipe');
  const lead = await street.as(chiefOf('grenoble'));
  await lead.opens(`${fileOf('grenoble')}/dossier/visites/${visit.split('/').at(-1)}`);
  await lead.writes('Réponse générale', 'Ils commencent en octobre (répétition).');
  await lead.presses('Envoyer la réponse');
  await lead.reads('Ils commencent en octobre (répétition).');
  await office.opens(visit);
  await office.writes(
    'Conclusion de la direction du programme',
    'La date de janvier sera suivie (répétition).',
  );
  await office.presses('Rendre le compte rendu définitif');
  await office.reads('Code de contrôle du compte rendu');
  await look(office, 'visite');
}
