import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Fact } from '#kit/ui/fact.tsx';
import { membersImportWords } from './import.messages.ts';
import { renewalWords } from './renewal.messages.ts';
import type { ElectedRow, RenewalPlan } from './renewal.rules.ts';

interface Props {
  readonly visit: Visit;
  readonly plan: RenewalPlan;
  readonly seatsBefore: number;
}

function nameOf(row: ElectedRow): string {
  return row.known?.name ?? row.cells.name;
}

/** What a renewal changes: its figures, then who arrives, stays and leaves. */
export function RenewalChanges({ visit, plan, seatsBefore }: Props): VNode {
  const { lang } = visit;
  const w = inLang(renewalWords, lang);
  const { groupToCreate, emailUnknown } = inLang(membersImportWords, lang);
  const { asked, rows, leaving, corrected } = plan;
  const president = rows.find((row) => row.rank === 0);
  const facts: readonly (readonly [string, string | number])[] = [
    [w.day, formatPartialDate(asked.day, lang)],
    [w.seats, w.change(seatsBefore, asked.seats)],
    [w.vacant, asked.seats - rows.length],
    [w.president, president ? nameOf(president) : w.noPresident],
  ];
  const roleOf = ({ rank }: ElectedRow): string => {
    if (rank === null) return w.member;
    return rank === 0 ? w.president : w.vicePresident(rank);
  };
  const table = (id: 'arriving' | 'staying', listed: readonly ElectedRow[]): VNode =>
    listed.length === 0 ? (
      <p>{w[id](0)}</p>
    ) : (
      <DataTable
        id={id}
        caption={w[id](listed.length)}
        dense
        rows={listed}
        columns={[
          { head: w.name, cell: nameOf },
          { head: w.role, cell: roleOf },
          { head: w.group, cell: (row) => row.cells.group + (row.newGroup ? ` (${groupToCreate})` : '') },
          { head: w.seat, cell: (row) => row.number },
          { head: w.email, cell: (row) => row.known?.email ?? (row.cells.email || emailUnknown) },
        ]}
      />
    );
  return (
    <>
      {corrected && <p>{w.replaces(formatPartialDate(corrected.startsOn, lang))}</p>}
      <dl class="facts">
        {facts.map(([label, value]) => (
          <Fact key={label} term={label}>
            {value}
          </Fact>
        ))}
      </dl>
      {table(
        'arriving',
        rows.filter((row) => !row.stays),
      )}
      {table(
        'staying',
        rows.filter((row) => row.stays),
      )}
      {leaving.length === 0 ? (
        <p>{w.leaving(0)}</p>
      ) : (
        <DataTable
          id="leaving"
          caption={w.leaving(leaving.length)}
          dense
          rows={leaving}
          columns={[
            { head: w.name, cell: (one) => one.name ?? emailUnknown },
            { head: w.email, cell: (one) => one.email ?? emailUnknown },
          ]}
        />
      )}
    </>
  );
}
