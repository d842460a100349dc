/** Fixed words of the public pages. */
export const pageWords = {
  edit: { fr: 'Modifier cette page', en: 'Edit this page' },
  notSetUp: {
    fr: 'Ce site n’est pas encore installé. Si c’est le vôtre, ouvrez le lien que Totem a affiché à son démarrage.',
    en: 'This site is not set up yet. If it is yours, open the link that Totem displayed when it started.',
  },
  source: { fr: 'Source', en: 'Source' },
  sourceIs: { fr: 'Source :', en: 'Source:' },
  unknownDate: { fr: 'date non connue', en: 'date not known' },
  between: {
    fr: (a: string, b: string) => `entre le ${a} et le ${b}`,
    en: (a: string, b: string) => `between ${a} and ${b}`,
  },
  from: { fr: 'depuis', en: 'since' },
  until: { fr: 'jusqu’à', en: 'until' },
  attested: { fr: 'attesté', en: 'confirmed' },
  rolesAndSources: {
    fr: (count: number) => `Rôles, dates et sources (${count})`,
    en: (count: number) => `Roles, dates and sources (${count})`,
  },
  datesUnknown: { fr: 'Les dates qui manquent ne sont pas connues.', en: 'Missing dates are not known.' },
  nameErased: { fr: 'nom effacé', en: 'name erased' },
  byKind: { fr: 'Par type d’organisation', en: 'By type of organisation' },
  listedNote: {
    fr: 'Ces nombres correspondent aux organisations de l’annuaire. Ils ne mesurent pas la taille de l’écosystème.',
    en: 'These numbers count the organisations in the directory. They do not measure the size of the ecosystem.',
  },
  kind: { fr: 'Type d’organisation', en: 'Type of organisation' },
  count: { fr: 'Organisations listées', en: 'Listed here' },
  total: { fr: 'Total', en: 'Total' },
  listedOne: { fr: 'organisation listée ici', en: 'organisation listed here' },
  listedMany: { fr: 'organisations listées ici', en: 'organisations listed here' },
  noActor: { fr: 'L’annuaire est vide pour l’instant.', en: 'The directory is empty for now.' },
  closes: { fr: 'Clôture :', en: 'Closes:' },
  inSection: { fr: 'Dans cette rubrique', en: 'In this section' },
  territories: { fr: 'Les territoires', en: 'The territories' },
  territoriesLead: {
    fr: 'Chaque territoire a ses pages, son annuaire, ses chiffres et ses actualités.',
    en: 'Each territory has its own pages, directory, figures and news.',
  },
  noTerritory: { fr: 'Aucun territoire pour l’instant.', en: 'No territories yet.' },
} as const;

/** The accessibility page: what was checked, how, and how to tell us what does not work. */
export const accessibilityWords = {
  title: { fr: 'Accessibilité', en: 'Accessibility' },
  lead: {
    fr: 'Ces pages sont consultables sans JavaScript, au clavier, avec un lecteur d’écran, sur un téléphone (dès 320 pixels de large) et sur un grand écran de salle.',
    en: 'These pages work without JavaScript, with a keyboard or screen reader, on a phone (from 320 pixels wide) and on a large meeting-room screen.',
  },
  state: { fr: 'État de conformité', en: 'Compliance status' },
  stateText: {
    fr: 'Référentiel visé : RGAA 4.1 et WCAG 2.2 niveau AA. Chaque page est contrôlée automatiquement dans les deux langues à chaque modification du logiciel. Un contrôle automatique ne détecte qu’une partie des défauts : aucun audit complet n’a encore été fait, et nous ne déclarons donc pas de conformité.',
    en: 'Target: RGAA 4.1 and WCAG 2.2 level AA. Every page is checked automatically in both languages whenever the software changes. Automatic checks find only some problems. No full audit has been carried out yet, so we do not claim compliance.',
  },
  tell: { fr: 'Signaler un problème', en: 'Report a problem' },
  tellText: {
    fr: 'Écrivez à l’équipe de ce site, ou au Défenseur des droits si elle ne répond pas.',
    en: 'Write to this site’s team. If you get no reply, contact the Défenseur des droits (the French ombudsman).',
  },
} as const;
