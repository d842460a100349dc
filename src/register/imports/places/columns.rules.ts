// What the other columns and the other rows of a list add to the place of a row.
import type { Said } from '#kit/base/i18n.ts';
import { columnName } from '#kit/imports/answers.ts';
import { samplesOf } from '#kit/imports/column-values.ts';
import { type Ask, questionName } from '#kit/imports/questions.ts';
import type { ColumnChoice } from '#kit/imports/target.ts';
import type { StoredRows } from '#kit/tables/stored-rows.ts';
import { readPlace } from '#register/actors/actors/read-place.rules.ts';
import {
  holdsAreas,
  holdsCountries,
  holdsPlaces,
  namesOtherPlace,
  namesPlace,
} from '#register/actors/actors/town-column.rules.ts';
import { fieldOfHeading, type MappedColumn } from '#register/actors/model/import-fields.rules.ts';
import { majorCity } from '#register/actors/places/major-cities.rules.ts';

export interface PlacedColumn extends ColumnChoice, Pick<MappedColumn, 'placeRole'> {
  /** For an address that is also kept: the field of the private column that an earlier import created for it. */
  readonly keptIn?: string | undefined;
}

const words = {
  question: (column: string): Said => ({
    fr: `Prendre la commune dans la colonne ${column} quand aucune autre ne la donne ?`,
    en: `Take the town from column ${column} when no other column gives it?`,
  }),
  hint: {
    fr: 'Seule la commune paraît sur la fiche, jamais la rue.',
    en: 'Only the town appears on the profile, never the street.',
  },
  yes: { fr: 'Oui', en: 'Yes' },
  no: { fr: 'Non', en: 'No' },
} as const;

const rowsSampled = 200;
/** A list is international when this share of its towns are well-known cities abroad. */
const internationalShare = 0.05;

function isInternational(cells: readonly string[]): boolean {
  const abroad = cells.filter((commune) => majorCity(commune) && readPlace({ commune }).abroad);
  return abroad.length > cells.length * internationalShare;
}

function givesTown(column: PlacedColumn, isSuggested: boolean, ask: Ask): boolean {
  const answer = ask({
    name: questionName('town', column.index, column.heading),
    label: words.question(columnName(column)),
    hint: words.hint,
    options: [
      { value: 'yes', label: words.yes },
      { value: 'no', label: words.no },
    ],
    suggested: isSuggested ? 'yes' : 'no',
    remembered: true,
  });
  return answer === 'yes';
}

/** Sets each column's `placeRole`. A private column gives the public town only if the team agrees. */
export function withPlaceRoles(
  columns: readonly PlacedColumn[],
  all: StoredRows,
  ask: Ask,
): readonly PlacedColumn[] {
  if (columns.some(({ field }) => field === 'version' || field === 'commune_code')) return columns;
  const rows = all.slice(0, rowsSampled);
  const placing = columns.filter(({ field }) => field === 'commune' || field?.startsWith('address'));
  const unplaced = rows.filter(({ cells }) => !placing.some(({ index }) => cells[index]));
  let isAsked = false;
  const roleOf = (column: PlacedColumn): PlacedColumn['placeRole'] => {
    const { index, heading, field } = column;
    const cells = samplesOf(rows, index);
    if (placing.includes(column)) return isInternational(cells) ? 'international' : undefined;
    if (!field?.startsWith('column:') || namesOtherPlace(heading)) return undefined;
    if (holdsAreas(cells)) return 'area';
    if (holdsCountries(heading, cells)) return 'country';
    const given = samplesOf(unplaced, index);
    // The addresses of a trade fair's list may be mostly abroad.
    const isAddress =
      fieldOfHeading(heading) === 'address' && given.some((cell) => holdsPlaces(heading, [cell]));
    if (isAsked || !namesPlace(heading) || !(isAddress || holdsPlaces(heading, given))) return undefined;
    isAsked = true;
    // The only column of places goes to a new private column when somebody chose so.
    const isKeptPrivate = placing.length === 0 && field.endsWith(':new');
    return givesTown(column, !isKeptPrivate, ask) ? 'fallback' : undefined;
  };
  return columns.map((column) => {
    const placeRole = roleOf(column);
    return placeRole === column.placeRole ? column : { ...column, placeRole };
  });
}
