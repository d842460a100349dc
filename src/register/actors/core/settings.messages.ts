/** Texts of the forms for a register's perimeter, description and contours. */
export const settingsWords = {
  editPerimeter: { fr: 'Modifier le périmètre', en: 'Edit the area' },
  perimeterLead: {
    fr: 'Les lieux que couvre le territoire. Ils figurent sur ses pages et délimitent sa carte. Une organisation située ailleurs reste dans l’annuaire.',
    en: 'The places that the territory covers. They are shown on its pages and define the area shown on its map. Organisations located elsewhere are still listed.',
  },
  places: { fr: 'Lieux couverts', en: 'Places covered' },
  describe: { fr: 'Présentation de l’annuaire', en: 'Description of the directory' },
  describeLead: {
    fr: 'Ces textes accompagnent l’annuaire et ses exports. Sans texte anglais, le texte français est affiché. Sans aucun texte, un texte par défaut est utilisé.',
    en: 'This text appears with the directory and its exports. If the English is blank, the French is shown. If both are blank, the default text is used.',
  },
  leadFr: { fr: 'Introduction, en français', en: 'Introduction, in French' },
  leadEn: { fr: 'Introduction, en anglais', en: 'Introduction, in English' },
  headingFr: {
    fr: 'Titre des types de produit, en français',
    en: 'Heading of the product types, in French',
  },
  headingEn: {
    fr: 'Titre des types de produit, en anglais',
    en: 'Heading of the product types, in English',
  },
  notesFr: { fr: 'Notes de méthode, en français', en: 'Methodology notes, in French' },
  notesEn: { fr: 'Notes de méthode, en anglais', en: 'Methodology notes, in English' },
  notesHint: {
    fr: 'Ce que la liste contient, et ses limites. Une note par ligne.',
    en: 'What the list contains and its limitations. One note per line.',
  },
  besideCount: {
    fr: 'Chiffre à afficher à côté du nombre d’organisations',
    en: 'Figure to show next to the number of organisations',
  },
  besideTotal: {
    fr: 'Chiffre publié à afficher à côté du total de l’annuaire',
    en: 'Published figure to show next to the directory’s total',
  },
  none: { fr: 'Aucun', en: 'None' },
  contours: { fr: 'Contours des communes', en: 'Town boundaries' },
  contoursLead: {
    fr: 'Importez un fichier de communes, par exemple celui de geo.api.gouv.fr, pour afficher leurs limites sur la carte. Pour chaque commune, le dernier contour importé est utilisé.',
    en: 'Import a file of towns, such as the one from geo.api.gouv.fr, to draw their boundaries on the map. For each town, the latest import is used.',
  },
  contoursFile: { fr: 'Fichier GeoJSON', en: 'GeoJSON file' },
  contoursHint: {
    fr: '.geojson ou .json, 30 Mo au plus : des polygones ou des points en WGS 84, chacun avec son code Insee (propriété « code »).',
    en: '.geojson or .json, at most 30 MB: polygons or points in WGS 84, each with its INSEE code (property “code”).',
  },
  contoursSource: { fr: 'Source, citée sous la carte', en: 'Source, credited under the map' },
  importContours: { fr: 'Importer les contours', en: 'Import the boundaries' },
  seeMap: { fr: 'Voir la carte', en: 'See the map' },
  contoursDone: {
    fr: (placed: string, ignored: string) =>
      `Communes placées : ${placed}. Codes ignorés (aucune commune actuelle ne correspond) : ${ignored}.`,
    en: (placed: string, ignored: string) =>
      `Towns placed on the map: ${placed}. Codes ignored (no current town matches): ${ignored}.`,
  },
} as const;

export const contourRefusals = {
  SAME_FILE: { fr: 'Ce fichier est déjà importé.', en: 'This file has already been imported.' },
  SOURCE_MISSING: { fr: 'Indiquez la source.', en: 'Enter the source.' },
  DATE_INVALID: {
    fr: 'Saisissez une date, par exemple 2024, 10/2024 ou 16/10/2024.',
    en: 'Enter a date, such as 2024, 10/2024 or 16/10/2024.',
  },
  NOT_GEOJSON: {
    fr: 'Ce fichier n’est pas une collection GeoJSON (FeatureCollection).',
    en: 'This file is not a GeoJSON FeatureCollection.',
  },
  NO_FEATURE: {
    fr: 'Ce fichier ne contient aucune commune française existante.',
    en: 'This file does not contain any existing French town.',
  },
  NO_CODE: {
    fr: 'Objet {text} : il manque un code Insee à cinq caractères.',
    en: 'Feature {text}: a five-character INSEE code is missing.',
  },
  BAD_GEOMETRY: {
    fr: 'Objet {text} : ce n’est pas un point ou un polygone valide.',
    en: 'Feature {text}: this is not a valid point or polygon.',
  },
  LATITUDE_FIRST: {
    fr: 'Objet {text} : la latitude et la longitude sont inversées. En GeoJSON, indiquez la longitude en premier.',
    en: 'Feature {text}: latitude comes before longitude. GeoJSON puts longitude first: swap them.',
  },
  NOT_DEGREES: {
    fr: 'Objet {text} : les coordonnées ne sont pas en degrés. Convertissez le fichier en WGS 84.',
    en: 'Feature {text}: the coordinates are not in degrees. Convert the file to WGS 84.',
  },
  CODE_TWICE: {
    fr: 'Objet {text} : cette commune figure deux fois dans le fichier.',
    en: 'Feature {text}: this town appears twice in the file.',
  },
} as const;
