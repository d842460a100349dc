import { exampleId } from '#kit/base/ids.ts';
import { samplePaths } from '../browser/sample-paths.ts';
import { hiddenId } from './hidden-facts.ts';

/** What an address of the label may lead to: a candidature with what belongs to it, a session, a call being written. */
export interface Target {
  /** The candidature that the address names. */
  readonly slug: string;
  /** The candidature to which what the address names next belongs: another one where somebody tries their own address. */
  readonly owner: string;
  readonly session: string;
  readonly call: string;
}

/** Whether this line of the site map leads to something of the label by its address. */
export function isOfLabel(pattern: string): boolean {
  return (
    pattern.includes(':') &&
    /^\/(candidatures|instruction|decisions|jury|expertise|appels|lectures|lettres|engagements|sujets\/label)\//.test(
      pattern,
    )
  );
}

/** Kinds of `hiddenId` by the word that comes before the identifier. */
const kinds: Readonly<Record<string, string>> = {
  deliberations: 'piece',
  notes: 'note',
  propositions: 'offer',
  constats: 'finding',
  reunions: 'meeting',
  hypotheses: 'what-if',
  ...{ demandes: 'request', visites: 'visit', pieces: 'piece', preuves: 'piece', photos: 'piece' },
  ...{
    lettres: 'signed',
    engagements: 'commitment',
    suivi: 'commitment',
    pilotes: 'action',
    plan: 'commitment',
    recours: 'appeal',
    candidature: 'candidature',
  },
  ...{
    recusations: 'declaration',
    conflits: 'conflict',
    word: 'word',
    couples: 'pair',
    invitations: 'invitation',
    expertise: 'assignment',
  },
};

/** The address of this target on this line of the site map; null when a parameter is of a kind unknown here. */
export function addressOf(pattern: string, target: Target): string | null {
  const segments = pattern.split('/');
  const filled = segments.map((segment, rank) =>
    segment.startsWith(':')
      ? wordOf(segment.slice(1), segments[rank - 1] ?? '', target, segments[1])
      : segment,
  );
  return filled.includes(null) ? null : filled.join('/');
}

function wordOf(
  name: string,
  before: string,
  { slug, owner, session, call }: Target,
  first = '',
): string | null {
  if (name === 'slug') return before === 'appels' || before === 'brouillons' ? call : slug;
  if (name === 'session') return session;
  if (name === 'number') return '1';
  if (name === 'key') return before === 'chiffres' ? 'emplois' : 'directeur';
  if (name === 'image') return '0'.repeat(16);
  if (name === 'block') return 'figures';
  if (name === 'page') return 'criteres';
  if (name === 'list') return `seance-${session}`;
  if (name === 'step') return 'decision';
  if (name === 'token') return 'jeton-que-personne-n-a-recu';
  if (before === 'experts') return exampleId('person/expert-2');
  if (before === 'candidature') return exampleId(`candidature/${owner}`);
  // What an expert declares of themself is another thing than a conflict that the office keeps.
  const kind = first === 'expertise' && before === 'conflits' ? 'interest' : kinds[before];
  return kind === undefined ? null : hiddenId(owner, kind);
}

/** Parameters of the other modules where the browser's samples give none: something of the example, or nothing at all. */
const usual: Readonly<Record<string, string>> = {
  ...{
    number: '1',
    rank: '2',
    year: '2026',
    token: 'jeton',
    piece: exampleId('none'),
    id: exampleId('none'),
    answer: exampleId('none'),
    note: exampleId('none'),
    invitation: exampleId('none'),
    siren: '552032534',
    holder: 'label_digital-grenoble-2014',
    cohort: 'aucune',
    company: 'minalogic',
    registration: exampleId('none'),
    payment: exampleId('none'),
    application: exampleId('none'),
    call: 'aucun',
    hash: '0'.repeat(64),
    page: 'programme',
    kind: 'text',
    section: 'axes',
    image: exampleId('none'),
  },
};
const slugs: Readonly<Record<string, string>> = {
  'financements/appels': 'evenements-a-l-etranger-repetition',
  'en-tete': 'digital-grenoble',
  ...{
    anterieurs: 'digital-grenoble-2014',
    concours: 'french-tech-ticket-saison-2',
    exports: 'iati-repetition.xml',
    seances: 'repetition',
    deliberations: 'soutien-digital-grenoble-2014',
    acteurs: 'minalogic',
    actualites: 'le-totem-ouvre',
    entreprises: 'minalogic',
    missions: 'las-vegas-repetition',
    places: 'prix-de-l-export-fictif',
    vues: 'aucune',
    pages: 'aucune',
    cohortes: 'aucune',
    enveloppes: 'acceleration-repetition',
  },
};

/** An address to read for this line: the browser's sample, itself when it has no parameter, or one made from what is usual. */
export function usualAddress(pattern: string): string | null {
  const sample = samplePaths[pattern];
  if (sample) return sample;
  const segments = pattern.split('/');
  const filled = segments.map((segment, rank) => {
    if (!segment.startsWith(':')) return segment;
    const before = segments[rank - 1] ?? '';
    const file = /^:file\{\[a-z0-9-\]\+(.+)\}$/.exec(segment)?.[1];
    if (file) return `${slugs[before]}${file.replaceAll('\\', '')}`;
    if (segment === ':file') return 'acteurs.csv';
    const slug = slugs[`${segments[1]}/${before}`] ?? slugs[before];
    return (segment === ':slug' ? slug : usual[segment.slice(1)]) ?? null;
  });
  return filled.includes(null) ? null : filled.join('/');
}
