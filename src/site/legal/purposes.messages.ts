import type { Said } from '#kit/base/i18n.ts';
import type { Purpose } from '#kit/context/purposes.ts';

interface PurposeWords {
  readonly title: Said;
  readonly aim: Said;
  readonly people: Said;
  readonly data: Said;
  readonly recipients: Said;
  /** What no retention period covers. */
  readonly kept?: Said;
}

export const purposeWords: Readonly<Record<Purpose, PurposeWords>> = {
  accounts: {
    title: { fr: 'Comptes et accès', en: 'Accounts and access' },
    aim: {
      fr: 'Identifier les utilisateurs et leur donner les droits de leur rôle.',
      en: 'Identify users and give them the rights of their role.',
    },
    people: { fr: 'Toute personne qui a un compte.', en: 'Anybody who has an account.' },
    data: {
      fr: 'Nom, courriel, langue, rôles, moyens de connexion, nom du navigateur. Fournis par la personne, par qui l’invite ou par son fournisseur d’identité.',
      en: 'Name, email, language, roles, means of signing in, browser name. From the person, whoever invites them or their identity provider.',
    },
    recipients: {
      fr: 'Les personnes qui gèrent les rôles et celles qui travaillent avec le titulaire du compte.',
      en: 'Those who manage roles and those who work with the account’s holder.',
    },
    kept: {
      fr: 'Le compte reste jusqu’à son effacement par un administrateur. Les rôles passés restent comme preuve.',
      en: 'The account stays until an administrator erases it. Past roles are kept as proof.',
    },
  },
  mail: {
    title: { fr: 'Envoi de courriels', en: 'Sending email' },
    aim: {
      fr: 'Envoyer les notifications et les messages des équipes, et respecter les désabonnements.',
      en: 'Send notifications and teams’ messages, and honour requests to unsubscribe.',
    },
    people: { fr: 'Destinataires et auteurs des messages.', en: 'Recipients and authors of messages.' },
    data: {
      fr: 'Adresse, objet, texte, état de l’envoi, refus. Issus des autres traitements.',
      en: 'Address, subject, text, delivery status, refusals. From the other processing.',
    },
    recipients: {
      fr: 'L’équipe qui écrit et le service de messagerie.',
      en: 'The team that writes, and the mail provider.',
    },
    kept: {
      fr: 'L’historique d’une équipe garde une copie de ses messages aussi longtemps que la fiche ou le dossier concerné. L’empreinte d’une adresse désabonnée reste sans limite de durée.',
      en: 'A team’s history keeps a copy of its messages as long as the record that they are about. The hash of an unsubscribed address is kept indefinitely.',
    },
  },
  journal: {
    title: { fr: 'Traçabilité et sécurité', en: 'Audit trail and security' },
    aim: {
      fr: 'Prouver qui a fait chaque modification, limiter les abus et restaurer le site après une panne.',
      en: 'Prove who made each change, limit abuse and restore the site after a failure.',
    },
    people: { fr: 'Utilisateurs et visiteurs.', en: 'Users and visitors.' },
    data: {
      fr: 'Identifiant de l’auteur, rôle, date et action, relevés par le site. L’adresse IP sert à limiter le débit, et n’est écrite dans les traces techniques qu’en cas de dépassement.',
      en: 'The author’s ID, role, date and action, recorded by the site. The IP address is used for rate limits, and is written to the server’s log only when one is exceeded.',
    },
    recipients: {
      fr: 'Le public pour le journal, sans le nom des auteurs ; les utilisateurs habilités avec leur nom.',
      en: 'The public for the audit log, without authors’ names; authorised users with them.',
    },
    kept: {
      fr: 'Le journal reste sans limite de durée. Les sauvegardes automatiques couvrent cinq semaines.',
      en: 'The audit log is kept indefinitely. Automatic backups cover five weeks.',
    },
  },
  publishing: {
    title: { fr: 'Annuaire et publications', en: 'Directory and publications' },
    aim: {
      fr: 'Recenser les organisations, publier des informations et en garder les sources.',
      en: 'List organisations, publish information and keep its sources.',
    },
    people: {
      fr: 'Contributeurs, responsables cités, contacts presse, fondateurs qui ont accepté d’être cités.',
      en: 'Contributors, officials who are named, press contacts, founders who agreed to be named.',
    },
    data: {
      fr: 'Nom, fonction, coordonnées des contacts presse, photographies, contributions. Fournis par la personne ou par l’équipe, ou tirés de sources publiques.',
      en: 'Name, job title, press contacts’ details, photographs, contributions. From the person, the team or public sources.',
    },
    recipients: {
      fr: 'Le public pour ce qui est publié, y compris en données ouvertes ; l’équipe pour le reste.',
      en: 'The public for what is published, including as open data; the team for the rest.',
    },
    kept: {
      fr: 'Une information est publiée jusqu’à son retrait. Les contributions restent sans limite de durée.',
      en: 'Information is published until it is withdrawn. Contributions are kept indefinitely.',
    },
  },
  contacts: {
    title: { fr: 'Relations avec les organisations', en: 'Relations with organisations' },
    aim: {
      fr: 'Suivre et informer les organisations, et traiter leurs demandes d’ajout, de correction ou d’accès.',
      en: 'Follow and inform organisations, and handle their requests to be listed, corrected or given access.',
    },
    people: {
      fr: 'Dirigeants, salariés et interlocuteurs des organisations.',
      en: 'Organisations’ managers, staff and contacts.',
    },
    data: {
      fr: 'Nom, fonction, courriel, téléphone, notes et échanges. Fournis par la personne ou un collègue, ou saisis et importés par l’équipe.',
      en: 'Name, job title, email, phone, notes and messages. From the person or a colleague, or entered and imported by the team.',
    },
    recipients: {
      fr: 'L’équipe du territoire. Une entreprise voit ses propres contacts, sans les notes.',
      en: 'The territory’s team. A company sees its own contacts, without the notes.',
    },
  },
  introductions: {
    title: { fr: 'Mises en relation', en: 'Introductions' },
    aim: {
      fr: 'Transmettre une demande de contact à une entreprise.',
      en: 'Pass a contact request on to a company.',
    },
    people: { fr: 'Demandeurs et personnes qui leur répondent.', en: 'Those who ask and those who answer.' },
    data: {
      fr: 'Nom, courriel, organisation et message, fournis par la personne.',
      en: 'Name, email, organisation and message, from the person.',
    },
    recipients: {
      fr: 'L’équipe du territoire et l’entreprise sollicitée ; le demandeur, si elle accepte.',
      en: 'The territory’s team and the company; the person who asked, if it accepts.',
    },
  },
  alerts: {
    title: { fr: 'Alertes de recherche', en: 'Search alerts' },
    aim: {
      fr: 'Signaler par courriel les nouveaux résultats d’une recherche.',
      en: 'Email the new results of a search.',
    },
    people: { fr: 'Visiteurs abonnés.', en: 'Visitors who subscribe.' },
    data: {
      fr: 'Courriel, langue et recherche, fournis par la personne.',
      en: 'Email, language and search, from the person.',
    },
    recipients: { fr: 'Le service de messagerie.', en: 'The mail provider.' },
  },
  community: {
    title: { fr: 'Actualités de la communauté', en: 'Community news' },
    aim: {
      fr: 'Envoyer les actualités et les invitations aux personnes qui les ont demandées.',
      en: 'Send news and invitations to the people who asked for them.',
    },
    people: {
      fr: 'Abonnés et personnes ajoutées par l’équipe.',
      en: 'Subscribers and people added by the team.',
    },
    data: {
      fr: 'Courriel, nom, organisation, étiquettes, langue, date et texte de l’accord. Fournis par la personne, ou saisis et importés par l’équipe. Une demande non confirmée est effacée après 7 jours.',
      en: 'Email, name, organisation, tags, language, and the date and wording of the consent. From the person, or entered and imported by the team. An unconfirmed request is deleted after 7 days.',
    },
    recipients: {
      fr: 'L’équipe du territoire et le service de messagerie.',
      en: 'The territory’s team and the mail provider.',
    },
  },
  members: {
    title: { fr: 'Gestion des adhésions', en: 'Managing memberships' },
    aim: {
      fr: 'Tenir la liste des adhérents, appeler les cotisations et délivrer les reçus.',
      en: 'Keep the list of members, collect dues and issue receipts.',
    },
    people: { fr: 'Adhérents et leurs représentants.', en: 'Members and their representatives.' },
    data: {
      fr: 'Nom, courriel, cotisations et règlements. Fournis par l’adhérent, ou saisis et importés par l’équipe.',
      en: 'Name, email, dues and payments. From the member, or entered and imported by the team.',
    },
    recipients: {
      fr: 'L’équipe du territoire et l’organisation adhérente.',
      en: 'The territory’s team and the member organisation.',
    },
  },
  surveys: {
    title: { fr: 'Enquêtes auprès des entreprises', en: 'Company surveys' },
    aim: {
      fr: 'Recueillir les chiffres des entreprises et en tirer des statistiques.',
      en: 'Collect companies’ figures and produce statistics.',
    },
    people: { fr: 'Personnes invitées à répondre.', en: 'Those invited to answer.' },
    data: {
      fr: 'Nom et courriel, issus des contacts ; réponses de la personne.',
      en: 'Name and email, from the contacts; the person’s answers.',
    },
    recipients: { fr: 'L’équipe du territoire.', en: 'The territory’s team.' },
  },
  events: {
    title: { fr: 'Organisation d’événements', en: 'Running events' },
    aim: {
      fr: 'Inviter, inscrire et accueillir les participants.',
      en: 'Invite, register and check in attendees.',
    },
    people: { fr: 'Invités et participants.', en: 'Guests and attendees.' },
    data: {
      fr: 'Nom, courriel, organisation, réponses et présence. Fournis par la personne, ou saisis et importés par l’équipe.',
      en: 'Name, email, organisation, answers and attendance. From the person, or entered and imported by the team.',
    },
    recipients: { fr: 'L’équipe organisatrice.', en: 'The organising team.' },
  },
  calls: {
    title: { fr: 'Appels à candidatures et missions', en: 'Calls for applications and missions' },
    aim: {
      fr: 'Recevoir et instruire les candidatures, notifier les décisions et suivre les résultats.',
      en: 'Receive and review applications, notify decisions and follow results.',
    },
    people: {
      fr: 'Candidats, personnes citées dans leur dossier, instructeurs.',
      en: 'Applicants, people named in their application, case officers.',
    },
    data: {
      fr: 'Nom, courriel, réponses, pièces et échanges, fournis par le candidat ; notes d’instruction.',
      en: 'Name, email, answers, documents and messages, from the applicant; case notes.',
    },
    recipients: {
      fr: 'L’organisateur de l’appel et ses évaluateurs.',
      en: 'The call’s organiser and its reviewers.',
    },
  },
  jury: {
    title: { fr: 'Évaluation des candidatures', en: 'Reviewing applications' },
    aim: {
      fr: 'Faire évaluer les dossiers et prévenir les conflits d’intérêts.',
      en: 'Have applications reviewed, and prevent conflicts of interest.',
    },
    people: { fr: 'Jurés, experts et membres des comités.', en: 'Jurors, experts and committee members.' },
    data: {
      fr: 'Nom, courriel, employeur, intérêts déclarés, évaluations, présences et votes. Fournis par la personne ou par l’organisateur.',
      en: 'Name, email, employer, declared interests, reviews, attendance and votes. From the person or the organiser.',
    },
    recipients: {
      fr: 'L’organisateur de l’appel, le jury ou le comité, et l’autorité qui décide.',
      en: 'The call’s organiser, the jury or committee, and the deciding authority.',
    },
    kept: {
      fr: 'Les intérêts déclarés et les votes restent sans limite de durée.',
      en: 'Declared interests and votes are kept indefinitely.',
    },
  },
  labels: {
    title: { fr: 'Dossiers de labellisation', en: 'Label applications' },
    aim: {
      fr: 'Préparer ou instruire une candidature à un label, recueillir les soutiens et suivre la décision.',
      en: 'Prepare or review a label application, collect support and follow up the decision.',
    },
    people: {
      fr: 'Rédacteurs, relecteurs, signataires, personnes citées ou rencontrées, instructeurs.',
      en: 'Writers, readers, signatories, people named or met, case officers.',
    },
    data: {
      fr: 'Nom, fonction, courriel, lettres, commentaires et décisions. Fournis par la personne, l’équipe candidate ou les instructeurs.',
      en: 'Name, job title, email, letters, comments and decisions. From the person, the applying team or case officers.',
    },
    recipients: {
      fr: 'L’équipe candidate, ses relecteurs, l’organisme qui délivre le label et ses experts ; le public pour les décisions et les soutiens publiés.',
      en: 'The applying team, its readers, the body that grants the label and its experts; the public for published decisions and support.',
    },
    kept: {
      fr: 'Les dossiers et les décisions sont archivés, sans suppression automatique.',
      en: 'Applications and decisions are archived, and not deleted automatically.',
    },
  },
  funding: {
    title: { fr: 'Attribution et paiement des aides', en: 'Awarding and paying funding' },
    aim: { fr: 'Attribuer, verser et contrôler les aides.', en: 'Award, pay and check funding.' },
    people: {
      fr: 'Représentants des bénéficiaires, gestionnaires et signataires.',
      en: 'Recipients’ representatives, managers and signatories.',
    },
    data: {
      fr: 'Nom, qualité, coordonnées bancaires du bénéficiaire, conventions, approbations. Fournis par le bénéficiaire ou le gestionnaire.',
      en: 'Name, position, the recipient’s bank details, agreements, approvals. From the recipient or the fund manager.',
    },
    recipients: {
      fr: 'Les gestionnaires, le comité, les contrôleurs et la banque ; le public pour les aides attribuées.',
      en: 'Fund managers, the committee, auditors and the bank; the public for the awards made.',
    },
    kept: {
      fr: 'Dix ans au moins après l’exercice, sans suppression automatique.',
      en: 'At least ten years after the financial year, with no automatic deletion.',
    },
  },
  council: {
    title: { fr: 'Séances des assemblées', en: 'Council meetings' },
    aim: {
      fr: 'Convoquer les membres, tenir les votes et publier les délibérations.',
      en: 'Convene members, hold votes and publish resolutions.',
    },
    people: { fr: 'Élus, suppléants et secrétariat.', en: 'Councillors, substitutes and clerks.' },
    data: {
      fr: 'Nom, commune, groupe, date de naissance, présences, pouvoirs, déports, interventions et votes non secrets. Fournis par l’élu ou le secrétariat.',
      en: 'Name, municipality, group, date of birth, attendance, proxies, recusals, speeches and votes that are not secret. From the councillor or the clerk.',
    },
    recipients: {
      fr: 'Le secrétariat, les membres et la préfecture ; le public pour les séances publiques et leurs actes.',
      en: 'Clerks, members and the prefecture; the public for public meetings and their records.',
    },
    kept: {
      fr: 'Les procès-verbaux, les présences et les votes restent sans limite de durée.',
      en: 'Minutes, attendance and votes are kept indefinitely.',
    },
  },
};
