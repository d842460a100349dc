// What the rows of a note's form do to the dossier's commitments.
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { compareRow, matchRows } from './matching.rules.ts';
import { isRequest } from './requests.rules.ts';
import {
  commitmentOf,
  type Pledge,
  type PledgeRow,
  rowOf,
  termsOf,
  withKnownTerms,
  withTerms,
} from './rules.ts';

export interface NoteAnswers {
  readonly council: string;
  readonly project: string;
  readonly pledges: readonly PledgeRow[];
  /** The new rows are none of the dossier's commitments, however much they resemble them. */
  readonly areDistinct: boolean;
}

export interface SavingPlan {
  /** To add to the dossier, or to correct there. */
  readonly revised: readonly Pledge[];
  readonly requests: readonly Pledge[];
}

export type SavingRefusal = 'PLEDGE_GONE' | 'PLEDGE_RESEMBLES';

interface Known {
  /** The note's pledges before this form. */
  readonly shown: readonly Pledge[];
  /** The council's commitments. */
  readonly own: readonly Pledge[];
  readonly newId: () => string;
}

function contradicts(row: PledgeRow, pledge: Pledge): boolean {
  const known = rowOf(pledge);
  return (['kind', 'amountCents', 'due'] as const).some(
    (key) => row[key] !== null && known[key] !== null && row[key] !== known[key],
  );
}

function newPledge(row: PledgeRow, council: string, id: string): Pledge {
  return { ...commitmentOf(row, council), id, recorded: null };
}

export function planRequests({ council, pledges: rows }: NoteAnswers, { own, newId }: Known): SavingPlan {
  const matches = matchRows(rows, own);
  const asked = rows.map((row) => {
    const pledge = matches.get(row);
    return pledge ? withKnownTerms(pledge, row) : newPledge(row, council, newId());
  });
  return { revised: [], requests: asked.filter(isRequest) };
}

/** A row that is sent as it was shown changes nothing. A commitment that is typed again is not doubled. */
export function planRevisions(
  { council, pledges: rows, areDistinct }: NoteAnswers,
  { shown, own, newId }: Known,
): Result<SavingPlan, SavingRefusal> {
  const revised: Pledge[] = [];
  const requests: Pledge[] = [];
  const added: PledgeRow[] = [];
  for (const row of rows) {
    const isUnchanged = (one: Pledge): boolean => termsOf(rowOf(one)) === termsOf(row);
    const pledge = shown.find((one) => (row.id ? one.id === row.id : !one.recorded && isUnchanged(one)));
    if (!pledge && row.id) return refuse('PLEDGE_GONE');
    if (!pledge) added.push(row);
    else if (!isUnchanged(pledge)) revised.push(withTerms(pledge, row));
    else if (isRequest(pledge)) requests.push(pledge);
  }
  const unseen = areDistinct ? [] : own.filter(({ id }) => !rows.some((row) => row.id === id));
  const matches = matchRows(added, unseen);
  for (const row of added) {
    const pledge = matches.get(row);
    const isDoubtful = pledge
      ? contradicts(row, pledge)
      : unseen.some((one) => compareRow(row, one) === 'ask');
    if (isDoubtful) return refuse('PLEDGE_RESEMBLES');
    revised.push(pledge ? withKnownTerms(pledge, row) : newPledge(row, council, newId()));
  }
  return ok({ revised, requests });
}
