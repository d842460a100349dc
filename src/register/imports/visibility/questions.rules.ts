// Asks what a file makes public: its organisations, its tags and its accounts.

import { counted } from '#kit/base/grammar.ts';
import type { Said } from '#kit/base/i18n.ts';
import { mapWithPauses, withFewerRepeats } from '#kit/base/sequence.ts';
import { columnName } from '#kit/imports/answers.ts';
import { mailRefusalField } from '#kit/imports/mail-refusals/columns.ts';
import { type Ask, questionName } from '#kit/imports/questions.ts';
import type { Review } from '#kit/imports/review.ts';
import { type Choices, type ColumnChoice, fieldOf, type ImportTarget } from '#kit/imports/target.ts';
import { chosenValue } from '#kit/imports/values.ts';
import { isAccounts } from '#register/actors/figures/data/fact.rules.ts';
import type { MappedColumn } from '#register/actors/model/import-fields.rules.ts';
import { holdsTags } from '#register/actors/model/tags.rules.ts';
import { raisedField, raisedToDateField } from '../column-values.rules.ts';
import { isDuesColumn } from '../dues/columns.rules.ts';
import { factsTarget, isFactType, readTypeOrKind } from '../facts-target.rules.ts';
import { dataRows } from '../new-columns.rules.ts';
import { ownOf } from '../own-columns.rules.ts';
import { noYear } from '../proposals/figure-years.rules.ts';
import {
  hasUnknownStatus,
  marksTeamRows,
  readStatus,
  type StatusColumn,
  statusColumn,
  statusKey,
  statusValuesMax,
} from './rules.ts';

const words = {
  companies: {
    fr: 'Les nouvelles organisations de ce fichier vont-elles dans l’annuaire public ?',
    en: 'Do this file’s new organisations go in the public directory?',
  },
  companiesHint: {
    fr: 'Celles que Totem connaît déjà gardent leur visibilité.',
    en: 'Those that Totem already knows keep their visibility.',
  },
  allPublic: { fr: 'Oui, toutes', en: 'Yes, all of them' },
  allTeam: { fr: 'Non, seule l’équipe les voit', en: 'No, only the team sees them' },
  byColumn: (heading: string): Said => ({
    fr: `Cela dépend de la colonne « ${heading} »`,
    en: `It depends on the column “${heading}”`,
  }),
  value: (heading: string, text: string, count: number): Said => ({
    fr: `${heading} : ${text ? `« ${text} »` : 'cellule vide'} (${counted(count, 'fr', 'ligne')})`,
    en: `${heading}: ${text ? `“${text}”` : 'blank cell'} (${counted(count, 'en', 'row')})`,
  }),
  valueUnknown: {
    fr: 'Cette valeur ne dit pas si ces organisations sont publiques.',
    en: 'This value does not say whether these organisations are public.',
  },
  public: { fr: 'Dans l’annuaire public', en: 'In the public directory' },
  team: { fr: 'Équipe seulement', en: 'Team only' },
  accounts: {
    fr: 'Qui peut voir le chiffre d’affaires et les autres comptes de ce fichier ?',
    en: 'Who can see the turnover and other accounts in this file?',
  },
  accountsHint: {
    fr: 'Les chiffres déjà enregistrés ne changent pas. Vous pourrez modifier ce choix dans le tableau, pour une sélection.',
    en: 'Figures that are already stored do not change. You can change this choice later in the table, for a selection.',
  },
  tags: { fr: 'Qui peut voir les mots-clés de cette liste ?', en: 'Who can see this list’s tags?' },
  tagsHint: (headings: string): Said => ({
    fr: `Colonnes : ${headings}. Publics, ils servent à chercher et à filtrer dans l’annuaire.`,
    en: `Columns: ${headings}. Public tags can be searched and filtered in the directory.`,
  }),
  confidential: { fr: 'L’équipe seulement (confidentiel)', en: 'Only the team (confidential)' },
  published: { fr: 'Tout le monde (public)', en: 'Everyone (public)' },
} as const;

const describedFields = /^(?:name|other_names|slug|version|commune|address|contact_|source_|link_|figure:)/;

async function statusColumns({ choices, rows }: Review): Promise<StatusColumn[]> {
  const data = await dataRows(choices, rows);
  const found = await mapWithPauses(choices.columns, ({ index, heading, field }) => {
    if (field === mailRefusalField.name) return [];
    if (describedFields.test(field ?? '') || field?.startsWith('summary_')) return [];
    return statusColumn(index, heading, data.column(index)) ?? [];
  });
  return found.flat();
}

function valueQuestion(index: number, key: string): string {
  return questionName('visibility', index, key);
}

/** `inDoubt` is suggested for a value that says nothing of visibility. Without it, the import waits for an answer. */
function askValues({ index, heading, values }: StatusColumn, ask: Ask, inDoubt?: string): void {
  for (const [key, { text, count }] of values) {
    const read = readStatus(heading, key);
    ask({
      name: valueQuestion(index, key),
      label: words.value(heading, text, count),
      hint: read === undefined ? words.valueUnknown : undefined,
      options: (['public', 'team'] as const).map((value) => ({ value, label: words[value] })),
      suggested: read ?? inDoubt,
      remembered: true,
    });
  }
}

/** Nothing is preselected where a column may mark prospects and Totem cannot tell which. */
async function askCompanies(review: Review, isPublicSource: boolean): Promise<void> {
  const { ask } = review.questions;
  const all = await statusColumns(review);
  const offered = all.filter(({ values }) => values.size <= statusValuesMax);
  const isExport = review.choices.columns.some(({ field }) => field === 'version');
  const stated = all.filter(
    (one) => isExport && /^(?:Visibilité de la fiche|Profile visibility)$/.test(one.heading),
  );
  const marking = (stated.some(marksTeamRows) ? stated : all).filter(marksTeamRows);
  // An export's rows are seldom new, so it does not wait for an answer.
  const inDoubt = isExport ? 'team' : undefined;
  const [only] = marking.length === 1 ? marking.filter((one) => offered.includes(one)) : [];
  const isDoubtful = marking.length > 0 || (!isPublicSource && all.some(hasUnknownStatus));
  const isLikely = (one: StatusColumn): boolean => marksTeamRows(one) || hasUnknownStatus(one);
  const answer = ask({
    name: 'visibility',
    label: words.companies,
    hint: words.companiesHint,
    options: [
      { value: 'public', label: words.allPublic },
      { value: 'team', label: words.allTeam },
      ...offered
        .filter((one) => one.values.size > 1 || isLikely(one))
        .map((one) => ({ value: `column-${one.index}`, label: words.byColumn(columnName(one)) })),
    ],
    suggested: only ? `column-${only.index}` : isDoubtful ? inDoubt : 'public',
  });
  const chosen = offered.find(({ index }) => answer === `column-${index}`);
  if (chosen) askValues(chosen, ask, inDoubt);
}

/** Funds raised are no accounts: they are public, as when they are typed in the table. Dues are never public. */
function isAccountsColumn(target: ImportTarget, column: Pick<ColumnChoice, 'field'>): boolean {
  return (
    fieldOf(target, column)?.type === 'amount' &&
    !isDuesColumn(column) &&
    column.field !== raisedField &&
    column.field !== raisedToDateField
  );
}

function holdsAccounts({ target, choices: { columns, answers }, rows }: Review): boolean {
  if (target !== factsTarget)
    return columns.some((one) => isAccountsColumn(target, one) && one.year !== noYear);
  const isOfAccounts = (name: string | null = null): boolean => isFactType(name) && isAccounts(name);
  const namesAccounts = (column: ColumnChoice): boolean =>
    (column.field === 'type' || column.field === 'kind') &&
    withFewerRepeats(rows.column(column.index)).some((cell) =>
      isOfAccounts(chosenValue(column, cell) ?? readTypeOrKind(cell)),
    );
  const named = [answers['factType'], ...columns.map(({ field }) => field)];
  return !answers['confidential'] && (named.some(isOfAccounts) || columns.some(namesAccounts));
}

function isNewTags({ heading, field }: Pick<ColumnChoice, 'heading' | 'field'>): boolean {
  const own = ownOf(field);
  return own?.key === null && holdsTags(heading, own.type);
}

/** Among a file's answers, the indexes of the columns whose existing private column of tags may become public. No form sets it. */
export const earlierTagsField = 'earlierTags';

function isEarlierTags({ index }: Pick<ColumnChoice, 'index'>, { answers }: Choices): boolean {
  return answers[earlierTagsField]?.split(' ').includes(String(index)) ?? false;
}

export function askTags({ target, choices, questions }: Review): void {
  const columns = choices.columns.filter((one) => isNewTags(one) || isEarlierTags(one, choices));
  if (target === factsTarget || columns.length === 0) return;
  questions.ask({
    name: 'tags',
    label: words.tags,
    hint: words.tagsHint(columns.map(columnName).join(', ')),
    options: [
      { value: 'public', label: words.published },
      { value: 'team', label: words.team },
    ],
    suggested: 'public',
  });
}

export async function askVisibility(review: Review, isPublicSource: boolean): Promise<void> {
  if (review.target !== factsTarget) await askCompanies(review, isPublicSource);
  if (isPublicSource) askTags(review);
  if (!holdsAccounts(review)) return;
  review.questions.ask({
    name: 'accounts',
    label: words.accounts,
    hint: words.accountsHint,
    options: [
      { value: 'confidential', label: words.confidential },
      { value: 'public', label: words.published },
    ],
    suggested: isPublicSource ? 'public' : 'confidential',
  });
}

/** The columns of a list of organisations, with the answers written into them. */
export function withVisibility(
  columns: readonly MappedColumn[],
  { target, choices, rows }: Pick<Review, 'target' | 'choices' | 'rows'>,
): MappedColumn[] {
  const { answers } = choices;
  return columns.map((column) => {
    const { index, field, figure, own } = column;
    const chosen = choices.columns[index];
    if (own && chosen && answers['tags'] === 'public' && answers['visibility'] !== `column-${index}`) {
      if (isNewTags(chosen)) return { ...column, own: { ...own, isPublic: true } };
      if (isEarlierTags(chosen, choices)) return { ...column, own: { ...own, becomesPublic: true } };
    }
    const isAmount = isAccountsColumn(target, choices.columns[index] ?? { field: null });
    if (figure && isAmount && answers['accounts'] === 'confidential')
      return { ...column, figure: { ...figure, confidential: true } };
    if (answers['visibility'] === 'team' && field === 'name') return { ...column, publicValues: [] };
    if (answers['visibility'] !== `column-${index}`) return column;
    const isPublic = (key: string): boolean => answers[valueQuestion(index, key)] === 'public';
    const keys = withFewerRepeats(rows.column(index)).map(statusKey);
    return { ...column, publicValues: [...new Set(keys.filter(isPublic))] };
  });
}
