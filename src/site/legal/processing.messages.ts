import type { Said } from '#kit/base/i18n.ts';
import type { LegalBasis } from '../core/legal.rules.ts';

export const basisNames: Readonly<Record<LegalBasis, Said>> = {
  public_task: {
    fr: 'Mission d’intérêt public (RGPD, art. 6.1.e)',
    en: 'Task in the public interest (GDPR art. 6(1)(e))',
  },
  legitimate_interest: {
    fr: 'Intérêt légitime à poursuivre cette finalité (RGPD, art. 6.1.f)',
    en: 'Legitimate interest in this purpose (GDPR art. 6(1)(f))',
  },
  legal_obligation: {
    fr: 'Obligation légale (RGPD, art. 6.1.c)',
    en: 'Legal obligation (GDPR art. 6(1)(c))',
  },
  contract: {
    fr: 'Exécution d’un contrat (RGPD, art. 6.1.b)',
    en: 'Performance of a contract (GDPR art. 6(1)(b))',
  },
  consent: { fr: 'Consentement (RGPD, art. 6.1.a)', en: 'Consent (GDPR art. 6(1)(a))' },
};

export const processingWords = {
  title: { fr: 'Registre des traitements', en: 'Record of processing' },
  about: {
    fr: 'Les finalités et les bases légales, et le registre à remettre à votre DPO.',
    en: 'Purposes and legal bases, and the record to give your DPO.',
  },
  lead: {
    fr: 'Totem décrit les traitements des parties actives du site. Faites relire le registre à votre DPO, puis confirmez ou changez les bases légales.',
    en: 'Totem describes the processing in the parts of the site that are on. Have your DPO read the record, then confirm or change the legal bases.',
  },
  download: {
    fr: (format: string) => `Télécharger le registre (${format})`,
    en: (format: string) => `Download the record (${format})`,
  },
  editPeriods: { fr: 'Modifier les durées', en: 'Edit retention periods' },
  isPublished: {
    fr: 'Publier ces informations sur la page « Données personnelles »',
    en: 'Publish this information on the “Privacy” page',
  },
  isPublishedHint: { fr: 'Elles s’ajoutent à vos propres textes.', en: 'It is added to your own texts.' },
  acceptsProposed: {
    fr: 'Confirmer la base proposée partout où aucune n’est choisie',
    en: 'Confirm the proposed basis wherever none is chosen',
  },
  proposal: {
    fr: (basis: string) => `Proposition : ${basis}.`,
    en: (basis: string) => `Proposed: ${basis}.`,
  },
  otherRecipients: { fr: 'Autres destinataires', en: 'Other recipients' },
  ownPeriod: { fr: 'Durée fixée par votre organisme', en: 'Period set by your organisation' },
  ownPeriodHint: {
    fr: 'Pour ce que Totem ne supprime pas seul. Elle est publiée ; il vous revient de l’appliquer.',
    en: 'For what Totem does not delete by itself. It is published; applying it is up to you.',
  },
  chosenPeriod: {
    fr: (period: string) => `Durée fixée par le responsable du traitement : ${period}`,
    en: (period: string) => `Period set by the controller: ${period}`,
  },
  controller: { fr: 'Responsable du traitement', en: 'Controller' },
  rightsContact: { fr: 'Pour exercer vos droits :', en: 'To exercise your rights:' },
  purposes: { fr: 'Finalités des traitements', en: 'Purposes of processing' },
  purposesLead: {
    fr: 'Sans les réponses obligatoires d’un formulaire, la demande ne peut pas être traitée. Outre les destinataires indiqués, les administrateurs du site et les sous-traitants accèdent aux données pour leur mission. Un organisme public ne détruit ses documents qu’avec l’accord de l’administration des archives.',
    en: 'A request cannot be handled without its form’s required answers. Besides the recipients listed, the site’s administrators and the processors have access to the data for their work. A public body destroys its records only with the agreement of the public archives authority.',
  },
  aim: { fr: 'Finalité', en: 'Purpose' },
  basis: { fr: 'Base légale', en: 'Legal basis' },
  proposedBasis: { fr: 'Base légale proposée', en: 'Proposed legal basis' },
  eitherBasis: {
    fr: 'Mission d’intérêt public pour un organisme public, sinon intérêt légitime (RGPD, art. 6.1.e ou 6.1.f)',
    en: 'Task in the public interest for a public body, otherwise legitimate interest (GDPR art. 6(1)(e) or (f))',
  },
  people: { fr: 'Personnes concernées', en: 'People concerned' },
  data: { fr: 'Données et origine', en: 'Data and its source' },
  recipients: { fr: 'Destinataires', en: 'Recipients' },
  period: { fr: 'Durée de conservation', en: 'Retention period' },
  article: { fr: 'Article 30 du RGPD', en: 'GDPR article 30' },
  site: { fr: 'Site', en: 'Site' },
  date: { fr: 'Édité le', en: 'Generated on' },
  stopped: {
    fr: 'Traitements arrêtés dont des données restent conservées',
    en: 'Stopped processing whose data is still kept',
  },
  security: { fr: 'Mesures de sécurité', en: 'Security measures' },
  securityText: {
    fr: 'Connexion sans mot de passe, par lien à usage unique, clé d’accès ou OpenID Connect. Droits par rôle, par organisation et par période. Journal chaîné des modifications. Liens personnels et jetons conservés sous forme d’empreinte. Export et effacement des données d’une personne.',
    en: 'Sign-in without passwords, by one-time link, passkey or OpenID Connect. Rights by role, organisation and period. A hash-chained log of changes. Personal links and tokens stored as hashes. Export and erasure of a person’s data.',
  },
  operatorText: {
    fr: 'À compléter par l’exploitant, dans la version DOCX : HTTPS, chiffrement des disques, lieu et chiffrement des sauvegardes, accès au serveur. Totem n’analyse pas les fichiers reçus avec un antivirus. Ses formulaires ne demandent pas de donnée sensible, hormis le groupe politique des élus ; vérifiez les questions et colonnes que vous ajoutez.',
    en: 'For the operator to complete, in the DOCX version: HTTPS, disk encryption, the place and encryption of backups, access to the server. Totem does not scan received files for viruses. Its forms ask for no sensitive data, apart from councillors’ political groups; check the questions and columns that you add.',
  },
  annex: { fr: 'Annexe : tables qui désignent une personne', en: 'Annex: tables that refer to a person' },
} as const;
