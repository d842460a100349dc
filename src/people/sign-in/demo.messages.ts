import type { Said } from '#kit/base/i18n.ts';
import type { Role } from '#kit/context/viewer.ts';

export const demoWords = {
  toTry: { fr: 'À essayer dans ce rôle', en: 'Try this in your role' },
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
    fr: 'Commencez ici : cochez un rappel du jour, acceptez une réponse à l’enquête, puis écrivez aux adhérents qui n’ont pas payé.',
    en: 'Start here: tick off one of today’s follow-ups, accept a survey answer, then write to the members who have not paid.',
  },
  territory_editor: {
    fr: 'Modifiez une cellule du tableau des organisations, ou importez votre propre liste.',
    en: 'Edit a cell in the table of organisations, or import a list of your own.',
  },
  company_manager: {
    fr: 'Répondez à une demande de mise en relation, remplissez l’enquête et dites ce que cherche votre entreprise.',
    en: 'Answer a request for an introduction, fill in the survey and say what your company is looking for.',
  },
  company_member: {
    fr: 'Consultez la page de votre entreprise, son historique et les appels ouverts.',
    en: 'Look at your company’s page, its history and the open calls.',
  },
  council_secretariat: {
    fr: 'Préparez une séance de répétition, puis notez les présences et les pouvoirs.',
    en: 'Prepare a rehearsal meeting, then record attendance and proxies.',
  },
  council_president: {
    fr: 'Ouvrez la séance préparée par le secrétariat, et mettez un point aux voix.',
    en: 'Open the meeting that the clerk prepared, and put an item to the vote.',
  },
  council_member: {
    fr: 'Pendant une séance, demandez la parole et votez depuis une autre fenêtre.',
    en: 'During a meeting, ask to speak and vote from another window.',
  },
  programme_office: {
    fr: 'Répétez la vague de candidatures de 2014, puis comparez les territoires du réseau.',
    en: 'Rehearse the 2014 round of applications, then compare the network’s territories.',
  },
  expert: {
    fr: 'Déclarez vos intérêts, puis notez un dossier que la mission vous a confié.',
    en: 'Declare your interests, then score an application that the office assigned to you.',
  },
  deciding_authority: {
    fr: 'Une fois l’avis du comité rendu, signez la décision qui accorde ou refuse le label.',
    en: 'Once the committee has given its opinion, sign the decision that awards or refuses the label.',
  },
  beneficiary: {
    fr: 'Suivez votre demande de financement, sa convention et ses versements.',
    en: 'Follow your application for funding, its agreement and its payments.',
  },
  fund_manager: {
    fr: 'Instruisez une demande de financement, ou préparez un paiement.',
    en: 'Review an application for funding, or prepare a payment.',
  },
  operator: {
    fr: 'Approuvez le paiement préparé par le gestionnaire, et voyez ce qui reste dans l’enveloppe.',
    en: 'Approve the payment that the manager prepared, and see what is left in the budget.',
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
