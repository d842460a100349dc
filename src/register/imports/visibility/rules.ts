// Which rows of a list go in the directory, and whether its accounts are public.

import { parseBoolean } from '#kit/base/boolean.ts';
import { plainWords, tidyValue } from '#kit/base/text.ts';
import { mostly } from '#kit/imports/column-values.ts';
import { withoutPageLinks } from '#kit/imports/rows.ts';
import type { Visibility } from '#register/actors/core/visibility.rules.ts';
import type { MappedColumn } from '#register/actors/model/import-fields.rules.ts';
import type { ImportSource } from '#register/actors/model/import-plan.rules.ts';
import type { RowRemark } from '#register/actors/model/import-row.rules.ts';

/** A source that anybody can read has an address or a licence. */
export function citesPublicSource({ url, licence }: Pick<ImportSource, 'url' | 'licence'>): boolean {
  return url !== null || licence !== null;
}

/** The same for a value however it is written: "checked", « oui » and « x » are all `yes`. */
export function statusKey(cell: string): string {
  const text = tidyValue(withoutPageLinks(cell));
  const tick = /^x$/i.test(text) ? true : parseBoolean(text);
  if (tick !== null) return tick ? 'yes' : 'no';
  return plainWords(text) || text;
}

const teamWords =
  /\b(?:prospects?|prospection|leads?|pistes?|suspects?|cibles?|a (?:contacter|rencontrer|qualifier|demarcher|prospecter)|to contact|equipe seulement|team only|ne pas publier|non publiee?s?|do not publish|unpublished|stealth|confidentiel(?:le)?s?|confidential|masquee?s?|hidden)\b/;
/** A company's trade, among its sectors or keywords. */
const leadTrade = /\b(?:generation|gestion) de leads?\b|\bleads? (?:gen|generation|management)\b/;
const publicWords =
  /^(?:adherente?s?|membres?|members?|cliente?s?|customers?|partenaires?|partners?|alumni|laureate?s?|labellisee?s?|public|publique|publiee?|published|visible|(?:dans l )?annuaire)(?: (?:acti(?:f|ve)|a jour|\d{4}))?$/;
/** A legal form or a state of activity says nothing about the team's dealings with the company. */
const describingWords =
  /^(?:sasu?|sarl|eurl|sa|sci|scop|scic|snc|ei|gie|association|acti(?:f|ve)|en activite|(?:ferme|cesse|radie|liquide)e?|closed|operating|acquired|ipo|a|c|)$/;
const statusHeading =
  /\b(?:statuts?|status|etat|relation|relationship|pipeline|lifecycle|cycle de vie|visibilite|visibility)\b/;
const publishHeading = /\b(?:publier|publiee?|publish|published|visible|annuaire|directory|afficher)\b/;

/** Only what is certain; undefined for anything else. In a column of ticks, the heading says what a tick means. */
export function readStatus(heading: string, key: string): Visibility | undefined {
  const title = plainWords(heading);
  if (key === 'yes' || key === 'no' || key === '') {
    if (teamWords.test(title)) return key === 'yes' ? 'team' : 'public';
    return publishHeading.test(title) ? (key === 'yes' ? 'public' : 'team') : undefined;
  }
  if (teamWords.test(key) || /^(?:privee?|private)$/.test(key)) return 'team';
  return publicWords.test(key) ? 'public' : undefined;
}

export interface StatusColumn {
  readonly index: number;
  readonly heading: string;
  /** By `statusKey`, with the value as it is first written. */
  readonly values: ReadonlyMap<string, { readonly text: string; readonly count: number }>;
}

/** More values than this are not asked about one by one. */
export const statusValuesMax = 30;

/** A column of short words or ticks, which may tell the directory's rows from the others. Null for any other. */
export function statusColumn(index: number, heading: string, cells: Iterable<string>): StatusColumn | null {
  const written = new Map<string, number>();
  // A note among statuses does not hide the prospects.
  const notesMax = statusHeading.test(plainWords(heading)) ? 3 : 0;
  let notes = 0;
  for (const cell of cells) {
    const count = written.get(cell) ?? 0;
    if (count === 0 && withoutPageLinks(cell).length > 80 && ++notes > notesMax) return null;
    written.set(cell, count + 1);
    if (written.size - Number(written.has('')) > 500) return null;
  }
  const filled = [...written.keys()].filter(Boolean);
  const isOther = (['email', 'website', 'phone', 'date', 'number'] as const).some((kind) =>
    mostly(kind, filled),
  );
  if (filled.length === 0 || (isOther && !mostly('yes-no', filled))) return null;
  const values = new Map<string, { text: string; count: number }>();
  for (const [cell, same] of written) {
    const key = statusKey(cell);
    const { text = tidyValue(withoutPageLinks(cell)), count = 0 } = values.get(key) ?? {};
    values.set(key, { text, count: count + same });
  }
  return { index, heading, values };
}

/** Whether some of the column's rows are certainly not for the directory. « Privé » alone may be a sector or a kind of company. */
export function marksTeamRows({ heading, values }: StatusColumn): boolean {
  const keys = [...values.keys()];
  const rowsOf = (some: readonly string[]): number =>
    some.reduce((sum, key) => sum + (values.get(key)?.count ?? 0), 0);
  const others = keys.filter((key) => !['yes', 'no', ''].includes(key));
  const isTicks = rowsOf(others) * 2 <= rowsOf(['yes', 'no']);
  const isAboutVisibility = /\b(?:visib|publi|confiden)/.test(plainWords(heading));
  if (isTicks || isAboutVisibility) return keys.some((key) => readStatus(heading, key) === 'team');
  return keys.some((key) => teamWords.test(key.replace(leadTrade, '')));
}

/** Whether the column is a status with a value that Totem does not understand. */
export function hasUnknownStatus({ heading, values }: StatusColumn): boolean {
  const title = plainWords(heading);
  return (
    statusHeading.test(title) &&
    !/juridique|legal|administrati|operating|cotisation|paiement|payment/.test(title) &&
    [...values.keys()].some((key) => !describingWords.test(key) && readStatus(heading, key) === undefined)
  );
}

/** Gives a row's visibility, as it was chosen for the file. */
export function rowVisibility(columns: readonly MappedColumn[]): (cells: readonly string[]) => Visibility {
  const { index = -1, publicValues } = columns.find((one) => one.publicValues) ?? {};
  if (publicValues === undefined) return () => 'public';
  return (cells) => (publicValues.includes(statusKey(cells[index] ?? '')) ? 'public' : 'team');
}

/** Whether a planned row creates an organisation that only the team sees. */
export function isTeamOnly({ remarks }: { readonly remarks: readonly RowRemark[] }): boolean {
  return remarks.some(({ code }) => code === 'TEAM_ONLY');
}

/** Whether an import makes public a column of tags that exists already. */
export function publishesTags(columns: readonly MappedColumn[]): boolean {
  return columns.some(({ own }) => own?.becomesPublic);
}
