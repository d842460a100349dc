/** What the command line says; `help` holds every command. */
export const commandWords = {
  basemapRefused: {
    fr: (path: string) =>
      `TOTEM_BASEMAP : ${path} ne se lit pas comme une archive PMTiles (version 3) de tuiles vectorielles, PNG, JPEG ou WebP.`,
    en: (path: string) =>
      `TOTEM_BASEMAP: ${path} does not read as a PMTiles archive (version 3) of vector, PNG, JPEG or WebP tiles.`,
  },
  opening: { fr: 'Ouverture de la base…', en: 'Opening the database…' },
  creating: { fr: 'Création de la base…', en: 'Creating the database…' },
  migrating: { fr: (file: string) => `Mise à niveau : ${file}`, en: (file: string) => `Migrating: ${file}` },
  reading: {
    fr: 'Passage de la base à PostgreSQL 19, étape 1 sur 3 : lecture…',
    en: 'Moving the database to PostgreSQL 19, step 1 of 3: reading…',
  },
  writing: {
    fr: 'Étape 2 sur 3 : écriture de la nouvelle base…',
    en: 'Step 2 of 3: writing the new database…',
  },
  comparing: {
    fr: 'Étape 3 sur 3 : comparaison de toutes les lignes…',
    en: 'Step 3 of 3: comparing every row…',
  },
  memoryShort: {
    fr: (megabytes: number, needed: number) =>
      `Le passage de la base à PostgreSQL 19 demande ${needed} Mo de mémoire, et Totem en a ${megabytes}. Rien n’a été modifié. Donnez-lui plus de mémoire pour un démarrage (--max-old-space-size compte pour la moitié), ou lancez « totem migrate » sur ce dossier depuis une machine plus grande.`,
    en: (megabytes: number, needed: number) =>
      `Moving the database to PostgreSQL 19 needs ${needed} MB of memory, and Totem has ${megabytes}. Nothing was changed. Give it more memory for one start (--max-old-space-size counts as half of it), or run "totem migrate" on this folder on a larger machine.`,
  },
  copied: {
    fr: (folder: string) => `Copie de la base avant sa mise à niveau, gardée 35 jours : ${folder}`,
    en: (folder: string) => `Copy of the database before its upgrade, kept for 35 days: ${folder}`,
  },
  upgradeFailed: {
    fr: (why: string): string =>
      `La mise à niveau est annulée, et la version précédente ouvre toujours cette base. Corrigez la cause, puis recommencez. ${why}`,
    en: (why: string): string =>
      `The upgrade was rolled back, and the previous version still opens this database. Correct the cause, then try again. ${why}`,
  },
  vacuumFailed: {
    fr: (why: string) => `Le nettoyage de la base a échoué : ${why}`,
    en: (why: string) => `Vacuuming the database failed: ${why}`,
  },
  newerDatabase: {
    fr: (files: string) =>
      `Cette base a été mise à niveau par une version plus récente de Totem (${files}). Rien n’a été modifié. Installez cette version, ou restaurez une sauvegarde antérieure.`,
    en: (files: string) =>
      `This database was upgraded by a newer version of Totem (${files}). Nothing was changed. Install that version, or restore an earlier backup.`,
  },
  otherPostgres: {
    fr: (folder: string, found: string, own: string) =>
      `La base ${folder} a été écrite par PostgreSQL ${found}, et ce Totem embarque PostgreSQL ${own}, qui ne peut pas l’ouvrir. Rien n’a été modifié. Lancez « totem backup » avec la version de Totem qui l’a écrite, puis « totem restore » avec celle-ci dans un nouveau dossier (--data), et copiez-y signing-keys.json.`,
    en: (folder: string, found: string, own: string) =>
      `The database ${folder} was written by PostgreSQL ${found}, and this Totem embeds PostgreSQL ${own}, which cannot open it. Nothing was changed. Run "totem backup" with the version of Totem that wrote it, then "totem restore" with this one into a new folder (--data), and copy signing-keys.json there.`,
  },
  diskFull: {
    fr: 'Disque plein. Libérez de la place, puis relancez la commande.',
    en: 'Disk full. Free some space, then run the command again.',
  },
  diskShort: {
    fr: (folder: string, free: number, needed: number) =>
      `Disque plein : il reste ${free} Mo pour ${folder}, et il en faut au moins ${needed}. Libérez de la place, puis relancez la commande.`,
    en: (folder: string, free: number, needed: number) =>
      `Disk full: ${free} MB are left for ${folder}, and at least ${needed} are needed. Free some space, then run the command again.`,
  },
  statementAbandoned: {
    fr: 'La base ne répond pas : elle est arrêtée de force. Les écritures confirmées sont conservées.',
    en: 'The database is not answering: it is stopped by force. Confirmed writes are kept.',
  },
  loadingExample: {
    fr: 'Installation de l’exemple Digital Grenoble…',
    en: 'Installing the Digital Grenoble example…',
  },
  serving: { fr: (url: string) => `Totem est prêt : ${url}`, en: (url: string) => `Totem is ready: ${url}` },
  metrics: { fr: (url: string) => `Métriques : ${url}`, en: (url: string) => `Metrics: ${url}` },
  proxyNotTrusted: {
    fr: 'Sans TRUSTED_PROXIES, tous les visiteurs qui passent par un proxy partagent les mêmes limites de débit.',
    en: 'Without TRUSTED_PROXIES, all the visitors who come through a proxy share the same rate limits.',
  },
  administratorLink: {
    fr: (link: string) => `Lien de l’administrateur, valable 15 minutes, une seule fois : ${link}`,
    en: (link: string) => `The administrator's link, good for 15 minutes, once: ${link}`,
  },
  setUpLink: {
    fr: (link: string) => `Pour installer votre site, ouvrez ce lien, qui sert une seule fois : ${link}`,
    en: (link: string) => `To set up your site, open this link, which works once: ${link}`,
  },
  emptyIgnored: {
    fr: '--empty ne change rien, ni TOTEM_EMPTY : cette base contient déjà l’exemple. Pour une instance vide, choisissez un autre dossier avec --data (ou une autre DATABASE_URL).',
    en: '--empty changes nothing, nor does TOTEM_EMPTY: this database already holds the example. For an empty instance, choose another folder with --data (or another DATABASE_URL).',
  },
  demoIgnored: {
    fr: '--demo ne change rien : la démonstration demande l’exemple, et pas de SMTP_URL.',
    en: '--demo changes nothing: the demo needs the example, and no SMTP_URL.',
  },
  demoOff: {
    fr: 'Ce serveur est joignable d’ailleurs : « Entrer comme » et la boîte locale sont fermés. --demo les ouvre à tous.',
    en: 'This server can be reached from elsewhere: "Enter as" and the local outbox are off. --demo opens them to everybody.',
  },
  demoPublic: {
    fr: 'Démonstration publique : tout visiteur peut agir comme une personne fictive. N’y mettez pas de données réelles.',
    en: 'Public demo: any visitor can act as a fictitious person. Put no real data in it.',
  },
  demoGrants: {
    fr: (emails: string) =>
      `Ces comptes tiennent un mandat d’une personne de la démonstration ; vérifiez-les sur /mandats : ${emails}`,
    en: (emails: string) =>
      `These accounts hold a mandate given by a person of the demo; check them at /mandats: ${emails}`,
  },
  noMail: {
    fr: 'Sans SMTP_URL, aucun courriel ne part. Pour le lien d’une personne : totem sign-in-link ADRESSE',
    en: 'Without SMTP_URL no mail is sent. To get a person’s link: totem sign-in-link ADDRESS',
  },
  addressNeeded: {
    fr: 'Donnez une adresse électronique, une seule : totem sign-in-link nom@exemple.fr',
    en: 'Give exactly one e-mail address: totem sign-in-link name@example.org',
  },
  noDatabase: {
    fr: (folder: string) =>
      `Aucune base dans ${folder}. Donnez le dossier du serveur avec --data, ou sa DATABASE_URL.`,
    en: (folder: string) =>
      `No database in ${folder}. Give the server's folder with --data, or its DATABASE_URL.`,
  },
  unknownAddress: {
    fr: (email: string) =>
      `Aucun compte ni lien en attente pour ${email}. Invitez d’abord cette personne sur le site.`,
    en: (email: string) =>
      `No account and no waiting link for ${email}. Invite this person on the site first.`,
  },
  signInLink: {
    fr: (email: string, hours: number) =>
      `Lien de connexion à ne transmettre qu’à ${email}, valable ${hours} heures, une seule fois :`,
    en: (email: string, hours: number) =>
      `Sign-in link to pass on to ${email} only, good for ${hours} hours, once:`,
  },
  undeliveredLinks: {
    fr: (email: string) => `Liens personnels non distribués, à n’envoyer qu’à l’adresse ${email} :`,
    en: (email: string) => `Undelivered personal links, to send to the address ${email} only:`,
  },
  stopping: { fr: 'Arrêt…', en: 'Stopping…' },
  folderInUse: {
    fr: (folder: string) =>
      `Le dossier ${folder} est déjà utilisé par un autre Totem : deux programmes sur une même base l’abîmeraient. Arrêtez l’autre, ou choisissez un autre dossier avec --data.`,
    en: (folder: string) =>
      `The folder ${folder} is already used by another Totem: two programs on one database would damage it. Stop the other one, or choose another folder with --data.`,
  },
  stopServerFirst: {
    fr: (folder: string): string =>
      `Le dossier ${folder} est déjà utilisé par un autre Totem : deux programmes sur une même base l’abîmeraient. Arrêtez l’autre, relancez cette commande, puis redémarrez-le.`,
    en: (folder: string): string =>
      `The folder ${folder} is already used by another Totem: two programs on one database would damage it. Stop the other one, run this command again, then restart it.`,
  },
  portInUse: {
    fr: (port: number) => `Le port ${port} est déjà pris. Choisissez-en un autre avec --port.`,
    en: (port: number) => `Port ${port} is already taken. Choose another one with --port.`,
  },
  databaseUnreachable: {
    fr: (why: string) => `La base de données n’a pas pu être ouverte : ${why}`,
    en: (why: string) => `The database could not be opened: ${why}`,
  },
  databaseTls: {
    fr: 'Terminez DATABASE_URL par ?sslmode=verify-full&sslrootcert=FICHIER, avec le certificat d’autorité de l’hébergeur. S’il n’en fournit pas, ?sslmode=no-verify chiffre la connexion sans vérifier le serveur, comme PGSSLMODE=no-verify pour une adresse qui n’a ni verify-… ni sslrootcert. Pour un serveur sans TLS, sur un réseau privé, ?sslmode=disable envoie tout en clair.',
    en: 'End DATABASE_URL with ?sslmode=verify-full&sslrootcert=FILE, naming the host’s authority certificate. If it gives none, ?sslmode=no-verify encrypts the connection without checking the server, as PGSSLMODE=no-verify does for an address that has neither verify-… nor sslrootcert. For a server without TLS, on a private network, ?sslmode=disable sends everything unencrypted.',
  },
  migrated: {
    fr: (applied: number, already: number) =>
      `Base à jour : ${applied} migration(s) appliquée(s), ${already} déjà là.`,
    en: (applied: number, already: number) =>
      `Database up to date: ${applied} migration(s) applied, ${already} already there.`,
  },
  exampleRefused: {
    fr: 'Ce site a de vrais comptes, et l’exemple ne pourrait plus en être retiré. Rien n’a été modifié. Installez l’exemple dans un autre dossier (--data) ou une autre base (DATABASE_URL).',
    en: 'This site has real accounts, and the example could never be removed from it. Nothing was changed. Install the example in another folder (--data) or another database (DATABASE_URL).',
  },
  exampleLoaded: { fr: 'L’exemple est en place.', en: 'The example is in place.' },
  intact: {
    fr: (rows: string, head: string) => `Journal intact : ${rows} lignes, dernière empreinte ${head}`,
    en: (rows: string, head: string) => `Journal intact: ${rows} rows, last fingerprint ${head}`,
  },
  broken: {
    fr: (seq: string, fault: string) =>
      `Journal rompu : la première ligne fausse est la n° ${seq} (${fault}).`,
    en: (seq: string, fault: string) => `Journal broken: the first false row is no. ${seq} (${fault}).`,
  },
  exported: {
    fr: (files: number, folder: string) => `${files} fichiers écrits dans ${folder}`,
    en: (files: number, folder: string) => `${files} files written to ${folder}`,
  },
  unknownCommand: {
    fr: (name: string) => `Commande inconnue : ${name}. Voir « totem --help ».`,
    en: (name: string) => `Unknown command: ${name}. See "totem --help".`,
  },
  badOptions: {
    fr: (list: string) => `Options incorrectes : ${list}. Voir « totem --help ».`,
    en: (list: string) => `Wrong options: ${list}. See "totem --help".`,
  },
  help: {
    fr: `Totem — de la première feuille de calcul au dernier euro

Usage : totem COMMANDE [OPTIONS]

Commandes
  start            sert le programme sur http://localhost:3000
      --port N       autre port (0 : un port libre)      --host H   adresse d'écoute (localhost)
      --empty        premier démarrage sans l'exemple : affiche le lien d'installation de votre site
                     (par défaut avec DATABASE_URL ou une adresse publique)
      --temporary-disk  l'hébergeur vide le disque à chaque redémarrage : signale ce qui serait perdu
      --behind-proxy  seul un proxy du réseau privé joint Totem : il indique l'adresse de chaque visiteur
      --administrator ADRESSE  nomme un administrateur et affiche son lien de connexion
      --demo         installe l'exemple et ouvre la démonstration aux autres machines (sinon : en local seulement)
  sign-in-link ADRESSE  affiche le lien de connexion d'une personne et ses liens non distribués ; noté au journal
  token create ADRESSE --scope read|write  crée un jeton d'API et l'affiche : --name NOM, --days N (90)
  token list [ADRESSE], token revoke ID    liste les jetons, en révoque un
  network add URL [--label LABEL]          ajoute un territoire au réseau et lit son site
  network list, network remove URL         liste les territoires du réseau, en retire un
  network refresh [URL]                    relit tous les sites, ou un seul
  migrate          met la base au niveau de cette version, sans servir
  backup           sauvegarde la base et les fichiers, même en service : --out FICHIER
  restore FICHIER  restaure une sauvegarde dans un nouveau dossier (--data) ou une base vide (DATABASE_URL)
                   --identity FICHIER si elle est chiffrée ; --from-bucket la lit dans TOTEM_BACKUP_S3_BUCKET
                   --as live|copy : site en service ou copie d'essai (aussi pour start)
                   --obligations DOSSIER|none : où lire les effacements et les refus faits depuis
  keys             liste les clés de signature ; keys rotate en change, keys replace-lost remplace une clé perdue
  keys compromise [CLÉ] [--date D]  déclare une clé compromise, et la remplace si elle est active
  keys generate    affiche une nouvelle valeur pour TOTEM_SIGNING_KEY ; keys export, celle du fichier de clés
  files accept     adopte le stockage de fichiers actuel, même incomplet, et cesse de le signaler
  example load     installe l'exemple Digital Grenoble (ne change rien s'il est déjà là)
  export           écrit les données ouvertes dans un dossier
      --out DOSSIER  où écrire (./export)
  verify           recalcule le journal et les comptes, et nomme la première faute
      --checkpoint F vérifie aussi que le journal prolonge ce point de contrôle (fichier ou ligne imprimée)
      --sitting F    recompte les votes publiés d'une séance (.votes.json ; - : entrée standard), sans base
      --bundle F     vérifie le lot d'une attestation, sans réseau ni base
      --issuer F     avec --bundle : le did.json de l'émetteur auquel vous vous fiez
      --act F, --dossier F  avec --bundle : l'acte (PDF) et le dossier déposé (JSON) à comparer
  register export  écrit les données ouvertes du registre seul (--out DOSSIER)
  register import  importe le répertoire Sirene (CSV, zip ou parquet de l'INSEE), sans les personnes physiques
      --legal-units F  StockUniteLegale, ou un register.csv       --establishments F  StockEtablissement
      --published AAAA-MM-JJ  date de l'édition      --title T  son titre
      --natural-persons RAISON  garde aussi les personnes physiques, sans leurs noms
      --department 38,73  --perimeter CODES  ne garde que ces départements, communes ou EPCI (avec --establishments)
      --replace  remplace le répertoire au lieu de le compléter ; les unités des acteurs restent
  register match   rapproche des noms d'un répertoire de SIREN : --against F --queries F --out F (CSV)
  register lookup  cherche un nom au répertoire en ligne, si l'instance l'autorise : --name N --commune C --website U
  register diff    compare deux éditions d'une liste : --before F --after F --key COLONNE --out F (CSV)
      --encoding NOM  pour import, match et diff : encodage d'un fichier qui n'est pas en UTF-8 (windows-1252…)
  register contours F  place les communes d'un fichier GeoJSON : --source TEXTE --date D --licence TEXTE
  champions select  applique des règles de sélection à des entreprises : un document JSON entré, un sorti
  council check    règles du conseil : une ligne JSON entrée, une ligne JSON sortie
  label assign     répartit des dossiers entre des experts : un document JSON entré, un sorti
  label calibrate  cale les notes d'un jury, à côté des notes brutes : un document JSON entré, un sorti
  funding export   écrit les financements sur la sortie standard : --format scdl-subventions|360giving|iati|fec
      --books real|rehearsal  comptes réels ou d'essai (les réels, sauf s'il n'y a qu'un essai)
      --year AAAA  les attributions décidées cette année-là ; pour fec, ses écritures
      --all        pour scdl-subventions, aussi les subventions sous le seuil

Options communes
  --data DOSSIER   dossier des données (./data)   --lang fr|en   langue des messages
  --json           réponse en JSON                --help         cette aide
  --version        la version de Totem

Variables : DATABASE_URL (PostgreSQL 15 ou plus récent au lieu de la base embarquée), PORT, HOST, PUBLIC_URL,
  TOTEM_DATA, TOTEM_EMPTY, TOTEM_SIGNING_KEY, TOTEM_KEY_FILE, PGSSLMODE, TOTEM_TIMESTAMP_URL, TOTEM_WEBHOOK_ALLOW,
  TOTEM_NETWORK_ALLOW, TOTEM_EXAMPLE_YEAR,
  SMTP_URL, SMTP_OAUTH_*, MAIL_FROM, MAIL_LIMIT_PER_HOUR, MAIL_LIMIT_PER_DAY,
  S3_ENDPOINT, S3_BUCKET, S3_REGION, S3_ACCESS_KEY_ID, S3_SECRET_ACCESS_KEY,
  DATABASE_LISTEN_URL, TRUSTED_PROXIES, METRICS_PORT, METRICS_HOST, TOTEM_LOG (error, warn ou info),
  TOTEM_BACKUP, TOTEM_BACKUP_FOLDER, TOTEM_BACKUP_S3_BUCKET, TOTEM_BACKUP_S3_*, TOTEM_BACKUP_PUBLIC_KEY,
  TOTEM_BACKUP_ALLOW, TOTEM_BACKUP_DOWNLOAD,
  TOTEM_API_RATE_LIMIT, TOTEM_VISITOR_WAIT_MS, TOTEM_BASEMAP (archive PMTiles posée sous les cartes),
  TOTEM_GEO_API_URL, TOTEM_GEOPLATEFORME_URL (autres adresses des services de la carte),
  TOTEM_BODACC_URL, TOTEM_RATIOS_URL (autres adresses du BODACC et des ratios financiers, ou off),
  TOTEM_RECHERCHE_ENTREPRISES (on, ou une adresse ; rien : aucun appel au dehors)
Codes de sortie : 0 fait · 1 faux ou échoué · 2 commande mal écrite · 3 refusé`,
    en: `Totem — from the first spreadsheet to the last euro

Usage: totem COMMAND [OPTIONS]

Commands
  start            serves the program on http://localhost:3000
      --port N       another port (0: a free one)        --host H   listening address (localhost)
      --empty        first start without the example: prints the link that sets up your site
                     (the default with DATABASE_URL or a public address)
      --temporary-disk  the host empties its disk at each restart: warns of what would be lost
      --behind-proxy  only a proxy on the private network reaches Totem: it gives each visitor's address
      --administrator ADDRESS  appoints an administrator and prints their sign-in link
      --demo         installs the example and opens the demo to other machines (otherwise: local only)
  sign-in-link ADDRESS  prints a person's sign-in link and their undelivered links; recorded in the journal
  token create EMAIL --scope read|write  creates an API token and prints it: --name NAME, --days N (90)
  token list [EMAIL], token revoke ID    lists the tokens, revokes one
  network add URL [--label LABEL]        adds a territory to the network and reads its site
  network list, network remove URL       lists the network's territories, removes one
  network refresh [URL]                  reads every site again, or one
  migrate          brings the database to this version, without serving
  backup           backs up the database and the files, even while serving: --out FILE
  restore FILE     restores a backup into a new folder (--data) or an empty database (DATABASE_URL)
                   --identity FILE if it is encrypted; --from-bucket reads it from TOTEM_BACKUP_S3_BUCKET
                   --as live|copy: the live site or a test copy (also for start)
                   --obligations FOLDER|none: where to read the erasures and refusals made since
  keys             lists the signing keys; keys rotate changes the key, keys replace-lost replaces a lost one
  keys compromise [KEY] [--date D]  declares a key compromised, and replaces it if it is active
  keys generate    prints a new value for TOTEM_SIGNING_KEY; keys export prints that of the key file
  files accept     adopts the current file store, even if incomplete, and ends the warning about it
  example load     installs the Digital Grenoble example (changes nothing if it is there)
  export           writes the open data to a folder
      --out FOLDER   where to write (./export)
  verify           recomputes the journal and the books, and names the first fault
      --checkpoint F also checks that the journal extends this checkpoint (its file or printed line)
      --sitting F    counts the published votes of a meeting again (.votes.json; -: standard input), no database
      --bundle F     checks a credential's bundle, with no network or database
      --issuer F     with --bundle: the did.json of the issuer that you trust
      --act F, --dossier F  with --bundle: the act (PDF) and the filed dossier (JSON) to compare
  register export  writes the open data of the register alone (--out FOLDER)
  register import  imports the Sirene business register (INSEE's CSV, zip or parquet), without natural persons
      --legal-units F  StockUniteLegale, or a register.csv        --establishments F  StockEtablissement
      --published YYYY-MM-DD  date of the edition    --title T  its title
      --natural-persons REASON  keeps natural persons too, without their names
      --department 38,73  --perimeter CODES  keeps only these departments, communes or EPCI (with --establishments)
      --replace  replaces the reference instead of adding to it; the units of actors stay
  register match   matches names with a register of SIREN: --against F --queries F --out F (CSV)
  register lookup  looks for a name in the online register, if the instance allows it: --name N --commune C --website U
  register diff    compares two editions of a list: --before F --after F --key COLUMN --out F (CSV)
      --encoding NAME  for import, match and diff: the encoding of a file that is not in UTF-8 (windows-1252…)
  register contours F  places the communes of a GeoJSON file: --source TEXT --date D --licence TEXT
  champions select  applies selection rules to companies: one JSON document in, one out
  council check    the council's rules: one JSON line in, one JSON line out
  label assign     gives dossiers to experts: one JSON document in, one out
  label calibrate  calibrates a jury's scores, beside the raw ones: one JSON document in, one out
  funding export   writes the funding to standard output: --format scdl-subventions|360giving|iati|fec
      --books real|rehearsal  which books (the real ones, unless there are only test ones)
      --year YYYY  the awards decided that year; for fec, its entries
      --all        for scdl-subventions, the grants under the threshold too

Common options
  --data FOLDER    data folder (./data)           --lang fr|en   language of the messages
  --json           answer in JSON                 --help         this help
  --version        Totem's version

Variables: DATABASE_URL (PostgreSQL 15 or newer instead of the embedded database), PORT, HOST, PUBLIC_URL,
  TOTEM_DATA, TOTEM_EMPTY, TOTEM_SIGNING_KEY, TOTEM_KEY_FILE, PGSSLMODE, TOTEM_TIMESTAMP_URL, TOTEM_WEBHOOK_ALLOW,
  TOTEM_NETWORK_ALLOW, TOTEM_EXAMPLE_YEAR,
  SMTP_URL, SMTP_OAUTH_*, MAIL_FROM, MAIL_LIMIT_PER_HOUR, MAIL_LIMIT_PER_DAY,
  S3_ENDPOINT, S3_BUCKET, S3_REGION, S3_ACCESS_KEY_ID, S3_SECRET_ACCESS_KEY,
  DATABASE_LISTEN_URL, TRUSTED_PROXIES, METRICS_PORT, METRICS_HOST, TOTEM_LOG (error, warn or info),
  TOTEM_BACKUP, TOTEM_BACKUP_FOLDER, TOTEM_BACKUP_S3_BUCKET, TOTEM_BACKUP_S3_*, TOTEM_BACKUP_PUBLIC_KEY,
  TOTEM_BACKUP_ALLOW, TOTEM_BACKUP_DOWNLOAD,
  TOTEM_API_RATE_LIMIT, TOTEM_VISITOR_WAIT_MS, TOTEM_BASEMAP (a PMTiles archive laid under the maps),
  TOTEM_GEO_API_URL, TOTEM_GEOPLATEFORME_URL (other addresses for the map services),
  TOTEM_BODACC_URL, TOTEM_RATIOS_URL (other addresses for BODACC and the financial ratios, or off),
  TOTEM_RECHERCHE_ENTREPRISES (on, or an address; nothing: no call outside)
Exit codes: 0 done · 1 false or failed · 2 badly written call · 3 refused`,
  },
} as const;
