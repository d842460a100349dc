import type { Said } from '#kit/base/i18n.ts';
import type { Result } from '#kit/base/result.ts';
import type { FieldRefusal } from '#kit/forms/form-reader.ts';
import { FormReader, rowsMax } from '#kit/forms/form-reader.ts';
import type { Form } from '#kit/http/form.ts';
import type { Objection } from '#kit/http/objection.ts';
import { seatsMax } from '../assemblies/new-assembly.rules.ts';
import type { PlannedItem, PlannedSpeech } from '../model/draft.rules.ts';

// The rehearsal: a fictitious assembly with the sizes of a real one, so that every rule can be tried live.

export interface RehearsalPlan {
  readonly groupSizes: readonly number[];
  readonly items: readonly PlannedItem[];
}

export function groupName(rank: number): string {
  return `Groupe ${rank} (fictif)`;
}

/** An item of a rehearsal, marked as such in its title. */
export function rehearsalItem(title: Said): PlannedItem {
  const fr = `${title.fr} (essai)`;
  return {
    title: { fr, en: `${title.en} (test)` },
    object: fr,
    subject: null,
    rapporteur: null,
    speeches: [],
  };
}

/** « repetition », « repetition-2 »…: the address of the nth rehearsal. */
export function rehearsalSlug(rank: number): string {
  return rank === 1 ? 'repetition' : `repetition-${rank}`;
}

export function rehearsalTitle(rank: number): Said {
  const mark = rank === 1 ? '' : ` n° ${rank}`;
  return {
    fr: `Séance d’essai${mark} (sièges fictifs)`,
    en: `Test meeting${rank === 1 ? '' : ` no. ${rank}`} (fictitious seats)`,
  };
}

type PlanRefusal = 'TOO_MANY_SEATS' | 'ROW_EMPTY';

/** Reads the rehearsal form and reports every fault. `subjects` are the dossiers that its author may attach. */
export function readRehearsalPlan(
  form: Form,
  subjects: readonly string[],
): Result<RehearsalPlan, Objection<FieldRefusal | PlanRefusal>> {
  const read = new FormReader<PlanRefusal>(form);
  const rows = { group: read.rows('group', 1), item: read.rows('item', 1) };
  const groupSizes = rows.group.map((row) => read.count(`${row}seats`, 1, seatsMax));
  if (groupSizes.reduce((sum, size) => sum + size, 0) > seatsMax)
    read.object(null, 'TOO_MANY_SEATS', { text: String(seatsMax) });
  // A speech refers to rows as the form numbers them, whereas ranks skip the rows left blank.
  const rankOf = (row: string, name: 'group' | 'item'): number => {
    const rank = rows[name].indexOf(`${name}-${read.count(row + name, 1, rowsMax)}-`) + 1;
    if (rank === 0) read.object(row + name, 'ROW_EMPTY');
    return rank;
  };
  const speeches = read.rows('speech').map((row) => {
    const itemRank = rankOf(row, 'item');
    const groupRank = read.has(`${row}group`) ? rankOf(row, 'group') : null;
    const speech: PlannedSpeech = {
      kind: groupRank === null ? 'presentation' : 'group',
      groupRank,
      speaker: markedFictitious(read.text(`${row}speaker`)),
      quotaS: read.count(`${row}minutes`, 1, 180) * 60,
    };
    return { itemRank, speech };
  });
  const items = rows.item.map((row, index): PlannedItem => {
    const { title, object } = rehearsalItem(read.said(`${row}title`));
    return {
      title,
      object: read.has(`${row}object`) ? `${read.text(`${row}object`, 1000)} (essai)` : object,
      subject: read.has(`${row}subject`) ? read.choice(`${row}subject`, subjects) : null,
      rapporteur: read.has(`${row}rapporteur`) ? markedFictitious(read.text(`${row}rapporteur`)) : null,
      speeches: speeches.filter((one) => one.itemRank === index + 1).map((one) => one.speech),
    };
  });
  return read.result({ groupSizes, items });
}

/** A rehearsal is public, so it must not seem to quote a real person. */
function markedFictitious(name: string): string {
  return name.endsWith('(fictif)') ? name : `${name} (fictif)`;
}
