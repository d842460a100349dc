/** The RGAA sets the statement’s headings and sentences (« Déclaration d’accessibilité »). */
export const statementWords = {
  title: { fr: 'Déclaration d’accessibilité', en: 'Accessibility statement' },
  publisher: { fr: 'L’éditeur de ce site', en: 'This site’s publisher' },
  commitment: {
    fr: 's’engage à rendre son site internet accessible conformément à l’article 47 de la loi n° 2005-102 du 11 février 2005.',
    en: 'is committed to making its website accessible, in accordance with article 47 of French law no. 2005-102 of 11 February 2005.',
  },
  strategy: {
    fr: 'À cette fin, cet organisme met en œuvre la stratégie et les actions suivantes :',
    en: 'To this end, it follows this strategy and these actions:',
  },
  multiYearPlan: { fr: 'Schéma pluriannuel de mise en accessibilité', en: 'Multi-year accessibility plan' },
  yearlyPlan: {
    fr: 'Plan d’action de l’année et bilan de l’année précédente',
    en: 'This year’s action plan and last year’s results',
  },
  noPlan: {
    fr: (plan: string) => `${plan} : pas encore renseigné`,
    en: (plan: string) => `${plan}: not yet provided`,
  },
  scope: {
    fr: (site: string, url: string) => `Cette déclaration d’accessibilité s’applique à ${site} (${url}).`,
    en: (site: string, url: string) => `This accessibility statement applies to ${site} (${url}).`,
  },
  status: { fr: 'État de conformité', en: 'Compliance status' },
  level: {
    fr: (site: string, level: string) =>
      `Le site ${site} est ${level} avec le référentiel général d’amélioration de l’accessibilité (RGAA).`,
    en: (site: string, level: string) =>
      `The ${site} site is ${level} with the RGAA, the French accessibility standard.`,
  },
  results: { fr: 'Résultat des tests', en: 'Test results' },
  noAudit: {
    fr: 'Il n’existe aucun résultat d’audit en cours de validité permettant de mesurer le respect des critères.',
    en: 'There is no valid audit result that measures compliance with the criteria.',
  },
  expired: {
    fr: (day: string, end: string) => `L’audit du ${day} n’est plus valable depuis le ${end}.`,
    en: (day: string, end: string) => `The audit of ${day} expired on ${end}.`,
  },
  softwareTests: {
    fr: 'Le logiciel Totem est contrôlé par des tests automatiques, sur des données d’exemple : axe-core et quelques parcours au clavier, dans Chromium.',
    en: 'The Totem software has automated tests, on sample data: axe-core and a few keyboard journeys, in Chromium.',
  },
  readerTests: {
    fr: 'Ces tâches ont été essayées en français, avec le lecteur d’écran Orca 43 et Chromium : voter au scrutin public sur un amendement et sur une délibération ; rédiger une réponse avec un tableau, un bloc de données et une image ; importer un fichier Word ; modifier une cellule du tableau des organisations ; suivre l’avancement d’un import ; rejoindre la communauté ; faire les six étapes du parcours de l’exemple.',
    en: 'These tasks were tried in French, with the Orca 43 screen reader and Chromium: voting in a public ballot on an amendment and on a resolution; writing an answer with a table, a data block and a picture; importing a Word file; editing a cell in the table of organisations; following an import’s progress; joining the community; and taking the six steps of the example’s story.',
  },
  notTested: {
    fr: 'Aucun essai n’a été fait avec un autre lecteur d’écran, en braille, ni par une personne aveugle. Ces essais ne sont pas un audit et ne portent pas sur les contenus de ce site.',
    en: 'Nothing was tried with another screen reader, in braille, or by a blind person. These tests are not an audit and do not cover this site’s content.',
  },
  audited: {
    fr: (auditor: string, day: string, rate: string, version: string) =>
      `L’audit de conformité réalisé par ${auditor} le ${day} révèle que ${rate} des critères du RGAA ${version} sont respectés.`,
    en: (auditor: string, day: string, rate: string, version: string) =>
      `The compliance audit carried out by ${auditor} on ${day} found that ${rate} of the RGAA ${version} criteria are met.`,
  },
  report: { fr: 'Rapport d’audit', en: 'Audit report' },
  content: { fr: 'Contenus non accessibles', en: 'Inaccessible content' },
  contentLead: {
    fr: 'Les contenus listés ci-dessous ne sont pas accessibles pour les raisons suivantes.',
    en: 'The content listed below is not accessible, for the following reasons.',
  },
  faults: { fr: 'Non-conformités', en: 'Non-compliance' },
  faultsUnknown: {
    fr: 'Sans audit en cours de validité, leur liste n’est pas établie.',
    en: 'Without a valid audit, there is no complete list.',
  },
  derogations: {
    fr: 'Dérogations pour charge disproportionnée',
    en: 'Exceptions for disproportionate burden',
  },
  exemptions: {
    fr: 'Contenus non soumis à l’obligation d’accessibilité',
    en: 'Content outside the accessibility requirement',
  },
  nothing: { fr: 'Aucun contenu déclaré.', en: 'None declared.' },
  preparation: {
    fr: 'Établissement de cette déclaration d’accessibilité',
    en: 'Preparation of this accessibility statement',
  },
  established: {
    fr: (first: string, last: string) =>
      `Cette déclaration a été établie le ${first}. Elle a été mise à jour le ${last}.`,
    en: (first: string, last: string) =>
      `This statement was prepared on ${first}. It was updated on ${last}.`,
  },
  notEstablished: {
    fr: 'L’éditeur du site n’a pas encore complété ni daté cette déclaration.',
    en: 'The site’s publisher has not yet completed or dated this statement.',
  },
  technologies: {
    fr: 'Technologies utilisées pour la réalisation du site',
    en: 'Technologies used to build the site',
  },
  environment: { fr: 'Environnement de test', en: 'Test environment' },
  tools: { fr: 'Outils utilisés lors de l’évaluation', en: 'Tools used in the evaluation' },
  pages: {
    fr: 'Pages du site ayant fait l’objet de la vérification de conformité',
    en: 'Pages checked for compliance',
  },
  notAudited: { fr: 'Sans objet en l’absence d’audit.', en: 'Not applicable without an audit.' },
  feedback: { fr: 'Retour d’information et contact', en: 'Feedback and contact' },
  feedbackLead: {
    fr: 'Si vous n’arrivez pas à accéder à un contenu ou à un service, vous pouvez contacter le responsable du site pour être orienté vers une alternative accessible ou obtenir le contenu sous une autre forme.',
    en: 'If you cannot access some content or a service, contact the site’s manager to be directed to an accessible alternative or to get the content in another form.',
  },
  write: { fr: 'Envoyer un message à', en: 'Send a message to' },
  contact: { fr: 'Contacter', en: 'Contact' },
  remedies: { fr: 'Voies de recours', en: 'Remedies' },
  remediesLead: {
    fr: 'Cette procédure est à utiliser dans le cas suivant. Vous avez signalé au responsable du site internet un défaut d’accessibilité qui vous empêche d’accéder à un contenu ou à un des services du portail et vous n’avez pas obtenu de réponse satisfaisante.',
    en: 'Use this procedure if you have told the site’s manager about an accessibility problem that keeps you from some content or a service, and have had no satisfactory answer.',
  },
  ombudsman: { fr: 'Écrire un message au Défenseur des droits', en: 'Write to the French ombudsman' },
  delegate: {
    fr: 'Contacter le délégué du Défenseur des droits près de chez vous',
    en: 'Contact the ombudsman’s delegate near you',
  },
  post: {
    fr: 'Envoyer un courrier par la poste (gratuit, ne pas mettre de timbre) :',
    en: 'Send a letter (free in France, no stamp needed):',
  },
} as const;

export const auditWords = {
  about: {
    fr: 'Les plans, les contenus non accessibles et l’audit RGAA.',
    en: 'The plans, inaccessible content and the RGAA audit.',
  },
  statementLead: {
    fr: 'La déclaration suit le format imposé par le RGAA. Le site est « non conforme » tant qu’aucun audit valable n’est saisi.',
    en: 'The statement follows the format that the RGAA sets. The site is “not compliant” until a valid audit is entered.',
  },
  linkHint: { fr: 'L’adresse de la page ou du document.', en: 'The web address of the page or document.' },
  establishedOn: { fr: 'Date d’établissement de la déclaration', en: 'Date the statement was prepared' },
  establishedHint: {
    fr: 'À défaut, celle de votre première saisie.',
    en: 'If left blank, the date of your first entry.',
  },
  knownFaults: {
    fr: 'Défauts connus, en plus de ceux de l’audit',
    en: 'Known problems, besides those in the audit',
  },
  derogationsHint: {
    fr: 'Motivez chacune et indiquez l’alternative accessible.',
    en: 'Give the reason for each, and the accessible alternative.',
  },
  title: { fr: 'Audit d’accessibilité', en: 'Accessibility audit' },
  lead: {
    fr: 'Le site est partiellement conforme dès 50 % des critères, totalement à 100 %. L’audit compte trois ans. Retirez-le après une refonte ou une modification substantielle.',
    en: 'The site is partially compliant from 50% of the criteria, and fully at 100%. An audit counts for three years. Remove it after a redesign or a substantial change.',
  },
  auditor: { fr: 'Réalisé par', en: 'Carried out by' },
  auditorHint: {
    fr: 'Le prestataire, ou votre service pour un audit interne.',
    en: 'The contractor, or your department for an internal audit.',
  },
  auditedOn: { fr: 'Date de l’audit', en: 'Date of the audit' },
  rgaaVersion: { fr: 'Version du RGAA', en: 'RGAA version' },
  rgaaVersionHint: { fr: 'Par exemple 4.1.2.', en: 'For example 4.1.2.' },
  rate: { fr: 'Critères respectés, en %', en: 'Criteria met, in %' },
  faultsHint: {
    fr: 'Une par ligne, avec son alternative. À laisser vide pour un taux de 100 %.',
    en: 'One per line, in French, with its alternative. Leave blank for a rate of 100%.',
  },
  environmentHint: {
    fr: 'Un navigateur et son lecteur d’écran par ligne.',
    en: 'One browser and its screen reader per line.',
  },
  linesHint: { fr: 'Un élément par ligne.', en: 'One item per line.' },
  supersededOn: {
    fr: 'Date de publication d’une version plus récente du RGAA',
    en: 'Date a later RGAA version was published',
  },
  supersededHint: {
    fr: 'S’il y en a une, l’audit cesse de compter 18 mois après.',
    en: 'If there is one, the audit stops counting 18 months later.',
  },
  expiry: {
    fr: (day: string) => `Fin de validité de cet audit : ${day}.`,
    en: (day: string) => `This audit’s expiry date: ${day}.`,
  },
  renew: { fr: 'Renouveler l’audit d’accessibilité', en: 'Renew the accessibility audit' },
  remove: { fr: 'Retirer l’audit', en: 'Remove the audit' },
  removeLead: {
    fr: 'Ses résultats seront supprimés et le site affichera « Accessibilité : non conforme ».',
    en: 'Its results will be deleted, and the site will show “Accessibility: not compliant”.',
  },
  none: { fr: 'Aucun audit n’est saisi.', en: 'No audit has been entered.' },
} as const;

export const auditRefusals = {
  FAULTS_MISSING: {
    fr: 'Le taux est inférieur à 100 % : listez les non-conformités.',
    en: 'The rate is below 100%: list what is not compliant.',
  },
  FAULTS_AT_FULL_RATE: {
    fr: 'Un taux de 100 % exclut toute non-conformité : corrigez le taux ou videz cette liste.',
    en: 'A rate of 100% leaves nothing non-compliant: correct the rate or empty this list.',
  },
} as const;
