import type { Said } from '#kit/base/i18n.ts';
import type { Role } from '#kit/context/viewer.ts';

export const demoWords = {
  toTry: { fr: 'À essayer dans ce rôle', en: 'Try this in your role' },
  startHere: { fr: 'Commencez ici', en: 'Start here' },
  story: {
    fr: 'Menez une candidature des champions au paiement : chaque étape vous donne le bon rôle. Vous pourrez ensuite essayer les rôles un par un.',
    en: 'Take one application from its champions to its payment: each step gives you the right role. You can then try the roles one by one.',
  },
  begin: { fr: 'Commencer', en: 'Start' },
  otherRole: { fr: 'Essayer un autre rôle', en: 'Try another role' },
  others: {
    fr: (count: number) => (count === 1 ? 'Une autre personne' : `${count} autres personnes`),
    en: (count: number) => (count === 1 ? 'One other person' : `${count} other people`),
  },
} as const;

/** What a visitor of the demo can try first in each role. */
export const suggestions: Readonly<Record<Role, Said>> = {
  territory_lead: {
    fr: 'Cochez un rappel du jour, puis acceptez une réponse à l’enquête.',
    en: 'Tick off one of today’s follow-ups, then accept a survey answer.',
  },
  territory_editor: {
    fr: 'Modifiez une cellule du tableau des organisations, ou importez votre propre liste.',
    en: 'Edit a cell in the table of organisations, or import a list of your own.',
  },
  territory_writer: {
    fr: 'Répondez à une question du dossier, puis laissez un commentaire.',
    en: 'Answer a question of the application, then leave a comment.',
  },
  company_manager: {
    fr: 'Répondez à une demande de mise en relation, puis dites ce que cherche votre entreprise.',
    en: 'Answer a request for an introduction, then say what your company is looking for.',
  },
  company_member: {
    fr: 'Consultez la page de votre entreprise, son historique et les appels ouverts.',
    en: 'Look at your company’s page, its history and the open calls.',
  },
  council_secretariat: {
    fr: 'À la première séance d’essai, les sièges 119 à 124 sont vides. Notez une arrivée, puis un pouvoir.',
    en: 'Seats 119 to 124 are empty at the first test meeting. Record an arrival, then a proxy.',
  },
  council_president: {
    fr: 'Le quorum est atteint : ouvrez la première séance d’essai, et mettez un point aux voix.',
    en: 'There is a quorum: open the first test meeting, and put an item to the vote.',
  },
  council_member: {
    fr: 'Un scrutin est ouvert à la séance d’essai n° 2 : votez.',
    en: 'A vote is open at test meeting no. 2: cast yours.',
  },
  programme_office: {
    fr: 'Déclarez complet le dossier qui vient d’arriver, puis comparez les territoires du réseau.',
    en: 'Confirm that the new application is complete, then compare the network’s territories.',
  },
  expert: {
    fr: 'Notez le dossier que la direction du programme vous a confié.',
    en: 'Score the application that the office assigned to you.',
  },
  deciding_authority: {
    fr: 'Le comité a rendu son avis : signez la décision qui accorde le label.',
    en: 'The committee has given its opinion: sign the decision that awards the label.',
  },
  beneficiary: {
    fr: 'Remettez le rapport dont dépend votre prochain versement.',
    en: 'Submit the report on which your next payment depends.',
  },
  fund_manager: {
    fr: 'Une demande de financement vient d’arriver : proposez ses conditions.',
    en: 'An application for funding has just arrived: propose its terms.',
  },
  operator: {
    fr: 'Approuvez le paiement préparé par le gestionnaire, et voyez ce qui reste dans le fonds.',
    en: 'Approve the payment that the manager prepared, and see what is left in the fund.',
  },
  auditor: {
    fr: 'Remontez d’un paiement à sa décision et à ses justificatifs.',
    en: 'Trace a payment back to its decision and its supporting documents.',
  },
  administrator: {
    fr: 'Invitez un utilisateur, puis lisez son courriel dans la boîte locale.',
    en: 'Invite a user, then read their e-mail in the local outbox.',
  },
};
