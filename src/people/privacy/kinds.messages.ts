import type { Said } from '#kit/base/i18n.ts';
import type { ErasedKind, KeptKind, NameGround } from '#kit/context/declaration-shape.ts';

export const kindNames: Readonly<Record<ErasedKind | KeptKind, Said>> = {
  account: {
    fr: 'Le nom et l’adresse électronique du compte, la date de naissance et le rang d’un élu',
    en: 'The account’s name and e-mail address and, for councillors, their date of birth and rank',
  },
  sign_in: {
    fr: 'Les sessions, les moyens de connexion et les jetons d’API',
    en: 'Sessions, sign-in methods and API tokens',
  },
  mail: {
    fr: 'L’adresse, l’objet et le texte des courriels',
    en: 'The address, subject and text of e-mails',
  },
  public_role: { fr: 'Les rôles publics cités sur le site', en: 'Public roles listed on the site' },
  outside: {
    fr: 'Le nom et l’adresse fournis pour siéger dans un jury, signer une lettre de soutien, relire un dossier ou corriger la page d’une organisation, ainsi que les liens personnels reçus',
    en: 'The name and address provided to sit on a jury, sign a letter of support, read a draft application or correct an organisation’s page, and the personal links received',
  },
  contact: {
    fr: 'Les coordonnées enregistrées par l’équipe d’un territoire et les notes liées à ce contact ; les contacts presse ; les demandes d’ajout à l’annuaire ou de mise en relation ; le nom sur les réponses aux enquêtes ; le nom et l’adresse sur les adhésions et les inscriptions aux événements (la place reste réservée)',
    en: 'Contact details kept by a territory’s team, and the notes linked to that contact; press contact details; requests to join the directory; introduction requests; names on survey answers; names and addresses on memberships and event registrations (the seat stays booked)',
  },
  mandates: { fr: 'Rôles', en: 'Roles' },
  council: {
    fr: 'Convocations, présences, pouvoirs et votes',
    en: 'Meeting notices, attendance, proxies and votes',
  },
  jury: { fr: 'Intérêts déclarés et évaluations du jury', en: 'Declared interests and jury reviews' },
  label: { fr: 'Candidatures, pièces et décisions', en: 'Applications, documents and decisions' },
  funding: { fr: 'Écritures comptables et paiements', en: 'Accounting entries and payments' },
  unsubscription: { fr: 'Désabonnement', en: 'Unsubscribe requests' },
  publishing: {
    fr: 'Contributions à l’annuaire et au site',
    en: 'Contributions to the directory and the site',
  },
  journal: { fr: 'Journal', en: 'Audit log' },
};

export const keptReasons: Readonly<Record<KeptKind, Said>> = {
  mandates: {
    fr: 'Ils prouvent que l’auteur d’un acte avait le droit de le faire (RGPD, art. 17.3.e).',
    en: 'They prove that the author of an action was entitled to take it (GDPR art. 17(3)(e)).',
  },
  council: {
    fr: 'Ils établissent la régularité des délibérations. Le procès-verbal nomme les présents et, au scrutin public, chaque votant et son vote (L2121-15 et L2121-21 CGCT ; RGPD, art. 17.3.b). Un bulletin secret n’est lié à personne.',
    en: 'They show that resolutions were lawful. The minutes name those present and, in a roll-call vote, each voter and their vote (L2121-15 and L2121-21 CGCT; GDPR art. 17(3)(b)). Secret ballots are not linked to anyone.',
  },
  jury: {
    fr: 'Ils prouvent l’impartialité de l’examen en cas de recours (L100-2 CRPA ; RGPD, art. 17.3.e).',
    en: 'They prove that the review was impartial in the event of an appeal (L100-2 CRPA; GDPR art. 17(3)(e)).',
  },
  label: {
    fr: 'Ce sont des archives publiques, y compris le texte des lettres de soutien (L211-4 et L212-3 du code du patrimoine ; RGPD, art. 17.3.d).',
    en: 'These are public records, including the text of letters of support (L211-4 and L212-3 code du patrimoine; GDPR art. 17(3)(d)).',
  },
  funding: {
    fr: 'Les documents comptables et leurs justificatifs sont conservés au moins dix ans (L123-22 du code de commerce ; RGPD, art. 17.3.b).',
    en: 'Accounting records and their supporting documents are kept for at least ten years (L123-22 code de commerce; GDPR art. 17(3)(b)).',
  },
  unsubscription: {
    fr: 'Une empreinte numérique de chaque adresse désabonnée est conservée, afin de ne plus envoyer de courriels groupés à cette adresse (RGPD, art. 21).',
    en: 'A hash of each unsubscribed address is kept so that no more mailings are sent to it (GDPR art. 21).',
  },
  publishing: {
    fr: 'Elles appartiennent à l’organisation qui les publie, dans sa mission d’intérêt public (RGPD, art. 17.3.b).',
    en: 'They belong to the organisation that publishes them as part of its public-interest task (GDPR art. 17(3)(b)).',
  },
  journal: {
    fr: 'Les entrées du journal ne sont pas modifiables. Elles conservent l’identifiant de l’auteur, son rôle, la date, l’action et ses détails, mais ni le nom ni l’adresse du compte (RGPD, art. 17.3.e).',
    en: 'Audit log entries cannot be changed. They keep the author’s ID, their role, the date, the action and its details, but not the account’s name or address (GDPR art. 17(3)(e)).',
  },
};

export const nameGroundWords: Readonly<Record<NameGround, Said>> = {
  minutes: {
    fr: 'Membre d’une assemblée publique : ses procès-verbaux et ses scrutins publics sont nominatifs, sans limite de durée (L2121-15 et L2121-21 CGCT).',
    en: 'Member of a council that meets in public: names are kept indefinitely in its minutes and roll-call votes (L2121-15 and L2121-21 CGCT).',
  },
  decision: {
    fr: 'Signataire d’une décision : la décision doit mentionner le nom et la qualité de son auteur (L212-1 CRPA).',
    en: 'Signatory of a decision: the decision must show its author’s name and position (L212-1 CRPA).',
  },
  accounts: {
    fr: 'Auteur d’une écriture comptable ou d’une approbation de paiement : le nom est conservé dix ans après la fin de l’exercice (L123-22 du code de commerce).',
    en: 'Author of an accounting entry or a payment approval: the name is kept for ten years from the end of the financial year (L123-22 code de commerce).',
  },
};

export const moduleNames: Readonly<Record<string, Said>> = {
  council: { fr: 'Assemblées', en: 'Councils' },
  label: { fr: 'Candidatures et label', en: 'Applications and label' },
  funding: { fr: 'Financements', en: 'Funding' },
  register: { fr: 'Annuaire et notes de l’équipe', en: 'Directory and the team’s notes' },
  evidence: { fr: 'Chiffres, engagements et pièces', en: 'Figures, commitments and documents' },
  champions: { fr: 'Sélection des champions', en: 'Champion selection' },
  events: { fr: 'Événements', en: 'Events' },
  reports: { fr: 'Rapports annuels', en: 'Annual reports' },
  intake: { fr: 'Notes et échanges sur les candidatures', en: 'Notes and messages on applications' },
  jury: { fr: 'Jurys', en: 'Juries' },
  people: {
    fr: 'Comptes, organisations et pièces jointes des courriels',
    en: 'Accounts, organisations and mail attachments',
  },
  proof: { fr: 'Attestations', en: 'Credentials' },
  network: { fr: 'Réseau', en: 'Network' },
  totem: { fr: 'Choix d’import', en: 'Import choices' },
  outreach: {
    fr: 'Appels aux entreprises et international',
    en: 'Calls for companies and international work',
  },
  site: { fr: 'Pages et actualités', en: 'Pages and news' },
  journal: { fr: 'Journal', en: 'Audit log' },
};
