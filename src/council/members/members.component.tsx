import { inLang } from '#kit/base/i18n.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import type { AssemblyNow, HoldingNow } from '../model/assembly.rules.ts';
import { holdsOn } from '../model/holding.rules.ts';
import { begunWords, endedWords, memberWords } from './messages.ts';
import type { MembersFound } from './queries.ts';
import { substituteWords } from './substitutes.messages.ts';

/** The name of who sits, or why it is not there: erased, or kept to the assembly's own people. */
export function memberName(visit: Visit, members: Pick<MembersFound, 'people'>, personId: string): string {
  const w = inLang(memberWords, visit.lang);
  const card = members.people.get(personId);
  if (card?.name) return card.name;
  return card?.naming === 'own_organisation' ? w.nameKept : w.nameErased;
}

export function MemberName({
  visit,
  members,
  personId,
}: {
  visit: Visit;
  members: Pick<MembersFound, 'people'>;
  personId: string;
}) {
  const known = Boolean(members.people.get(personId)?.name);
  const name = memberName(visit, members, personId);
  return <span class={known ? undefined : 'muted'}>{name}</span>;
}

type Props = {
  readonly visit: Visit;
  readonly members: MembersFound;
  readonly rows: readonly HoldingNow[];
};

/** Who sits in the seat when its member is away, where somebody is named. */
export function SubstituteLine({ visit, members, number }: Omit<Props, 'rows'> & { number: number }) {
  const named = members.assembly.substitutes.find(
    (one) => one.number === number && holdsOn(one, members.day),
  );
  if (!named) return null;
  return (
    <>
      <br />
      <small>
        {substituteWords.substitute[visit.lang]}
        {visit.lang === 'fr' ? '\u00a0: ' : ': '}
        <MemberName visit={visit} members={members} personId={named.personId} />
      </small>
    </>
  );
}

/** Holdings one after the other, each with how it began and ended; linked to their seat, save on that seat's own page. */
export function HoldingsTable({
  visit,
  members,
  rows,
  caption,
  linked,
}: Props & { caption: string; linked: 'linked' | 'plain' }) {
  const w = inLang(memberWords, visit.lang);
  const { lang } = visit;
  const group = (id: string) => members.assembly.groups.find((one) => one.id === id)?.name ?? '';
  return (
    <DataTable
      id="holdings"
      caption={caption}
      dense
      rows={rows}
      columns={[
        { head: w.seat, cell: (row) => w.seatNumber(row.number) },
        {
          head: w.member,
          cell: (row) =>
            linked === 'linked' ? (
              <MemberLink visit={visit} members={members} held={row} />
            ) : (
              <MemberName visit={visit} members={members} personId={row.personId} />
            ),
        },
        { head: w.group, cell: (row) => group(row.groupId) },
        { head: w.from, cell: (row) => formatPartialDate(row.startsOn, lang) },
        { head: w.beganBy, cell: (row) => begunWords[row.begunBy][lang] },
        {
          head: w.ends,
          cell: (row) => (row.endsOn === null ? w.stillSits : formatPartialDate(row.endsOn, lang)),
        },
        { head: w.endedBy, cell: (row) => (row.endedBy === null ? '–' : endedWords[row.endedBy][lang]) },
      ]}
    />
  );
}

/** The member's name, leading to their seat: two members without a name here are told apart by the number. */
export function MemberLink({ visit, members, held }: Omit<Props, 'rows'> & { held: HoldingNow }) {
  const w = inLang(memberWords, visit.lang);
  return (
    <a href={seatHref(visit, members, held.number)}>
      <MemberName visit={visit} members={members} personId={held.personId} />
      <span class="visually-hidden">, {w.seatNumber(held.number)}</span>
    </a>
  );
}

/** The page of a seat, of the same assembly as this one. */
export function seatHref(visit: Visit, members: MembersFound, number: number): string {
  const asked = visit.url.searchParams.has('assemblee') ? `?assemblee=${members.assembly.slug}` : '';
  return visit.href(`/conseil/membres/${number}${asked}`);
}

/** Says that these members are fictitious, where they are. */
export function RehearsalNotice({
  visit,
  assembly,
}: {
  visit: Visit;
  assembly: Pick<AssemblyNow, 'standing'>;
}) {
  if (assembly.standing !== 'rehearsal') return null;
  const w = inLang(memberWords, visit.lang);
  return (
    <Notice kind="info">
      <p>
        <span class="notice-kind">{w.rehearsal}</span> {w.rehearsalHint}
      </p>
    </Notice>
  );
}
