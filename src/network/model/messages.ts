import { counted } from '#kit/base/grammar.ts';
import type { Lang, Said } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { sumShort, territoryWords } from '#register/public.ts';
import type { Failure } from './member.rules.ts';
import type { Definition, Measure, Total } from './summary.rules.ts';

export const networkWords = {
  network: { fr: 'Le réseau national', en: 'The national network' },
  territory: { fr: 'Territoire', en: 'Territory' },
  label: { fr: 'Label', en: 'Label' },
  updated: { fr: 'Mise à jour', en: 'Updated' },
  unknown: { fr: 'non connu', en: 'not known' },
  stale: { fr: 'pas à jour', en: 'out of date' },
  unsigned: { fr: 'non signé', en: 'unsigned' },
  spreadsheet: { fr: 'tableur', en: 'spreadsheet' },
  noKey: {
    fr: 'La clé de signature de ce site est indisponible.',
    en: 'This site’s signing key is unavailable.',
  },
  coverage: {
    fr: (known: string, of: string) => `connu pour ${known} sur ${of} organisations`,
    en: (known: string, of: string) => `known for ${known} of ${of} organisations`,
  },
  knownFor: {
    fr: (known: number) => `connu pour ${counted(known, 'fr', 'organisation')}`,
    en: (known: number) => `known for ${counted(known, 'en', 'organisation')}`,
  },
  years: {
    fr: (first: number, last: number) =>
      first === last ? `chiffres de ${last}` : `chiffres de ${first} à ${last}`,
    en: (first: number, last: number) =>
      first === last ? `${last} figures` : `figures from ${first} to ${last}`,
  },
} as const;

export const measureNames: Readonly<Record<Measure, Said>> = {
  organisations: { fr: 'Organisations', en: 'Organisations' },
  companies: { fr: 'Entreprises', en: 'Companies' },
  jobs: { fr: 'Emplois', en: 'Jobs' },
  raised: { fr: 'Fonds levés', en: 'Funds raised' },
  champions: { fr: 'Champions', en: 'Champions' },
};

export const definitionTexts: Readonly<Record<Definition, Said>> = {
  territory_companies: territoryWords.companiesDefinition,
  territory_jobs: territoryWords.jobsDefinition,
  territory_funds: {
    fr: 'Les levées de fonds publiques de l’année des entreprises du territoire, sans les subventions ni les prêts.',
    en: 'The year’s public funding rounds of the territory’s companies, without grants or loans.',
  },
  listed: {
    fr: 'Les organisations de l’annuaire public du territoire.',
    en: 'The organisations in the territory’s public directory.',
  },
  listed_companies: {
    fr: 'Les start-up, PME et grandes entreprises de l’annuaire public du territoire, y compris celles qui ont fermé.',
    en: 'The startups, small, medium and large companies in the territory’s public directory, including those that have closed.',
  },
  headcount: {
    fr: 'Le dernier effectif public de chaque organisation de l’annuaire, tous sites confondus.',
    en: 'The latest public headcount of each organisation in the directory, across all its sites.',
  },
  local_jobs: {
    fr: 'Les derniers emplois salariés publiés pour chaque organisation de l’annuaire, selon la définition du territoire.',
    en: 'The latest salaried jobs published for each organisation in the directory, as the territory defines them.',
  },
  rounds: {
    fr: 'Les levées de fonds publiques de l’année, en euros, sans les subventions ni les prêts.',
    en: 'The year’s public funding rounds, in euros, without grants or loans.',
  },
  latest_cohort: {
    fr: 'Les entreprises de la dernière promotion du territoire qui figurent encore dans son annuaire public. Une promotion reste telle qu’elle a été publiée : sa page peut donc en compter davantage.',
    en: 'The companies in the territory’s latest cohort that are still in its public directory. A cohort stays as it was published, so its own page may count more.',
  },
  declared: {
    fr: 'Le chiffre que le territoire a envoyé dans un tableur, selon sa propre définition.',
    en: 'The figure that the territory sent in a spreadsheet, by its own definition.',
  },
};

export function measureName(measure: Measure, raisedYear: number, lang: Lang): string {
  return measure === 'raised' ? `${measureNames.raised[lang]} ${raisedYear}` : measureNames[measure][lang];
}

/** “2025”, or “2024–2025”. */
export function yearSpan({ first, last }: NonNullable<Total['figureYears']>): string {
  return first === last ? String(last) : `${first}–${last}`;
}

export function valueText(measure: Measure, value: number, lang: Lang): string {
  return sumShort(String(value), measure === 'raised' ? 'money' : 'number', lang);
}

/** Its years, its coverage, and the source that a spreadsheet named. */
export function totalDetail({ figureYears, known, of, source }: Total, lang: Lang): string {
  return [
    figureYears && networkWords.years[lang](figureYears.first, figureYears.last),
    known !== null &&
      (of === null
        ? networkWords.knownFor[lang](known)
        : networkWords.coverage[lang](formatNumber(known, lang), formatNumber(of, lang))),
    source,
  ]
    .filter(Boolean)
    .join(', ');
}

export const failureTexts: Readonly<Record<Failure, Said>> = {
  NOT_ALLOWED: {
    fr: 'Cette adresse est locale ou privée. L’administrateur du serveur doit l’autoriser (TOTEM_NETWORK_ALLOW).',
    en: 'This address is local or private. The server administrator must allow it (TOTEM_NETWORK_ALLOW).',
  },
  UNREACHABLE: {
    fr: 'Le site est injoignable : nom de domaine introuvable, ou connexion refusée ou interrompue.',
    en: 'The site cannot be reached: its domain name was not found, or the connection was refused or cut.',
  },
  CERTIFICATE: {
    fr: 'La connexion sécurisée a échoué. Le certificat du site est peut-être expiré ou non reconnu.',
    en: 'The secure connection failed. The site’s certificate may be expired or untrusted.',
  },
  TOO_SLOW: { fr: 'Le site n’a pas répondu à temps.', en: 'The site did not answer in time.' },
  TOO_LARGE: { fr: 'La réponse du site est trop volumineuse.', en: 'The site’s answer is too large.' },
  TOO_MANY_PAGES: { fr: 'La liste du site a trop de pages.', en: 'The site’s list has too many pages.' },
  REDIRECT: {
    fr: 'Le site redirige vers une autre adresse, qui n’est pas suivie. Saisissez son adresse définitive.',
    en: 'The site redirects to another address, which is not followed. Enter its final address.',
  },
  HTTP_ERROR: { fr: 'Le site a répondu par une erreur.', en: 'The site answered with an error.' },
  NOT_TOTEM: {
    fr: 'Aucune donnée de Totem à cette adresse. Vérifiez-la, ou demandez la mise à jour du site.',
    en: 'There is no Totem data at this address. Check it, or ask for the site to be upgraded.',
  },
  INVALID: {
    fr: 'La réponse du site n’a pas le format attendu.',
    en: 'The site’s answer is not in the expected format.',
  },
  NEWER_FORMAT: {
    fr: 'Le site utilise un format plus récent. Mettez Totem à jour ici pour le lire.',
    en: 'The site uses a newer format. Upgrade Totem here to read it.',
  },
  BAD_SIGNATURE: {
    fr: 'La signature ne correspond pas aux données reçues.',
    en: 'The signature does not match the data received.',
  },
  PAGE_ALTERED: {
    fr: 'L’annuaire reçu ne correspond pas au résumé signé. Il a peut-être changé pendant la lecture.',
    en: 'The directory received does not match the signed summary. It may have changed while it was being read.',
  },
  SIGNATURE_MISSING: {
    fr: 'Le site signait ses données et ne publie plus de résumé signé.',
    en: 'The site used to sign its data, and no longer publishes a signed summary.',
  },
  KEY_CHANGED: {
    fr: 'Le site signe avec une autre clé. Vérifiez-la auprès de son équipe avant de l’accepter.',
    en: 'The site signs with a different key. Check it with the site’s team before you accept it.',
  },
  WRONG_ADDRESS: {
    fr: 'Ces données ont été signées pour une autre adresse. Saisissez l’adresse publique du site (PUBLIC_URL).',
    en: 'This data was signed for a different address. Enter the site’s public address (PUBLIC_URL).',
  },
  OTHER_TERRITORY: {
    fr: 'Cette adresse est maintenant celle d’un autre territoire.',
    en: 'This address now belongs to a different territory.',
  },
  NAME_TAKEN: {
    fr: 'Le site donne le nom d’un autre territoire du réseau. S’il le remplace, retirez d’abord l’ancien ou, s’il est hébergé ici, rattachez-le à ce site depuis sa page.',
    en: 'The site gives the name of another territory in the network. If it replaces that one, remove the old one first or, if it is hosted here, link it to this site from its page.',
  },
  ALREADY_MEMBER: {
    fr: 'Ce territoire fait déjà partie du réseau.',
    en: 'This territory is already in the network.',
  },
  EXAMPLE: {
    fr: 'Ce site contient l’exemple de Totem, qui ne peut pas rejoindre un vrai réseau.',
    en: 'This site holds Totem’s example, which cannot join a real network.',
  },
};

export const refusals = {
  ...failureTexts,
  URL_INVALID: {
    fr: 'Saisissez l’adresse du site, par exemple https://annuaire.exemple.fr.',
    en: 'Enter the site’s address, for example https://directory.example.org.',
  },
  URL_CREDENTIALS: {
    fr: 'Saisissez une adresse sans identifiant ni mot de passe.',
    en: 'Enter an address without a user name or password.',
  },
  NOT_AN_OFFICE: {
    fr: 'Ce site est celui d’un territoire, et ne présente aucun réseau. Demandez à la direction du programme l’adresse de son site. Si c’est bien celle-ci, elle doit d’abord y ajouter un territoire.',
    en: 'This is a territory’s site, and it shows no network. Ask the programme office for the address of its site. If it is this one, the office must first add a territory to it.',
  },
  SITE_TAKEN: {
    fr: 'Ce site est déjà celui d’un autre territoire du réseau. Refusez la demande ou, si c’est le même territoire, rattachez-le depuis la page de ce site dans la liste.',
    en: 'This site already belongs to another territory in the network. Decline the request or, if it is the same territory, link it from that site’s page in the list.',
  },
  OTHER_APPLICANT: {
    fr: 'Le label de ce site a été accordé à un autre territoire que celui-ci. Changez d’abord de label.',
    en: 'This site’s label was granted to a different territory. Change the label first.',
  },
  THIS_SITE: {
    fr: 'Cette adresse est celle du programme. Saisissez celle du site du territoire.',
    en: 'This is the programme’s address. Enter the address of the territory’s own site.',
  },
  SITE_CONFIRMED: {
    fr: 'La direction du programme a confirmé le site de ce territoire. Elle seule peut annuler ce rattachement.',
    en: 'The programme office has confirmed this territory’s site. Only the office can undo that link.',
  },
  LABEL_TAKEN: {
    fr: 'Ce label est déjà rattaché à un autre territoire du réseau.',
    en: 'This label is already linked to another territory in the network.',
  },
  UNKNOWN_LABEL: {
    fr: 'Aucun label n’a cet identifiant. Il figure dans l’adresse de sa page, après /candidatures/.',
    en: 'No label has this ID. It is in the address of the label’s page, after /candidatures/.',
  },
  UNKNOWN_MEMBER: {
    fr: 'Aucun territoire du réseau n’a cette adresse ou cet identifiant.',
    en: 'No territory in the network has this address or ID.',
  },
  KEY_NOT_OFFERED: {
    fr: 'Le site ne présente plus cette clé. Rechargez la page.',
    en: 'The site no longer offers this key. Reload the page.',
  },
} as const;

export type Refusal = keyof typeof refusals;
