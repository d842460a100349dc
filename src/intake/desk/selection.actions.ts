import { type EachResult, runForEach } from '#journal/action.ts';
import { sha256 } from '#kit/base/ids.ts';
import type { Result } from '#kit/base/result.ts';
import { type Submitted, submitted } from '#kit/fields/submitted.ts';
import type { FormRefusal } from '#kit/forms/faults.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { DeskKind, DeskList } from './rules.ts';

/** Runs a kind's action on each row, in one transaction: if a row is refused, none changes. */
export function examineEach<Row, Values>(
  visit: Visit,
  { kind, list }: { readonly kind: DeskKind<Row>; readonly list: DeskList<Row> },
  rows: readonly Row[],
  sent: Submitted<Values>,
  action: (visit: Visit, row: Row, sent: Submitted<Values>) => Promise<Result<unknown, FormRefusal<string>>>,
): Promise<EachResult<Row, FormRefusal<string>>> {
  const { lockOrder } = kind;
  const sorted = lockOrder ? rows.toSorted((a, b) => lockOrder(a).localeCompare(lockOrder(b))) : rows;
  return runForEach(visit.ctx, sorted, (ctx, row) =>
    action({ ...visit, ctx }, row, submitted(sent.values, sha256(`${sent.key} ${list.key(row)}`))),
  );
}
