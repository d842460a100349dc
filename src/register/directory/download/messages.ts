export const downloadWords = {
  title: { fr: 'Télécharger toutes vos données', en: 'Download all your data' },
  lead: {
    fr: 'Une archive zip : organisations, contacts, notes, chiffres, logos et documents. Elle contient des données personnelles et confidentielles. Ce n’est pas une sauvegarde : elle ne permet pas de restaurer le site. L’administrateur règle les sauvegardes dans « État du site ».',
    en: 'One zip archive: organisations, contacts, notes, figures, logos and documents. It holds personal and confidential data. It is not a backup: the site cannot be restored from it. The administrator sets up backups under “Site status”.',
  },
  button: { fr: 'Télécharger', en: 'Download' },
  contents: {
    fr: `organisations.xlsx : l’annuaire, avec vos colonnes, même privées
archives.xlsx : les organisations archivées, avec les mêmes colonnes
archives/ : leurs liens, faits, chiffres et logos
contacts.xlsx, notes.csv : vos contacts et vos notes
adherents.xlsx : vos adhésions, si vous en avez
mises-en-relation.xlsx : les demandes de mise en relation
demandes-ajout.xlsx, enquete-AAAA.xlsx : les demandes d’ajout et les réponses à chaque enquête
propositions.xlsx : les propositions trouvées dans les données publiques, si vous en avez
relations.csv : les liens entre organisations
autres-liens.csv : les liens que les entreprises affichent en plus de leur site, s’il y en a
implantations.csv : les implantations, y compris celles des organisations archivées
faits.csv, chiffres.csv : levées de fonds, comptes et indicateurs, même confidentiels
faits-publics.csv : les données non confidentielles de faits.csv
sources.csv : les sources des organisations et des chiffres
logos/, imports/ : les logos affichés et les listes importées`,
    en: `organisations.xlsx: the directory, with your own columns, private ones too
archives.xlsx: archived organisations, with the same columns
archives/: their links, facts, figures and logos
contacts.xlsx, notes.csv: your contacts and notes
adherents.xlsx: your memberships, if you have any
mises-en-relation.xlsx: introduction requests
demandes-ajout.xlsx, enquete-YYYY.xlsx: requests to be listed, and the answers to each survey
propositions.xlsx: proposals found in open data, if you have any
relations.csv: links between organisations
autres-liens.csv: the links that companies show besides their website, if any
implantations.csv: locations, including those of archived organisations
faits.csv, chiffres.csv: funding rounds, accounts and indicators, confidential ones too
faits-publics.csv: the non-confidential entries in faits.csv
sources.csv: the sources of organisations and figures
logos/, imports/: the logos shown and the lists imported`,
  },
  format: {
    fr: 'Un fichier ou un dossier qui serait vide peut être absent. Les fichiers CSV sont en UTF-8, séparés par des virgules. Une cellule vide est une valeur non connue.',
    en: 'A file or folder that would be empty may be left out. CSV files are UTF-8, separated by commas. An empty cell is a value that is not known.',
  },
} as const;
