import type { Answer, Journey, User } from './user.ts';

// Valid check digits, and no real holder.
const funder = { SIRET: '00000010900017', IBAN: 'FR7600000000000000000001067' };
const applicant = { SIRET: '00000011700010', IBAN: 'FR7600000000000000000001164' };

async function fromWorkspace(user: User, ...links: (string | RegExp)[]): Promise<void> {
  await user.follow('Mon espace', ...links);
}

/** Opens a task of the workspace and sends the form of the same name. */
async function doTask(user: User, name: string, answers: Record<string, Answer> = {}): Promise<void> {
  await fromWorkspace(user, `${name} :`);
  await user.submit(name, answers);
}

/** From no envelope to a grant paid to Anna's territory. Bruno manages the fund and Chloé keeps the books. */
export async function payAward(journey: Journey): Promise<void> {
  const [anna, bruno, chloe] = [
    await journey.user('Anna'),
    await journey.user('Bruno'),
    await journey.user('Chloé'),
  ];
  await openCall(journey, chloe, bruno);
  await doTask(anna, 'Déposer une demande', {
    SIRET: applicant.SIRET,
    Territoire: 'Armor Numérique',
    Titre: 'Ateliers du littoral',
    Description: 'Dix ateliers pour les jeunes entreprises.',
    'Coût total': '30 000',
    'Montant demandé': '12 000',
    'Le territoire est labellisé': 'Par Cap Innovation.',
    'J’atteste': true,
  });
  anna.sees(/Conflit d’intérêts.*Armor Numérique/);
  await doTask(bruno, 'Proposer des conditions', {
    'Le territoire est labellisé': true,
    'Tranche 1 > Montant': '12 000',
    'Tranche 1 > Prévue le': journey.day(30),
    'Tranche 1 > Condition': 'Ateliers tenus',
    'Rapport final attendu le': journey.day(365),
  });
  await doTask(bruno, 'Attribuer', {
    'Référence de la décision': 'Décision n° 2',
    Motifs: 'Le projet répond à l’appel.',
  });
  await doTask(anna, 'Accepter l’attribution', { IBAN: applicant.IBAN, 'J’accepte': true });
  await doTask(anna, 'Remettre un rapport', {
    'Actions réalisées': 'Les dix ateliers ont eu lieu.',
    'Dépensé depuis le début': '30 000',
    Justificatifs: {
      name: 'depenses.csv',
      type: 'text/csv',
      bytes: Buffer.from('objet,euros\nAteliers,30000\n'),
    },
  });
  await fromWorkspace(bruno, 'Examiner le rapport :');
  await bruno.submit('Enregistrer la décision', {
    'Décision sur le rapport': /accepté/i,
    Motifs: 'Dépenses justifiées.',
  });
  await doTask(bruno, 'Préparer l’ordre');
  await doTask(chloe, 'Approuver l’ordre');
  await chloe.follow('Confirmer le paiement');
  await chloe.submit('Confirmer le paiement', { 'Référence bancaire': 'VIR-0001' });
  await fromWorkspace(
    anna,
    /^(Financements|Demandes de financement)/,
    'Demandes de financement',
    'Ateliers du littoral',
  );
  anna.sees(/Payé ?12 000 €/);
}

async function openCall(journey: Journey, operator: User, manager: User): Promise<void> {
  await fromWorkspace(operator, 'Créer un fonds');
  await operator.submit('Créer un fonds', {
    Nom: 'Fonds des territoires',
    Axe: 'Communautés',
    Montant: '100 000',
    'Acte ou motif': 'Décision n° 1',
    'Crédits de paiement': '50 000',
    Financeur: 'Cap Innovation',
    ...funder,
  });
  await doTask(manager, 'Publier un appel', {
    Titre: 'Projets des territoires',
    'Objet de l’appel': 'Projets des communautés',
    'Dernier jour': journey.day(60),
    Subvention: true,
    Énoncé: 'Le territoire est labellisé',
    'Nom du volet': 'Animation',
  });
}
