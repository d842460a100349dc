import { counted } from '#kit/base/grammar.ts';

/** The definitions of a territory's figures, wherever they are shown. */
export const territoryWords = {
  territory: { fr: 'Le territoire', en: 'The territory' },
  noPerimeter: {
    fr: 'Tout l’annuaire, sans limite géographique',
    en: 'The whole directory, wherever located',
  },
  inTerritory: { fr: 'dans le territoire', en: 'in the territory' },
  inDirectory: { fr: 'dans l’annuaire', en: 'in the directory' },
  companies: { fr: 'Entreprises', en: 'Companies' },
  companiesDefinition: {
    fr: 'Entreprises en activité de l’annuaire, situées dans le périmètre ou qui y ont un site. Les écoles, les laboratoires et les autres organisations sont comptés à part. L’annuaire n’est pas un recensement.',
    en: 'Active companies in the directory that are located in the area or have a site there. Schools, laboratories and other organisations are counted separately. The directory is not a census.',
  },
  withoutTown: {
    fr: (count: number) => `dont ${counted(count, 'fr', 'entreprise')} sans commune connue`,
    en: (count: number) => `including ${counted(count, 'en', 'company', 'companies')} with no known town`,
  },
  withoutLarge: {
    fr: (count: number) => `hors ${counted(count, 'fr', 'grand employeur', 'grands employeurs')}`,
    en: (count: number) => `excluding ${counted(count, 'en', 'large employer')}`,
  },
  jobs: { fr: 'Emplois', en: 'Jobs' },
  localJobs: { fr: 'Emplois locaux', en: 'Local jobs' },
  jobsDefinition: {
    fr: 'Emplois des entreprises en activité du territoire : leurs emplois locaux s’ils sont connus, sinon leur dernier effectif connu.',
    en: 'Jobs at the territory’s active companies: their local jobs where known, otherwise their latest known headcount.',
  },
  headcount: {
    fr: 'Un grand employeur ou le site d’une entreprise venue d’ailleurs ne compte que pour ses emplois locaux.',
    en: 'A large employer, or the site of a company based elsewhere, counts for its local jobs only.',
  },
  turnover: {
    fr: 'Entreprises du territoire, sauf les grands employeurs et les sites d’entreprises venues d’ailleurs.',
    en: 'The territory’s companies, except large employers and the sites of companies based elsewhere.',
  },
  round: {
    fr: 'Entreprises du territoire, même fermées depuis, sauf les sites d’entreprises venues d’ailleurs. Chaque levée compte une fois.',
    en: 'The territory’s companies, even if since closed, except the sites of companies based elsewhere. Each round counts once.',
  },
  publicOnly: {
    fr: 'Les données confidentielles ne sont pas comptées.',
    en: 'Confidential data is not counted.',
  },
  coverage: {
    fr: (known: number, all: string) => `connu pour ${counted(known, 'fr', 'entreprise')} sur ${all}`,
    en: (known: number, all: string) =>
      `known for ${counted(known, 'en', 'company', 'companies')} out of ${all}`,
  },
  raisedBy: {
    fr: (count: number) => `par ${counted(count, 'fr', 'entreprise')}`,
    en: (count: number) => `by ${counted(count, 'en', 'company', 'companies')}`,
  },
} as const;

/** Why an organisation, or one of its figures, is not in a total. */
export const apartReasons = {
  outside: { fr: 'Hors du périmètre', en: 'Outside the area' },
  unknown_town: { fr: 'Commune inconnue', en: 'Town not known' },
  large: {
    fr: 'Grand employeur : seuls ses emplois locaux comptent',
    en: 'Large employer: only its local jobs count',
  },
  local_site: {
    fr: 'Site local : seuls ses emplois locaux comptent',
    en: 'Local site: only its local jobs count',
  },
  not_company: {
    fr: 'École, laboratoire ou autre organisation',
    en: 'School, laboratory or other organisation',
  },
  excluded: { fr: 'Non comptée, par choix de l’équipe', en: 'Left out by the team' },
  inactive: { fr: 'Fermée ou pas encore créée', en: 'Closed or not yet founded' },
} as const;
