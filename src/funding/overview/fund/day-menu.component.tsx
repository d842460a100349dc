import type { VNode } from 'preact';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Menu } from '#kit/ui/menu.tsx';
import type { Look } from '../../ledger/breakdown.rules.ts';
import { LookForm } from '../../ledger/position.component.tsx';
import { fundWords } from './messages.ts';

/** The day of the figures, in the header. It opens onto the form that changes it. */
export function DayMenu({ visit, look }: { readonly visit: Visit; readonly look: Look }): VNode {
  const label = fundWords.asOf[visit.lang](formatPartialDate(look.day, visit.lang));
  return (
    <Menu id="day-menu" icon="calendar" label={label} isActive={visit.url.searchParams.has('au')}>
      <LookForm visit={visit} look={look} />
    </Menu>
  );
}
