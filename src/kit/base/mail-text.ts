// The text of a mail in each language, and its greeting.
import { addressIn, type Lang, type Said } from './i18n.ts';

export interface MailText {
  readonly subject: string;
  readonly body: string;
}

/** `subject` and `body` are for a recipient whose language is not known. The others get their own version. */
export interface TranslatedMail extends MailText {
  readonly versions?: Said<MailText>;
}

export const greetings: Said = { fr: 'Bonjour,', en: 'Hello,' };

const greetingWord =
  /^(bonjour|bonsoir|salut|ch[eè]re?s?|madame|mesdames|monsieur|messieurs|hello|hi|dear|good (morning|afternoon|evening))(?!\p{L})/iu;

/** Adds a greeting unless the text opens with one: a usual word, or a short line that ends with a comma. */
export function withGreeting(body: string, lang: Lang): string {
  const start = body.replace(/^[\s*_#]+/, '');
  const isGreeted = greetingWord.test(start) || /^[^\n]{1,60},[ \r]*\n/.test(start);
  return isGreeted ? body : `${greetings[lang]}\n\n${body}`;
}

/** A link to a page of this site, in the reader's language, whichever it was made in. */
export function linkIn(lang: Lang, url: string): string {
  return addressIn(lang, url.replace(/^(https?:\/\/[^/]+)?\/en(?=\/)/, '$1'));
}

/** Writes a mail in each language. A recipient whose language is not known gets `fallback`; by default French, then English. */
export function translatedMail(write: (lang: Lang) => MailText, fallback?: Lang): TranslatedMail {
  const version = (lang: Lang): MailText => {
    const { subject, body } = write(lang);
    return { subject, body: withGreeting(body.trimEnd(), lang) };
  };
  const versions = { fr: version('fr'), en: version('en') };
  if (fallback) return { ...versions[fallback], versions };
  return {
    subject: versions.fr.subject,
    body: `${versions.fr.body}\n\n---\n\n${versions.en.body}`,
    versions,
  };
}

/** For a notice whose French text is the legal one: everybody gets it, and all but French readers get the English summary too. An English reader's `links` open in English. */
export function frenchMailWithSummary(
  subject: Said,
  french: string,
  summary: string,
  links: readonly (string | null)[] = [],
): TranslatedMail {
  const fr = { subject: subject.fr, body: withGreeting(french, 'fr') };
  const body = `${fr.body}\n\n---\n\n${withGreeting(summary, 'en')}`;
  const english = body.replace(/\S+/g, (word) => (links.includes(word) ? linkIn('en', word) : word));
  return { subject: subject.fr, body, versions: { fr, en: { subject: subject.en, body: english } } };
}
