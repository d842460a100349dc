import { readFile } from 'node:fs/promises';
import { type VotesVerdict, verifyVotes } from '#council/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import type { ExitCode, Io } from '../io.ts';

// What `totem verify --sitting` says of a recount, one sentence per vote.

export interface Place {
  readonly item: number;
  /** Null: a single candidacy, without a ballot. */
  readonly vote: number | null;
  /** Of a nomination; null for any other vote. */
  readonly round: number | null;
  readonly postNumber?: number | undefined;
  readonly title: string;
}

const frenchPlace = ({ item, vote, round, postNumber }: Place) => {
  if (round !== null)
    return `Point ${item}, ${postNumber ? `poste ${postNumber}, ` : ''}${round}${round === 1 ? 'er' : 'e'} tour`;
  return vote === null ? `Point ${item}, candidature unique` : `Point ${item}, scrutin ${vote}`;
};
const englishPlace = ({ item, vote, round, postNumber }: Place) => {
  if (round !== null) return `Item ${item}, ${postNumber ? `post ${postNumber}, ` : ''}round ${round}`;
  return vote === null ? `Item ${item}, single candidacy` : `Item ${item}, vote ${vote}`;
};
const more = (count: number, one: string, many: string) =>
  count === 0 ? '' : ` (${count === 1 ? one : many.replace('#', String(count))})`;
const frenchMore = (count: number) => more(count, 'et un autre écart', 'et # autres écarts');
const englishMore = (count: number) => more(count, 'and one more difference', 'and # more differences');

export const recountWords = {
  nothing: { fr: '—', en: '—' },
  wanted: { fr: 'attendu', en: 'wanted' },
  unreadable: {
    fr: (file: string, where: string) => `${file} : ce n’est pas un fichier de votes lisible (${where}).`,
    en: (file: string, where: string) => `${file}: this is no readable file of votes (${where}).`,
  },
  withoutStatutes: {
    fr: (file: string) =>
      `${file} : c’est l’ancien format, sans les statuts qui décident dans une association. Téléchargez de nouveau le fichier de cette séance.`,
    en: (file: string) =>
      `${file}: this is the old format, without the statutes that decide in an association. Download the file of this meeting again.`,
  },
  noVotes: { fr: 'Aucun scrutin clos dans ce fichier.', en: 'No closed vote in this file.' },
  conforms: {
    fr: (place: Place) => `${frenchPlace(place)} : conforme (${place.title})`,
    en: (place: Place) => `${englishPlace(place)}: conforms (${place.title})`,
  },
  differs: {
    fr: (place: Place, figure: string, published: string, recounted: string, others: number) =>
      `${frenchPlace(place)} : diffère (${place.title}). Premier écart, ${figure} : publié ${published}, recompté ${recounted}${frenchMore(others)}. Ce qui est publié ne découle pas des bulletins et des règles du fichier.`,
    en: (place: Place, figure: string, published: string, recounted: string, others: number) =>
      `${englishPlace(place)}: differs (${place.title}). First difference, ${figure}: published ${published}, recounted ${recounted}${englishMore(others)}. What is published does not follow from the ballots and the rules of the file.`,
  },
  differsFromJournal: {
    fr: (place: Place, figure: string, published: string, told: string, others: number) =>
      `${frenchPlace(place)} : le fichier ne dit pas ce que le journal a dit (${place.title}). ${figure} : fichier ${published}, journal ${told}${frenchMore(others)}.`,
    en: (place: Place, figure: string, published: string, told: string, others: number) =>
      `${englishPlace(place)}: the file does not tell what the journal told (${place.title}). ${figure}: file ${published}, journal ${told}${englishMore(others)}.`,
  },
  lawDiffers: {
    fr: (figure: string, published: string, made: string) =>
      `Règles : ${figure} n’est pas ce que donnent le régime et les statuts déclarés : écrit ${published}, ils donnent ${made}.`,
    en: (figure: string, published: string, made: string) =>
      `Rules: ${figure} is not what the profile and the declared statutes make: written ${published}, they make ${made}.`,
  },
  rowRewritten: {
    fr: (row: string, hash: string) =>
      `Journal, ligne ${row} : le texte a été changé, son empreinte n’est pas celle qui est écrite (${hash}).`,
    en: (row: string, hash: string) =>
      `Journal, row ${row}: its text was changed, its fingerprint is not the one written (${hash}).`,
  },
  eldest: {
    fr: (round: number, between: string, eldest: string | null) =>
      `  Égalité au ${round}e tour entre ${between} : le fichier dit ${eldest === null ? 'qu’ils ont le même âge' : `que l’aîné est ${eldest}`}. Les dates de naissance ne sont pas publiées : cela ne se recompte pas.`,
    en: (round: number, between: string, eldest: string | null) =>
      `  A tie at round ${round} between ${between}: the file says that ${eldest === null ? 'they are of the same age' : `the eldest is ${eldest}`}. Dates of birth are not published: that cannot be recounted.`,
  },
  and: { fr: ' et ', en: ' and ' },
  compareJournal: {
    fr: (rows: number, page: string, list: string) =>
      `${rows === 1 ? 'Une ligne' : `${rows} lignes`} du journal dans ce fichier, à comparer avec ${page} : ${list}`,
    en: (rows: number, page: string, list: string) =>
      `${rows === 1 ? 'One row' : `${rows} rows`} of the journal in this file, to compare with ${page}: ${list}`,
  },
  rowOf: {
    fr: (seq: number, hash: string) => `n° ${seq} ${hash}`,
    en: (seq: number, hash: string) => `no. ${seq} ${hash}`,
  },
} as const;

type Checked = Extract<VotesVerdict, { kind: 'checked' }>;
type Vote = Checked['votes'][number];
type Words = ReturnType<typeof wordsOf>;
const wordsOf = (io: Io) => inLang(recountWords, io.lang);

/**
 * `totem verify --sitting FILE`: counts the votes of a published sitting again, from the file alone (« - »: standard input).
 * Exit 0 when every vote conforms, 1 when a figure differs or the file cannot be read.
 */
export async function verifySitting(io: Io, file: string): Promise<ExitCode> {
  const w = wordsOf(io);
  const text = await textOf(io, file);
  const verdict = text === null ? ({ kind: 'unreadable', where: file } as const) : verifyVotes(text);
  if (io.json) io.out(JSON.stringify(verdict));
  if (verdict.kind !== 'checked') {
    const unread =
      verdict.kind === 'unreadable' ? w.unreadable(file, verdict.where) : w.withoutStatutes(file);
    if (!io.json) io.err(unread);
    return 1;
  }
  if (!io.json) for (const line of sentences(w, verdict)) io.out(line);
  return verdict.verdict === 'conforming' ? 0 : 1;
}

/** The law first, then each vote, then what to compare with the journal that everybody can read. */
function* sentences(w: Words, { law, votes, journal }: Checked): Generator<string> {
  for (const { name, published, recounted } of law)
    yield w.lawDiffers(name, figure(w, published), figure(w, recounted));
  for (const { name, recounted } of journal?.differences ?? [])
    yield w.rowRewritten(name.replace('journal.row ', ''), `${recounted}`.slice(0, 12));
  if (votes.length === 0) yield w.noVotes;
  for (const vote of votes) {
    yield voteSaid(w, vote);
    if (vote.eldest === null || vote.round === null) continue;
    yield w.eldest(vote.round, vote.eldest.between.join(w.and), vote.eldest.eldest);
  }
  if (journal === null || journal.rows.length === 0) return;
  const rows = journal.rows.map(({ seq, hash }) => w.rowOf(seq, hash.slice(0, 12)));
  yield w.compareJournal(rows.length, journal.page, rows.join(', '));
}

function voteSaid(w: Words, vote: Vote): string {
  const [first, ...others] = vote.differences;
  if (!first) return w.conforms(vote);
  const said = first.name.startsWith('journal.') ? w.differsFromJournal : w.differs;
  const name = first.name.replace(/^journal\./, '');
  return said(vote, name, figure(w, first.published), figure(w, first.recounted), others.length);
}

function figure(w: Words, value: Vote['differences'][number]['published']): string {
  if (value === null) return w.nothing;
  return value === 'wanted' ? w.wanted : `${value}`;
}

/** Null when the file is not there or is not UTF-8: refused rather than guessed. */
async function textOf(io: Io, file: string): Promise<string | null> {
  try {
    const bytes = file === '-' ? await gathered(io.input) : await readFile(file);
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes);
  } catch {
    return null;
  }
}

async function gathered(input: Io['input']): Promise<Uint8Array> {
  const parts: Uint8Array[] = [];
  for await (const part of input) parts.push(typeof part === 'string' ? Buffer.from(part) : part);
  return Buffer.concat(parts);
}
