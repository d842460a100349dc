// What the rows above gave to an actor, which a later row about it must find.
import { deserialize, serialize } from 'node:v8';
import type { CellValue } from '#kit/fields/field.ts';
import { TemporaryFile } from '#kit/files/temporary-file.ts';
import type { FieldValue } from '#register/actors/model/actor-fields.rules.ts';
import type { FigureContent } from '#register/actors/model/figure.rules.ts';
import type { StandingLink } from '#register/actors/model/import-plan.rules.ts';
import type { StandingSite } from '#register/actors/model/site.rules.ts';
import type { GivenValue } from '../read-row.rules.ts';

/** What stands of an actor, an indicator and a year, and who said it. */
export interface StandingFigure {
  readonly actor: string;
  readonly code: string;
  readonly year: string;
  readonly content: FigureContent;
  readonly sourceKey: string;
}

/** What an organisation's rows state, new or not. Its last row withdraws the rest of what the list gave before. */
export interface Stated {
  readonly values: GivenValue[];
  readonly figures: Pick<StandingFigure, 'code' | 'year' | 'content'>[];
  /** The indexes of the columns that are not blank. */
  readonly filled: Set<number>;
}

/** Each step of the plan adds to its own member. */
export interface Given {
  readonly values: FieldValue[];
  readonly stated: Stated;
  readonly links: StandingLink[];
  readonly sites: StandingSite[];
  readonly figures: StandingFigure[];
  /** The cents raised, by year. */
  readonly raised: Map<string, bigint>;
  /** The last value of each own column, by its index in the file. */
  readonly own: Map<number, CellValue>;
  /** For the same columns, as text, what had been typed in Totem; null if nothing had. */
  readonly typed: Map<number, string | null>;
}

export type GivenTo = (actor: string) => Given;

/** Memory holds the actors of one batch. Those that a later batch names wait in a file. */
export class GivenByRows {
  readonly #file: TemporaryFile;
  readonly #inBatch = new Map<string, Given>();
  readonly #waiting = new Map<string, { readonly position: number; readonly length: number }>();

  constructor(file: TemporaryFile = new TemporaryFile('list')) {
    this.#file = file;
  }

  readonly to: GivenTo = (actor) => {
    const known = this.#inBatch.get(actor);
    if (known) return known;
    const place = this.#waiting.get(actor);
    const given: Given = place
      ? deserialize(this.#file.read(place.position, place.length))
      : {
          values: [],
          stated: { values: [], figures: [], filled: new Set() },
          links: [],
          sites: [],
          figures: [],
          raised: new Map(),
          own: new Map(),
          typed: new Map(),
        };
    this.#waiting.delete(actor);
    this.#inBatch.set(actor, given);
    return given;
  };

  endBatch(isNamedLater: (actor: string) => boolean): void {
    for (const [actor, given] of this.#inBatch) {
      if (!isNamedLater(actor)) continue;
      const bytes = serialize(given);
      this.#waiting.set(actor, { position: this.#file.write(bytes), length: bytes.length });
    }
    this.#inBatch.clear();
  }
}
