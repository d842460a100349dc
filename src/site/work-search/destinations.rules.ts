// What the search knows of the workspace beyond its menu. A word's synonyms need not be repeated here.
import type { Said } from '#kit/base/i18n.ts';
import { newsMailPath } from '#kit/lists/list.ts';

/** By a tool's path, what people come there for. */
export const toolWords: Readonly<Record<string, string>> = {
  '/acteurs': 'intégrer',
  '/acteurs/a-revoir': 'fiche ancienne obsolète périmée outdated stale',
  '/acteurs/faits-entreprises': 'affaires ca turnover revenue investisseur investor',
  '/acteurs/imports': 'annuler restaurer',
  '/acteurs/imports/nouveau': 'organisation liste contact annuaire',
  '/acteurs/nouveau': 'fiche annuaire',
  '/acteurs/rapprochements': 'siret insee sirene',
  '/acteurs/tableau': 'statistique graphique emploi levée combien nombre total croissance many growth slide',
  '/appels': 'candidature jury noter échéance prolonger formulaire',
  '/candidatures/externes/nouveau': 'dossier candidater french tech capitale communauté soutien support',
  '/candidatures/nouvelle': 'label dossier candidater french tech soutien support',
  '/champions/selections': 'nommer choisir sélectionner annoncer badge name choose announce',
  '/conseil/deliberations': 'publier extrait préfecture légalité vote',
  '/conseil/membres': 'élu groupe siège seat',
  '/conseil/seances': 'convoquer vote procuration quorum pv procès présence ordre jour',
  '/conseil/seances/nouvelle': 'convoquer ordre jour agenda conseil council',
  '/courriels': 'erreur échec smtp bounce failed',
  '/decisions': 'label accorder attribuer refuser signer decide refuse sign',
  '/donnees-personnelles': 'rgpd supprimer oubli anonymiser personne person',
  '/expertise': 'noter candidature conflit conflict',
  '/financements': 'enveloppe argent reste disponible solde left remaining available balance',
  '/financements/aides':
    'convention rembourser bénéficiaire rapport annuel échéance accélérateur beneficiary yearly accelerator',
  '/financements/dossiers': 'attribuer refuser instruire candidature rapport accélérateur accelerator',
  '/financements/paiements': 'aide tranche sepa banque solde',
  '/instruction': 'candidature recevabilité complet eligibility',
  '/international': 'mission',
  '/jury': 'affecter noter assign',
  '/jury/experts': 'inviter ajouter',
  '/labels/echeances': 'renouveler expirer renew expire',
  '/mandats': 'droit équipe team supprimer départ salarié administrateur admin',
  '/mandats/nouveau': 'ajouter collègue accès compte account équipe team',
  '/nouvel-appel': 'label candidature échéance aide',
  '/site/accessibilite': 'rgaa wcag conformité handicap schéma pluriannuel compliance',
  '/site/coordonnees': 'dpo dpd délégué hébergeur pied footer security txt',
  '/site/dossier-technique':
    'informatique rssi sécurité homologation antivirus sbom sso architecture security firewall',
  '/site/traitements': 'rgpd dpo dpd finalité',
  '/site/etat': 'sauvegarde version disque serveur smtp disk server',
  '/site/reglages': 'désactiver module fonctionnalité feature menu heure',
  '/reglages/webhooks': 'zapier n8n slack automatiser connecter automate connect',
  '/territoire/a-traiter': 'valider demande correction attente modération tâche pending request task',
  '/territoire/acteurs':
    'modifier supprimer archiver masquer filtrer trier fiche prospect fermé rachat rappel note filter sort',
  '/territoire/adherents': 'cotisation impayé relancer payer facture renouveler renew exporter',
  '/territoire/archives': 'corbeille restaurer supprimée organisation trash bin',
  '/territoire/colonnes': 'ajouter personnalisé custom',
  '/territoire/contacts': 'téléphone adresse fondateur dirigeant courriel exporter phone address founder',
  '/territoire/donnees': 'exporter sauvegarde zip',
  '/territoire/enquetes': 'réponse relancer answer response',
  '/territoire/espace-entreprises?partie=cotisations': 'tarif cotisation helloasso',
  '/territoire/evenements': 'inscrit',
  '/territoire/evenements/nouveau': 'publier',
  '/territoire/frequentation': 'site statistique vue livret booklet',
  '/territoire/menu': 'navigation liens entrées ordre renommer masquer bas de page links',
  '/territoire/identite': 'modifier logo couleur nom site titre renommer favicon name rename',
  '/territoire/logos/import': 'organisation',
  '/territoire/mises-en-relation': 'rendez rdv investisseur investor intro',
  '/territoire/pages': 'ajouter menu propos partenaire faq about partner',
  '/territoire/perimetre/modifier': 'ajouter commune epci zone',
  '/territoire/personnes':
    'désabonner désinscrire consentement rgpd abonnés brevo mailchimp unsubscribe consent subscribers',
  '/envois': 'historique brouillon programmé campagne history draft scheduled campaign',
  [newsMailPath('/territoire/personnes')]: 'envoyer newsletter infolettre actualités abonnés subscribers',
  '/territoire/rapports': 'activité financeur assemblée générale ag pdf activity funder',
  '/territoire/traductions': 'résumé description pitch',
};

/** A page or an action that has no entry in the menu. */
export interface Action {
  readonly path: string;
  readonly label: Said;
  readonly words?: string;
}

/** By the path of the tool that leads to them. They are offered to those who have that tool and whom their route admits. */
export const toolActions: Readonly<Record<string, readonly Action[]>> = {
  '/territoire/acteurs': [
    {
      path: '/territoire/acteurs.xlsx',
      label: {
        fr: 'Exporter le tableau, colonnes privées comprises (Excel)',
        en: 'Export the table, with private columns (Excel)',
      },
      words: 'organisation annuaire liste',
    },
    {
      path: '/acteurs.csv',
      label: {
        fr: 'Exporter l’annuaire public (CSV)',
        en: 'Export the public directory (CSV)',
      },
      words: 'organisation liste partager',
    },
    {
      path: '/territoire/acteurs',
      label: { fr: 'Écrire à une sélection d’organisations', en: 'Write to a selection of organisations' },
      words: 'envoyer courriel groupé bulk',
    },
    {
      path: '/territoire/acteurs',
      label: {
        fr: 'Lier une sélection à un laboratoire ou un incubateur',
        en: 'Link a selection to a laboratory or an incubator',
      },
      words: 'lien école pôle cluster school',
    },
    {
      path: '/acteurs/tableau#parcours',
      label: {
        fr: 'Origine, devenir et financement des entreprises',
        en: 'Origins, outcomes and funding of companies',
      },
      words: 'survie laboratoire incubateur essaimage observatoire survival laboratory spin-off',
    },
    {
      path: '/territoire/acteurs',
      label: { fr: 'Ouvrir leur espace aux entreprises', en: 'Give companies access to their page' },
      words: 'inviter fondateur founder',
    },
    {
      path: '/territoire/acteurs/historique',
      label: { fr: 'Annuler une modification du tableau', en: 'Undo a change to the table' },
      words: 'historique erreur mistake',
    },
    {
      path: '/territoire/a-traiter?origine=doublons',
      label: { fr: 'Fusionner les doublons', en: 'Merge duplicates' },
      words: 'organisation fiche deux fois même same',
    },
    {
      path: '/acteurs/carte',
      label: { fr: 'Carte des organisations', en: 'Map of the organisations' },
      words: 'intégrer',
    },
    { path: '/territoire/presse', label: { fr: 'Voir le dossier de presse', en: 'View the press kit' } },
  ],
  '/territoire/personnes': [
    {
      path: '/territoire/personnes/import',
      label: { fr: 'Importer des personnes', en: 'Import people' },
      words: 'abonnés brevo mailchimp luma subscribers',
    },
  ],
  '/territoire/adherents': [
    {
      path: '/territoire/adherents/nouvelle',
      label: { fr: 'Enregistrer une adhésion', en: 'Record a membership' },
      words: 'cotisation',
    },
    {
      path: '/territoire/adherents/import',
      label: { fr: 'Importer des adhésions', en: 'Import memberships' },
      words: 'tableur helloasso',
    },
    {
      path: '/territoire/adherents',
      label: { fr: 'Écrire aux adhérents', en: 'Write to the members' },
      words: 'envoyer courriel',
    },
  ],
  '/territoire/enquetes': [
    {
      path: '/territoire/enquetes/nouvelle',
      label: { fr: 'Lancer l’enquête annuelle', en: 'Start the annual survey' },
      words: 'envoyer demander collecter chiffre emploi organisation ask collect',
    },
  ],
  '/territoire/rapports': [
    {
      path: '/territoire/rapports/nouveau',
      label: { fr: 'Préparer un rapport annuel', en: 'Prepare an annual report' },
      words: 'publier écrire',
    },
  ],
  '/territoire/missions': [
    {
      path: '/international/nouvelle-mission',
      label: { fr: 'Créer une mission à l’étranger', en: 'Create a mission abroad' },
      words: 'emmener trade',
    },
  ],
  '/international': [
    {
      path: '/international/nouvelle-mission',
      label: { fr: 'Créer une mission à l’étranger', en: 'Create a mission abroad' },
      words: 'emmener trade',
    },
  ],
  '/acteurs/faits-entreprises': [
    {
      path: '/acteurs/faits-entreprises/import',
      label: { fr: 'Importer des levées de fonds et des chiffres', en: 'Import funding rounds and figures' },
    },
  ],
  '/champions/selections': [
    {
      path: '/champions/selections/classement',
      label: { fr: 'Sélectionner des champions par classement', en: 'Select champions from a ranking' },
      words: 'publier choisir',
    },
    {
      path: '/champions/selections/nouvelle',
      label: { fr: 'Créer des règles pour les champions', en: 'Create rules for champions' },
      words: 'critère criteria',
    },
  ],
  '/conseil/membres': [
    {
      path: '/conseil/membres/import',
      label: { fr: 'Importer les membres', en: 'Import the members' },
      words: 'élu tableur',
    },
  ],
  '/financements/paiements': [
    {
      path: '/financements/releves',
      label: { fr: 'Relevés bancaires', en: 'Bank statements' },
      words: 'rapprocher importer reconcile',
    },
    {
      path: '/financements/de-minimis',
      label: { fr: 'Aides de minimis', en: 'De minimis aid' },
      words: 'plafond ceiling',
    },
    {
      path: '/financements/exports',
      label: { fr: 'Exporter les aides', en: 'Export the awards' },
      words: 'scdl comptabilité accounts',
    },
  ],
  '/reseau/territoires': [
    {
      path: '/reseau/territoires/import',
      label: { fr: 'Importer les chiffres des territoires', en: 'Import the territories’ figures' },
      words: 'tableur emplois spreadsheet jobs',
    },
    {
      path: '/reseau/territoires/historique',
      label: { fr: 'Renommer ou fusionner un territoire', en: 'Rename or merge a territory' },
      words: 'fusion scission successeur séparer split successor separate',
    },
    {
      path: '/programme',
      label: { fr: 'Résultats du programme', en: 'The programme’s results' },
      words: 'rapport statistique emploi levée graphique exporter',
    },
    {
      path: '/reseau',
      label: { fr: 'Comparer les territoires', en: 'Compare the territories' },
      words: 'réseau carte statistique emploi network',
    },
  ],
  '/mon-entreprise': [
    {
      path: '/mon-entreprise/page',
      label: { fr: 'Modifier la page de l’entreprise', en: 'Edit the company’s page' },
      words: 'logo fiche description résumé pitch site adresse traduire visite website',
    },
    {
      path: '/mon-entreprise/chiffres',
      label: { fr: 'Déclarer une levée de fonds ou un chiffre', en: 'Report a funding round or a figure' },
      words: 'emploi affaires turnover revenue',
    },
    {
      path: '/mon-entreprise/page',
      label: { fr: 'Masquer ou publier nos chiffres', en: 'Hide or publish our figures' },
      words: 'confidentiel affaires turnover revenue',
    },
    {
      path: '/mon-entreprise/page/liens',
      label: { fr: 'Laboratoires, incubateurs et partenaires', en: 'Laboratories, incubators and partners' },
      words: 'lien école accélérateur laboratory school accelerator spin-off',
    },
    {
      path: '/mon-entreprise/besoins',
      label: { fr: 'Dire ce que vous cherchez', en: 'Say what you are looking for' },
      words: 'besoin recruter investisseur client hiring investor customer',
    },
    {
      path: '/mon-entreprise/adhesion',
      label: { fr: 'Adhésion', en: 'Membership' },
      words: 'cotisation payer facture',
    },
    {
      path: '/mon-entreprise/equipe',
      label: { fr: 'Ajouter ou retirer un collègue', en: 'Add or remove a colleague' },
      words: 'inviter accès équipe team',
    },
    {
      path: '/mon-entreprise/mises-en-relation',
      label: { fr: 'Mises en relation', en: 'Introductions' },
      words: 'demande rendez investisseur request investor',
    },
  ],
};

/** For everybody who is signed in. */
export const accountActions: readonly Action[] = [
  {
    path: '/mon-compte',
    label: { fr: 'Mon compte', en: 'My account' },
    words: 'modifier nom adresse courriel langue notification déconnexion name address logout',
  },
  {
    path: '/mon-compte/cles-d-acces',
    label: { fr: 'Mes clés d’accès', en: 'My passkeys' },
    words: 'mot passe connexion sécurité 2fa password login security',
  },
  { path: '/mon-compte/jetons', label: { fr: 'Jetons d’API', en: 'API tokens' }, words: 'clé key' },
  { path: '/reglages', label: { fr: 'Réglages', en: 'Settings' } },
];
