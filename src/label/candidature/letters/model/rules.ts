import type { Lang, Said } from '#kit/base/i18n.ts';

/** What signatories read. An empty English text stands for the French one. */
export interface LetterModel {
  readonly summary: Said;
  readonly body: Said;
  /** The summary of the last imported dossier. It opens the dossier unless the team wrote one on this site. */
  readonly importedSummary?: Said | null;
  /** The team's words in its last requests from the table. They are proposed again for a request that changes address. */
  readonly message?: string | undefined;
  /** The team's own deadline for letters. */
  readonly neededBy?: string | null | undefined;
}

export function textIn(text: Said, lang: Lang): string {
  return text[lang] || text.fr;
}

/** The `lang` attribute of a text that has no translation. */
export function langOf(text: Said, lang: Lang): Lang | undefined {
  return lang === 'en' && textIn(text, lang) === text.fr ? 'fr' : undefined;
}

const defaultBody = {
  fr: (title: string, carrier: string): string =>
    `Notre organisation soutient la candidature « ${title} », portée par ${carrier}.\n\nCe projet aidera les entreprises innovantes du territoire à grandir, à recruter et à se faire connaître. Nous souhaitons y prendre part.`,
  en: (title: string, carrier: string): string =>
    `Our organisation supports the application “${title}”, led by ${carrier}.\n\nThis project will help innovative local companies to grow, hire and become better known. We look forward to taking part.`,
};

export interface ModelSubject {
  readonly id: string;
  readonly title: Said;
  readonly about: Said;
  readonly carrier: string;
}

export function defaultModel({ title, about, carrier }: ModelSubject): LetterModel {
  return {
    summary: { fr: about.fr, en: about.en === about.fr ? '' : about.en },
    body: { fr: defaultBody.fr(title.fr, carrier), en: defaultBody.en(title.en, carrier) },
  };
}

const mergeField = /\{\s*([^{}]{1,60}?)\s*\}/g;

function namesOrganisation(field: string): boolean {
  return /^(organi[sz]ation|nom|name)$/i.test(field);
}

export function unknownField(text: string): string | undefined {
  return [...text.matchAll(mergeField)].find(([, field = '']) => !namesOrganisation(field))?.[0];
}

export function withOrganisation(text: string, organisation: string): string {
  return text.replace(mergeField, (whole, field: string) =>
    namesOrganisation(field) ? organisation : whole,
  );
}
