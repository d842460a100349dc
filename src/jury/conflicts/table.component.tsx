import type { ComponentChildren, VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { type Ground, groundNames } from './find-conflicts.rules.ts';
import { conflictTableWords } from './messages.ts';

interface Listed {
  readonly origin: string;
  readonly ground: Ground;
  readonly reason: string;
  readonly at?: Date;
}

interface Props<Row> {
  readonly lang: Lang;
  readonly rows: readonly Row[];
  /** What this kind of call names its jurors. */
  readonly jurorHead: string;
  juror(row: Row): ComponentChildren;
  /** False on the page of one application. */
  readonly application: ((row: Row) => ComponentChildren) | false;
  origin(row: Row): string;
  readonly action?: ((row: Row) => ComponentChildren) | undefined;
  readonly empty?: string;
}

/** The conflicts of any jury. One that Totem found names its ground before its proof. */
export function ConflictTable<Row extends Listed>(props: Props<Row>): VNode {
  const { lang, rows, jurorHead, juror, application, origin, action, empty } = props;
  const w = inLang(conflictTableWords, lang);
  const reasonOf = (row: Row): string =>
    row.origin === 'computed' ? w.found(groundNames[row.ground][lang], row.reason) : row.reason;
  return (
    <DataTable<Row>
      caption={w.title}
      hideCaption
      id="conflicts"
      {...(empty === undefined ? {} : { empty })}
      rows={rows}
      columns={[
        { head: jurorHead, cell: juror },
        application && { head: w.application, cell: application },
        { head: w.reason, text: true, cell: reasonOf },
        { head: w.origin, cell: origin },
        rows.some((row) => row.at) && { head: w.since, cell: ({ at }) => at && formatDay(at, lang) },
        action !== undefined && { head: w.actions, text: true, cell: action },
      ]}
    />
  );
}
