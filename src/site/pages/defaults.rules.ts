import type { Said } from '#kit/base/i18n.ts';
import { asMarkdown } from '#kit/formats/plain-text.ts';
import type { Contacts } from '../core/legal.rules.ts';
import type { HighlightKind, PageContent, PageName, Section } from '../core/page.rules.ts';
import { type Activity, activities } from '../core/settings.rules.ts';

export interface SiteFacts {
  /** Null while nobody has named the site. */
  readonly name: string | null;
  /** The town after which people would name the territory. */
  readonly town?: string | null;
  readonly runs: readonly Activity[];
  /** Whether the team has kept a finding that is public. */
  readonly hasFindings?: boolean;
  readonly contacts?: Contacts | null | undefined;
}

const seeActors = { label: { fr: 'Voir l’annuaire', en: 'View the directory' }, address: '/acteurs' };
const seeCalls = { label: { fr: 'Voir les appels', en: 'See the calls' }, address: '/appels' };
const calls: Section = {
  id: 'calls',
  kind: 'calls',
  title: { fr: 'Les appels à candidatures', en: 'Calls for applications' },
};
const contents: Section = {
  id: 'contents',
  kind: 'contents',
  title: { fr: 'Sur ce site', en: 'On this site' },
};
const figures: Section = {
  id: 'figures',
  kind: 'figures',
  title: { fr: 'En chiffres', en: 'In figures' },
  links: [{ label: { fr: 'Tous les chiffres', en: 'All the figures' }, address: '/chiffres' }],
};
const actors: Section = {
  id: 'listed',
  kind: 'actors',
  title: { fr: 'Organisations listées', en: 'Organisations listed' },
};

const openings = {
  territory: {
    lead: {
      fr: 'Découvrez les entreprises innovantes, les chiffres clés et les projets de notre territoire.',
      en: 'Discover our territory’s innovative companies, key figures and projects.',
    },
    links: [
      seeActors,
      { label: { fr: 'Découvrir le territoire', en: 'Discover the territory' }, address: '/territoire' },
    ],
  },
  programme: {
    lead: {
      fr: 'Nos appels, les candidatures reçues, les labels décernés et les aides versées.',
      en: 'Our calls, the applications received, the labels granted and the awards paid.',
    },
    links: [seeCalls],
  },
  council: {
    lead: {
      fr: 'Les séances, les votes et les délibérations de notre assemblée.',
      en: 'Our council’s meetings, votes and resolutions.',
    },
    links: [{ label: { fr: 'Suivre le conseil', en: 'Follow the council' }, address: '/conseil' }],
  },
} as const;

const text = (id: string, title: Said, body: Said): Section => ({ id, kind: 'text', title, text: body });

const automatic = (...kinds: HighlightKind[]): Section[] => kinds.map((kind) => ({ id: kind, kind }));

/** A site that only presents a territory needs no list of its sections: the page shows them. */
function homeSections(runs: readonly Activity[]): Section[] {
  const programme = runs.includes('programme') ? [calls] : [];
  if (!runs.includes('territory'))
    return [
      contents,
      ...programme,
      ...(programme.length > 0 ? automatic('events') : []),
      ...automatic('posts'),
    ];
  return [
    ...automatic('totals', 'champions', 'map', 'rounds', 'events', 'posts'),
    ...programme,
    ...(runs.length > 1 ? [contents] : []),
    ...automatic('partners', 'join'),
  ];
}

/** Typed lines, which stay text. */
function paragraphs(lines: readonly (string | null)[]): Said {
  const markdown = asMarkdown(lines.filter(Boolean).join('\n\n'), 'plain');
  return { fr: markdown, en: markdown };
}

function publisherText({ organisation, address, phone, email, director }: Contacts): Said {
  const lines = [`${organisation}, ${address}`, phone, email];
  return {
    fr: paragraphs([...lines, director && `Direction de la publication : ${director}`]).fr,
    en: paragraphs([...lines, director && `Publication director: ${director}`]).en,
  };
}

/** Loi 2004-575, article 1-1, also asks for whoever else stores the site's data. */
function processorsSection(processors: Said | null | undefined): ReturnType<typeof text>[] {
  if (!processors) return [];
  const title = { fr: 'Stockage et autres sous-traitants', en: 'Storage and other processors' };
  return [
    text('processors', title, { fr: paragraphs([processors.fr]).fr, en: paragraphs([processors.en]).en }),
  ];
}

function territoryTitle(name: string | null): Said {
  if (name === null) return { fr: 'Le territoire', en: 'The territory' };
  return { fr: `Pourquoi ${name}\u00a0?`, en: `Why ${name}?` };
}

/** What each page says until somebody edits it. */
export const defaultPages: Readonly<Record<PageName, (site: SiteFacts) => PageContent>> = {
  home: ({ name, runs, hasFindings }) => ({
    heading: {
      ...openings[runs[0] ?? 'territory'],
      title:
        name === null
          ? {
              fr: 'Un programme de labellisation, de la candidature au financement',
              en: 'A labelling programme, from application to funding',
            }
          : undefined,
      illustration: 'waves',
    },
    sections: [...(hasFindings ? automatic('findings') : []), ...homeSections(runs)],
  }),
  territory: ({ name, town }) => ({
    heading: {
      title: territoryTitle(town ?? name),
      lead: {
        fr: 'Nos entreprises, ce qu’elles font et ce qui les distingue.',
        en: 'Our companies, what they do and what sets them apart.',
      },
    },
    sections: [
      ...automatic('totals', 'findings', 'champions', 'chain'),
      {
        id: 'perimeter',
        kind: 'perimeter',
        title: { fr: 'Le périmètre', en: 'Area covered' },
        links: [
          {
            label: {
              fr: 'Pourquoi ces organisations sont listées',
              en: 'Why these organisations are listed',
            },
            address: '/territoire/perimetre',
          },
        ],
      },
      actors,
      figures,
      { id: 'timeline', kind: 'timeline', title: { fr: 'Les étapes', en: 'The steps' } },
      ...automatic('join'),
    ],
  }),
  programme: ({ name }) => ({
    heading: {
      kicker: name === null ? undefined : { fr: name, en: name },
      title: { fr: 'Le programme et ses résultats', en: 'The programme and its results' },
      lead: {
        fr: 'Un appel fixe les critères. Les territoires déposent un dossier, qui est instruit avant la décision de label.',
        en: 'A call sets the criteria. Territories submit an application, which is reviewed before a decision is made on the label.',
      },
      links: [seeCalls, { label: { fr: 'Voir les labels', en: 'See the labels' }, address: '/labels' }],
    },
    sections: [
      calls,
      {
        id: 'functions',
        kind: 'functions',
        title: { fr: 'Les structures du programme', en: 'Who runs the programme' },
      },
      { id: 'people', kind: 'roles', title: { fr: 'Les personnes', en: 'The people' } },
    ],
  }),
  legal: ({ contacts }) => {
    const missing = {
      fr: 'Pas encore renseigné par l’équipe du site.',
      en: 'Not yet provided by the site’s team.',
    };
    return {
      heading: { title: { fr: 'Mentions légales', en: 'Legal notice' } },
      sections: [
        text(
          'publisher',
          { fr: 'Éditeur et direction de la publication', en: 'Publisher and publication director' },
          contacts ? publisherText(contacts) : missing,
        ),
        text(
          'host',
          { fr: 'Hébergeur', en: 'Hosting provider' },
          contacts?.host ? paragraphs([contacts.host]) : missing,
        ),
        ...processorsSection(contacts?.processors),
        text(
          'software',
          { fr: 'Logiciel', en: 'Software' },
          {
            fr: 'Ce site fonctionne avec Totem, logiciel libre sous licence EUPL-1.2. Sa police est Source Sans 3, d’Adobe, sous licence SIL Open Font License 1.1.',
            en: 'This site runs on Totem, free software under the EUPL-1.2 licence. Its typeface is Source Sans 3, by Adobe, under the SIL Open Font License 1.1.',
          },
        ),
      ],
    };
  },
  privacy: () => ({
    heading: { title: { fr: 'Données personnelles', en: 'Privacy' } },
    sections: [
      text(
        'data',
        { fr: 'Ce que ce site conserve', en: 'What this site keeps' },
        {
          fr: 'Les pages publiques se lisent sans compte. Le site peut compter leurs affichages par mois et par langue, sans cookie ni adresse IP. Les cookies servent uniquement à vous connecter, à confirmer l’enregistrement d’un formulaire et à retrouver votre dernière vue d’une liste de travail ou une saisie interrompue. Votre navigateur garde une copie de vos saisies non enregistrées et vous la propose pendant sept jours ; la déconnexion l’efface.\n\nPour chaque compte, le site conserve un nom, une adresse électronique et des rôles. Il conserve aussi ce qui est envoyé par ses formulaires. Chaque action est inscrite au [journal](/journal) avec son auteur et sa date.',
          en: 'You can read public pages without an account. The site may count page views by month and language, without a cookie or an IP address. Cookies are used only to sign you in, to confirm that a form was saved and to remember your last view of a working list or an interrupted form. Your browser keeps a copy of what you typed and did not save, and offers it for seven days. Signing out deletes it.\n\nFor each account the site keeps a name, an e-mail address and roles. It also keeps what is sent through its forms. Each action is recorded in the [audit log](/journal) with its author and date.',
        },
      ),
      text(
        'rights',
        { fr: 'Vos droits', en: 'Your rights' },
        {
          fr: 'Vous pouvez accéder à vos données, les faire rectifier ou effacer, en limiter le traitement, vous y opposer et, selon la base légale, en demander la portabilité (RGPD, articles 15 à 21). Vous pouvez retirer un consentement à tout moment, et donner des directives sur le sort de vos données après votre décès.\n\n[Écrivez au responsable du traitement ou à son délégué à la protection des données](/contact), qui a un mois pour répondre. Vous pouvez aussi adresser une réclamation à la [CNIL](https://www.cnil.fr).',
          en: 'You may access your data, have it corrected or erased, restrict or object to its processing and, depending on the legal basis, ask for a portable copy (GDPR, articles 15 to 21). You may withdraw consent at any time, and give instructions for your data after your death.\n\n[Write to the controller or its data protection officer](/contact), who has a month to answer. You may also complain to the [CNIL](https://www.cnil.fr).',
        },
      ),
    ],
  }),
};

/** Defaults of earlier releases, which saved pages still hold. */
const formerRights: Said = {
  fr: 'Pour accéder à vos données, les faire rectifier ou effacer, ou vous opposer à leur traitement (RGPD, articles 15 à 21), écrivez à l’éditeur indiqué dans les [mentions légales](/mentions-legales). Vous pouvez aussi saisir la CNIL.',
  en: 'To access your data, have it corrected or erased, or object to its processing (GDPR, articles 15 to 21), write to the publisher named in the [legal notice](/mentions-legales). You may also complain to the CNIL.',
};

const formerTerritoryLead: Said = {
  fr: 'Le périmètre, les organisations et les chiffres clés du territoire.',
  en: 'The territory’s area, organisations and key figures.',
};

/** Every text of the default pages, with its translation. */
function shippedTexts(value: unknown): Said[] {
  if (typeof value !== 'object' || value === null) return [];
  return 'fr' in value ? [value as Said] : Object.values(value).flatMap(shippedTexts);
}

/** True when `en` is the translation of a default text that `fr` has replaced: it no longer says the same thing. */
export function isLeftoverTranslation({ fr, en }: Said): boolean {
  const all = [
    openings,
    formerRights,
    formerTerritoryLead,
    Object.values(defaultPages).map((page) => page({ name: null, runs: activities })),
  ];
  const originals = shippedTexts(all).filter((one) => one.en === en);
  return originals.length > 0 && !originals.some((one) => one.fr === fr);
}
