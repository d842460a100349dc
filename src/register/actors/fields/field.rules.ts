import type { ChoiceColour } from '#kit/base/colours.ts';
import type { Lang, Said } from '#kit/base/i18n.ts';
import type { Field as BaseField, CellValue } from '#kit/fields/field.ts';
import type { FormerSector } from '../model/sector-names.rules.ts';
import type { FieldType } from '../model/shipped-fields.rules.ts';
import type { PlaceAbroad } from '../places/abroad.rules.ts';

/** An actor with the value of each field, private ones included: show only what a `Field` reads from it. */
export interface StoredActor {
  readonly id: string;
  readonly slug: string;
  readonly rank: number;
  readonly values: Readonly<Record<string, CellValue>>;
}

/**
 * One field of an actor: shipped, or a column of the territory's own. Its key is `name`, `kind`… or `col_3` for an own column, and
 * says nothing of a private name. A town's value is "Sète (34301)".
 */
export interface Field extends BaseField {
  /** On the field of sectors. */
  readonly formerSectors?: readonly FormerSector[];
  /** On the town of a territory abroad: the city that a typed text names, unless it is a French commune. */
  readonly cityAbroad?: (text: string) => PlaceAbroad | null;
  readonly type: FieldType;
  readonly own: boolean;
  /** An own column that the table shows only when asked. */
  readonly hidden?: boolean;
  /** An import created it, and the team has neither shown nor published it. */
  readonly isOutOfForms?: boolean;
  readonly editable: boolean;
  read(actor: Pick<StoredActor, 'values'> & Partial<StoredActor>): CellValue;
  /** What the table shows in place of a missing value, such as Sirene's bracket for a headcount. */
  standIn?(actor: Pick<StoredActor, 'values'>, lang: Lang): string;
}

export interface OwnChoice {
  readonly code: string;
  readonly name: string;
  /** Absent until the team translates it. */
  readonly nameEn?: string | undefined;
  readonly removed: boolean;
  /** Absent until the team picks one. */
  readonly colour?: ChoiceColour;
}

/** A column of the territory's own, as it is stored. */
export interface OwnColumn {
  readonly id: string;
  readonly key: string;
  readonly label: Said;
  readonly type: FieldType;
  readonly choices: readonly OwnChoice[];
  readonly public: boolean;
  readonly hidden?: boolean;
  readonly imported?: boolean;
  readonly removed: boolean;
}
