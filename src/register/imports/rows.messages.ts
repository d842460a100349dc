import type { Said } from '#kit/base/i18n.ts';
import type { DifferenceKind, Outcome, PlannedLink } from '#register/actors/model/import-plan.rules.ts';
import type { RowCode } from '#register/actors/model/import-row.rules.ts';

export const linkKindNames: Readonly<Record<PlannedLink['kind'], Said>> = {
  new: { fr: 'nouveau lien', en: 'new link' },
  beside: {
    fr: 'lien déjà connu à une autre date',
    en: 'link already exists with a different date',
  },
};

export const rowSourceWords = {
  cites: { fr: 'source citée', en: 'source cited' },
} as const;

export const linkRemarkWords = {
  LINK_UNKNOWN: {
    fr: 'lien laissé de côté, aucune organisation ne porte ce nom',
    en: 'link ignored, no organisation has this name',
  },
  LINK_AMBIGUOUS: {
    fr: 'lien laissé de côté, plusieurs organisations portent ce nom : écrivez l’identifiant de l’organisation',
    en: 'link ignored, several organisations have this name: enter the organisation’s identifier',
  },
  LINK_REMOVED: {
    fr: 'lien laissé de côté, car il a été retiré dans Totem',
    en: 'link ignored, because it was removed in Totem',
  },
  LINK_TO_ITSELF: {
    fr: 'lien de l’organisation vers elle-même, laissé de côté',
    en: 'link from the organisation to itself, ignored',
  },
  LINK_DATE_UNPLACED: {
    fr: 'date laissée de côté : elle ne correspond pas à un lien précis',
    en: 'date ignored: it cannot be matched to one specific link',
  },
  LINK_DATES_REVERSED: {
    fr: 'la fin du lien précède son début, dates laissées de côté',
    en: 'the link’s end date is before its start date, dates ignored',
  },
  SOURCE_UNREAD: {
    fr: 'adresse de la source illisible : la liste importée sert de source',
    en: 'invalid source address: the imported list is used as the source',
  },
  INCLUSION_UNREAD: {
    fr: 'motif d’inclusion non reconnu, laissé de côté',
    en: 'reason for inclusion not recognised, ignored',
  },
  MARK_UNKNOWN: {
    fr: 'fiabilité non reconnue, celle de la liste est utilisée',
    en: 'reliability rating not recognised, so the rating of the whole list is used',
  },
} as const satisfies Record<string, Said>;

export const outcomeNames: Readonly<Record<Outcome, Said>> = {
  created: { fr: 'Organisations créées', en: 'Organisations created' },
  updated: { fr: 'Organisations complétées', en: 'Organisations updated' },
  unchanged: { fr: 'Lignes sans changement', en: 'Unchanged rows' },
  refused: { fr: 'Lignes refusées', en: 'Rejected rows' },
  alert: { fr: 'Lignes mises de côté', en: 'Rows set aside' },
};

export const differenceNames: Readonly<Record<DifferenceKind, Said>> = {
  new: { fr: 'nouveau', en: 'new' },
  added: { fr: 'ajouté', en: 'added' },
  confirms: { fr: 'confirme la valeur actuelle', en: 'confirms the current value' },
  shown: { fr: 'remplace la valeur affichée', en: 'replaces the displayed value' },
  beside: { fr: 'conservé sans être affiché', en: 'saved but not displayed' },
};

/** How many values do each thing. */
export const differenceCounts: Readonly<
  Record<DifferenceKind, Said<(count: number, text: string) => string>>
> = {
  new: {
    fr: (count, text) => `${text} ${count < 2 ? 'remplit' : 'remplissent'} une case vide`,
    en: (count, text) => `${text} ${count === 1 ? 'fills' : 'fill'} an empty field`,
  },
  added: {
    fr: (count, text) => `${text} ${count < 2 ? 's’ajoute' : 's’ajoutent'} à d’autres dans la même case`,
    en: (count, text) => `${text} ${count === 1 ? 'joins' : 'join'} others in the same field`,
  },
  shown: {
    fr: (count, text) => `${text} ${count < 2 ? 'remplace' : 'remplacent'} la valeur affichée`,
    en: (count, text) => `${text} ${count === 1 ? 'replaces' : 'replace'} the displayed value`,
  },
  beside: {
    fr: (count, text) =>
      `${text} ${count < 2 ? 'conservée sans être affichée' : 'conservées sans être affichées'}`,
    en: (_, text) => `${text} saved but not displayed`,
  },
  confirms: {
    fr: (count, text) => `${text} ${count < 2 ? 'confirme' : 'confirment'} la valeur actuelle`,
    en: (count, text) => `${text} ${count === 1 ? 'confirms' : 'confirm'} the current value`,
  },
};

/** Each remark on a row, in a few words; the cell, the lines or the names follow it. */
export const remarkWords: Readonly<Record<RowCode, Said>> = {
  NAME_MISSING: { fr: 'pas de nom', en: 'no name' },
  NAME_TOO_LONG: { fr: 'nom de plus de 300 caractères', en: 'name of more than 300 characters' },
  GARBLED: {
    fr: 'texte illisible (problème d’encodage)',
    en: 'garbled text (encoding problem)',
  },
  KIND_MISSING: {
    fr: 'type d’organisation absent, et aucun type par défaut choisi',
    en: 'organisation type missing, and no default type chosen',
  },
  CELLS_BEYOND: {
    fr: 'cellules au-delà de la dernière colonne : un séparateur de trop ?',
    en: 'more cells than columns: check for an extra separator',
  },
  SLUG_UNKNOWN: { fr: 'aucune organisation n’a cet identifiant', en: 'no organisation has this ID' },
  ACTOR_AMBIGUOUS: {
    fr: 'plusieurs organisations portent ce nom : précisez la commune, le SIREN ou l’identifiant de l’organisation',
    en: 'several organisations have this name: enter the town, the SIREN or the organisation ID',
  },
  TEAM_ONLY: { fr: 'visible par l’équipe seulement', en: 'visible to the team only' },
  STAYS_PUBLIC: {
    fr: 'déjà dans l’annuaire public, et y reste : changez sa visibilité dans le tableau',
    en: 'already in the public directory, and stays there: change its visibility in the table',
  },
  LISTED_HAS_CLOSED: {
    fr: 'déjà dans l’annuaire, et fermée ou rachetée selon le fichier, qui ne donne pas la date',
    en: 'already in the directory, and closed or bought according to the file, which gives no date',
  },
  HAS_CLOSED: {
    fr: 'fermée ou rachetée selon le fichier ; si elle est dans l’annuaire, saisissez-y sa fin d’activité',
    en: 'closed or bought according to the file; if it is in the directory, enter its closing date there',
  },
  ROW_HIDDEN: {
    fr: 'la ligne est masquée ou filtrée dans le classeur',
    en: 'the row is hidden or filtered out in the workbook',
  },
  NOT_CALCULATED: {
    fr: 'formule non calculée, laissée de côté : ouvrez le classeur dans un tableur et enregistrez-le',
    en: 'formula not calculated, ignored: open the workbook in a spreadsheet program and save it',
  },
  SLUG_REPEATED: {
    fr: 'même identifiant qu’une autre ligne : videz cette cellule pour ajouter une organisation',
    en: 'same ID as another row: clear this cell to add a new organisation',
  },
  CELL_EDITED: { fr: 'cellule modifiée', en: 'cell edited' },
  TYPED_KEPT: {
    fr: 'valeur modifiée dans Totem depuis le dernier import, elle est conservée',
    en: 'value changed in Totem since the last import, so it is kept',
  },
  CONFIDENTIAL_KEPT: {
    fr: 'donnée confidentielle pour cette entreprise, la valeur du fichier n’est pas importée',
    en: 'confidential for this company, so the value in the file is not imported',
  },
  FIGURE_CONFIDENTIAL: {
    fr: 'chiffre importé comme confidentiel, car votre équipe ou l’entreprise l’a masqué',
    en: 'figure imported as confidential, since your team or the company hid it',
  },
  CELL_KEPT: {
    fr: 'cellule modifiée dans Totem depuis l’export, la valeur de Totem est conservée',
    en: 'cell changed in Totem since the export, so the value in Totem is kept',
  },
  CELL_CONFLICT: {
    fr: 'cellule modifiée aussi dans Totem depuis l’export, la valeur du fichier la remplace',
    en: 'cell also changed in Totem since the export; the value in the file replaces it',
  },
  RAISED_UNREAD: {
    fr: 'fonds levés laissés de côté, écrivez un seul montant en euros, d’au moins 1 000 €',
    en: 'funds raised ignored, write a single amount in euros, of at least €1,000',
  },
  RAISED_ZERO: {
    fr: 'zéro laissé de côté, Totem n’enregistre pas l’absence de levée et un classement traite une cellule vide comme une donnée manquante',
    en: 'zero ignored, Totem cannot record that nothing was raised and a ranking treats an empty cell as missing data',
  },
  RAISED_REPEATED: {
    fr: 'fonds levés laissés de côté, une ligne précédente donne un autre total pour cette année',
    en: 'funds raised ignored, an earlier row gives another total for this year',
  },
  CELL_UNREAD: {
    fr: 'valeur non valide, la cellule reste inchangée',
    en: 'invalid value, the cell is left unchanged',
  },
  CELL_READ_ONLY: {
    fr: 'colonne en lecture seule, à modifier sur la page de l’organisation',
    en: 'read-only column: edit it on the organisation’s page',
  },
  VERSION_MISSING: {
    fr: 'pas de colonne Version, le fichier remplace aussi ce qui a été modifié dans Totem depuis l’export',
    en: 'no Version column, so the file also overwrites changes made in Totem since the export',
  },
  PROFILE_MERGED: {
    fr: 'organisation fusionnée depuis l’export, ses cellules ne sont pas reprises',
    en: 'organisation merged since the export, so its cells are ignored',
  },
  SUPERSEDED: {
    fr: 'corrige la version précédente de la liste',
    en: 'corrects the previous version of the list',
  },
  FOUND_AGAIN: { fr: 'renommée ou déménagée', en: 'renamed or moved' },
  MATCHED: { fr: 'organisation reconnue', en: 'matched with a known organisation' },
  KEPT_APART: {
    fr: 'déclarée distincte d’une autre organisation',
    en: 'marked as different from another organisation',
  },
  MAY_BE_KNOWN: { fr: 'ressemble à une organisation existante', en: 'resembles an existing organisation' },
  NOTHING_SHOWN: { fr: 'aucun changement visible sur la page', en: 'no visible change on the page' },
  MAIL_REFUSED: { fr: 'adresse exclue des envois groupés', en: 'address excluded from mailings' },
  CONTACT: { fr: 'contact privé', en: 'private contact' },
  MAIN_CONTACT_CHANGED: {
    fr: 'le contact du fichier devient le contact principal ; le précédent reste parmi les contacts',
    en: 'the file’s contact becomes the main contact; the previous one remains a contact',
  },
  MAIN_CONTACT_KEPT: {
    fr: 'le contact principal, qui reçoit vos envois, ne change pas ; vous pouvez en choisir un autre dans les contacts de l’organisation',
    en: 'the main contact, who gets your mail, does not change; you can choose another among the organisation’s contacts',
  },
  CONTACT_REPLACED: {
    fr: 'autre personne à cette adresse : le téléphone et la fonction du contact précédent sont retirés',
    en: 'another person at this address: the previous contact’s phone number and job title are removed',
  },
  CONTACT_ERASED: {
    fr: 'contact laissé de côté : cette personne a fait effacer ses données',
    en: 'contact ignored: this person had their data erased',
  },
  EMAIL_UNREAD: { fr: 'adresse e-mail non valide, laissée de côté', en: 'invalid e-mail address, ignored' },
  OWN_VALUE: { fr: 'valeur enregistrée', en: 'value saved' },
  OWN_VALUE_UNREAD: { fr: 'valeur illisible, laissée de côté', en: 'invalid value, ignored' },
  NOT_AN_ACTOR: {
    fr: 'la ligne ressemble à un total ou à une note',
    en: 'the row looks like a total or a note',
  },
  NAME_IS_URL: { fr: 'le nom est une adresse', en: 'the name is an address' },
  NAME_IS_SENTENCE: { fr: 'le nom est une phrase', en: 'the name is a sentence' },
  NOT_A_NAME: {
    fr: 'le nom ressemble à un titre d’article, à un code ou à une situation',
    en: 'the name looks like a headline, a code or an occupation',
  },
  NAME_IS_PERSON: {
    fr: 'le nom ressemble à celui d’une personne',
    en: 'the name looks like a person’s name',
  },
  NATURAL_PERSON: {
    fr: 'ce SIREN est celui d’un entrepreneur individuel : son ajout nécessite un motif et son accord',
    en: 'this SIREN belongs to a sole trader: adding them requires a reason and their consent',
  },
  ARCHIVED: {
    fr: 'cette organisation est archivée : restaurez-la d’abord depuis « Organisations archivées »',
    en: 'this organisation is archived: restore it first from “Archived organisations”',
  },
  MAY_BE_REMOVED: {
    fr: 'ressemble à une organisation archivée ou qui a demandé à quitter l’annuaire',
    en: 'resembles an organisation that is archived or asked to be removed',
  },
  LEFT_ON_REQUEST: {
    fr: 'cette organisation a demandé à quitter l’annuaire : elle ne peut plus être importée',
    en: 'this organisation asked to be removed from the directory and cannot be imported again',
  },
  HEADER_REPEATED: { fr: 'en-tête répété', en: 'repeated header row' },
  HIDDEN_MARKS: { fr: 'caractères invisibles retirés', en: 'invisible characters removed' },
  SIREN_KEY_WRONG: {
    fr: 'clé du SIREN fausse, laissé de côté (un RIDET n’est pas un SIREN)',
    en: 'wrong SIREN check digit, ignored (a RIDET is not a SIREN)',
  },
  SIREN_LENGTH: {
    fr: 'ni 9 ni 14 chiffres, laissé de côté : vérifiez le numéro',
    en: 'not 9 or 14 digits, ignored: check the number',
  },
  SIREN_NOT_A_NUMBER: { fr: 'ce n’est pas un SIREN, laissé de côté', en: 'not a SIREN, ignored' },
  SIREN_ROUNDED: {
    fr: 'arrondi par un tableur, laissé de côté',
    en: 'rounded by a spreadsheet, ignored',
  },
  SIREN_IS_RNA: { fr: 'numéro RNA d’association, laissé de côté', en: 'RNA (association) number, ignored' },
  SIREN_FROM_SIRET: { fr: 'SIREN tiré du SIRET', en: 'SIREN taken from the SIRET' },
  SIREN_DIFFERS_FROM_SIRET: {
    fr: 'SIREN et SIRET se contredisent, laissés de côté',
    en: 'SIREN and SIRET do not match, ignored',
  },
  SIRET_KEY_WRONG: { fr: 'clé du SIRET fausse, laissé de côté', en: 'wrong SIRET check digit, ignored' },
  TWO_IDENTIFIERS: {
    fr: 'deux identifiants dans une cellule, laissés de côté',
    en: 'two identifiers in one cell, ignored',
  },
  POSTCODE_ZERO_ADDED: {
    fr: 'zéro ajouté au début du code postal',
    en: 'leading zero added to the postcode',
  },
  POSTCODE_IS_DEPARTMENT: { fr: 'lu comme un département', en: 'read as a department' },
  POSTCODE_UNREAD: { fr: 'code postal illisible', en: 'invalid postcode' },
  COMMUNE_UNRESOLVED: { fr: 'commune non reconnue, laissée de côté', en: 'town not recognised, ignored' },
  COMMUNE_AMBIGUOUS: {
    fr: 'commune laissée de côté, plusieurs portent ce nom. Ajoutez au fichier le code postal, ou écrivez l’un de ces noms avec son département',
    en: 'town ignored, as several have this name. Add the postcode to the file, or write one of these names with its département',
  },
  COMMUNE_IN_PERIMETER: {
    fr: 'plusieurs communes portent ce nom, celle de votre territoire est retenue',
    en: 'several towns have this name, so the one in your territory is used',
  },
  COMMUNE_CODE_DIFFERS: {
    fr: 'commune et code INSEE se contredisent, laissés de côté',
    en: 'town and INSEE code do not match, ignored',
  },
  COMMUNE_FROM_POSTCODE: { fr: 'commune tirée du code postal', en: 'town taken from the postcode' },
  COMMUNE_READ_AS: { fr: 'nom de commune complété', en: 'town name completed' },
  COMMUNE_LARGEST: {
    fr: 'plusieurs communes portent ce nom, celle qui est de loin la plus peuplée est retenue',
    en: 'several towns have this name, so the one that is by far the largest is used',
  },
  COMMUNE_FIRST: {
    fr: 'plusieurs villes, la première en France est retenue, sinon la première',
    en: 'several towns: the first in France is used, or else the first',
  },
  CITY_ABROAD: {
    fr: 'lue comme une ville étrangère. Pour la commune française de ce nom, ajoutez le code postal',
    en: 'read as a city abroad. For the French town of this name, add the postcode',
  },
  CITY_AMBIGUOUS: {
    fr: 'ville laissée de côté, plusieurs pays en ont une de ce nom. Ajoutez le pays',
    en: 'city ignored, as several countries have one of this name. Add the country',
  },
  COUNTRY_UNKNOWN: { fr: 'pays non reconnu, laissé de côté', en: 'country not recognised, ignored' },
  COMMUNE_MERGED: { fr: 'commune fusionnée, lue comme', en: 'merged town, read as' },
  OUTSIDE_PERIMETER: { fr: 'hors du périmètre', en: 'outside the territory' },
  NO_LOCAL_TOWN: { fr: 'commune absente ou non reconnue', en: 'town missing or not recognised' },
  MOVES_OUTSIDE: {
    fr: 'le fichier place cette organisation hors du périmètre, où elle ne comptera plus',
    en: 'the file places this organisation outside the territory, where it will no longer count',
  },
  LOCAL_TOWN_KEPT: {
    fr: 'le fichier place cette organisation hors du périmètre, sa commune actuelle est conservée',
    en: 'the file places this organisation outside the territory, and its current town is kept',
  },
  FIGURE_YEAR_UNKNOWN: {
    fr: 'chiffre laissé de côté, son année manque ou est à venir',
    en: 'figure ignored, as its year is missing or in the future',
  },
  OUTSIDE_KEPT: { fr: 'hors du périmètre, comptée à part', en: 'outside the territory, counted separately' },
  TEAM_WITHOUT_TOWN: {
    fr: 'réservée à l’équipe, faute de commune reconnue',
    en: 'team only, as it has no recognised town',
  },
  LOCAL_SITE: {
    fr: 'aussi située hors du périmètre, comptée comme site local',
    en: 'also located outside the territory, counted as a local site',
  },
  COUNTS_BY_TOWN: {
    fr: 'ne compte pas dans le territoire tant que sa commune est inconnue',
    en: 'not counted in the territory until its town is known',
  },
  DATE_PLACEHOLDER: { fr: 'date par défaut d’un logiciel, laissée de côté', en: 'placeholder date, ignored' },
  DATE_UNREAD: { fr: 'date illisible, laissée de côté', en: 'invalid date, ignored' },
  DATE_AMBIGUOUS: {
    fr: 'date laissée de côté, la colonne mêle jour/mois et mois/jour',
    en: 'date ignored: the column mixes day/month and month/day',
  },
  DATE_SHORT_YEAR: {
    fr: 'date laissée de côté, écrivez l’année en quatre chiffres',
    en: 'date ignored: enter the year with four digits',
  },
  DATE_ORDER_ASSUMED: {
    fr: 'date lue jour puis mois, à confirmer dans le choix des colonnes',
    en: 'date read as day/month: confirm this on the Columns page',
  },
  DATE_FROM_NUMBER: {
    fr: 'date convertie depuis un nombre de tableur',
    en: 'date converted from a spreadsheet number',
  },
  POSITION_UNREAD: {
    fr: 'position laissée de côté : il faut la latitude puis la longitude, en degrés décimaux (45,19 et 5,72)',
    en: 'position ignored: enter the latitude then the longitude, in decimal degrees (45.19 and 5.72)',
  },
  WEBSITE_UNREAD: { fr: 'site illisible, laissé de côté', en: 'invalid website, ignored' },
  KIND_UNKNOWN: { fr: 'type non reconnu', en: 'type not recognised' },
  LAYER_UNKNOWN: { fr: 'type de produit non reconnu', en: 'product type not recognised' },
  DOMAIN_UNKNOWN: { fr: 'domaine non reconnu', en: 'sector not recognised' },
  SUMMARY_TOO_LONG: {
    fr: 'résumé de plus de 2 000 caractères, laissé de côté',
    en: 'summary longer than 2,000 characters, ignored',
  },
  SUMMARY_SHORTENED: {
    fr: 'résumé de plus de 2 000 caractères : seul le début est gardé',
    en: 'summary longer than 2,000 characters: only its beginning is kept',
  },
  WEBSITE_OF_LISTING: {
    fr: 'page d’un annuaire ou d’un salon à la place du site, laissée de côté',
    en: 'page of a directory or fair instead of the website, ignored',
  },
  SUMMARY_HAS_CONTACT: {
    fr: 'résumé avec une adresse électronique ou un téléphone, laissé de côté',
    en: 'summary contains an email address or phone number, ignored',
  },
  ADDRESS_SHARED: {
    fr: 'même adresse que des organisations sans lien apparent : cellule recopiée ?',
    en: 'same address as unrelated organisations: was the cell copied by mistake?',
  },
  SIREN_SHARED: {
    fr: 'ce SIREN est aussi celui d’une autre organisation',
    en: 'another organisation has the same SIREN',
  },
  NAME_DIFFERS: {
    fr: 'reconnu par son SIREN, sous un autre nom',
    en: 'matched by SIREN, under a different name',
  },
  HOMONYM: { fr: 'homonyme d’une organisation', en: 'another organisation has the same name' },
  SAME_AS_LINE: { fr: 'même organisation qu’une ligne plus haut', en: 'same organisation as a row above' },
  LISTED_AGAIN: {
    fr: 'organisation retirée, de nouveau publiée',
    en: 'withdrawn organisation, published again',
  },
  ...linkRemarkWords,
  FIGURE_ADDED: { fr: 'chiffre ajouté', en: 'figure added' },
  FIGURE_BESIDE: {
    fr: 'chiffre conservé sans être affiché, le chiffre actuel est prioritaire (s’il vient d’une version antérieure de cette liste, dites-le dans « Modifier les colonnes »)',
    en: 'figure saved but not displayed: the current figure takes priority (if it comes from an earlier version of this list, say so in “Edit the columns”)',
  },
  FIGURE_REMOVED: {
    fr: 'chiffre corrigé ou retiré dans Totem, la valeur de Totem est conservée',
    en: 'figure corrected or withdrawn in Totem, so the value in Totem is kept',
  },
  FIGURE_CONFIRMS: { fr: 'confirme le chiffre actuel', en: 'confirms the current figure' },
  FIGURE_IN_WORDS: {
    fr: 'ce n’est pas un nombre précis : conservé comme texte, hors des totaux',
    en: 'not an exact number: saved as text, not counted in totals',
  },
  HEADCOUNT_BRACKET: {
    fr: 'tranche d’effectif : faute de nombre exact, son minimum compte dans « au moins … emplois »',
    en: 'headcount bracket: without an exact number, its lower end counts in “at least … jobs”',
  },
  FIGURE_AMBIGUOUS: {
    fr: 'séparateur ambigu, valeur ignorée : écrivez 1234 ou 1,2340',
    en: 'ambiguous separator, value ignored: write 1234 or 1.2340',
  },
  FIGURE_TOO_FINE: {
    fr: 'trop de décimales, laissé de côté',
    en: 'too many decimals, ignored',
  },
  FIGURE_UNREAD: {
    fr: 'nombre illisible, laissé de côté',
    en: 'invalid number, ignored',
  },
};
