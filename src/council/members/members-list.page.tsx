import { inLang } from '#kit/base/i18n.ts';
import { may, mayWithAny } from '#kit/context/viewer.ts';
import { Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { List, ListColumn, Recipient } from '#kit/lists/list.ts';
import { memberPermissions } from '../core/permissions.ts';
import type { HoldingNow } from '../model/assembly.rules.ts';
import { holdsOn } from '../model/holding.rules.ts';
import { memberExportNames } from './export-names.rules.ts';
import { MemberLink, memberName, SubstituteLine } from './members.component.tsx';
import { memberWords } from './messages.ts';
import type { MembersFound } from './queries.ts';
import { answersSearch } from './search.rules.ts';
import { substituteWords } from './substitutes.messages.ts';

/** Who sits today, by seat. Only the assembly's secretariat gets their addresses, and may write to them. */
export function membersList(visit: Visit, members: MembersFound): List<HoldingNow> {
  const w = inLang(memberWords, visit.lang);
  const { assembly, today } = members;
  const keeps = mayWithAny(visit.viewer, memberPermissions, 'members.keep', assembly.organisationId);
  const name = (row: HoldingNow): string => memberName(visit, members, row.personId);
  return {
    path: '/conseil/membres',
    title: w.sitting,
    fileName: visit.lang === 'fr' ? 'membres' : 'members',
    exportNames: memberExportNames,
    count: w.count,
    rows: today.sitting.toSorted((a, b) => a.number - b.number),
    // The seat's next holder must not inherit a tick.
    key: (row) => row.id,
    name: (row) => `${name(row)}, ${w.seatNumber(row.number)}`,
    columns: columnsOf(visit, members, keeps),
    search: (row, text) => answersSearch({ number: row.number, name: name(row) }, text),
    sortedBy: 'siege',
    pageSize: 150,
    keptParameters: ['assemblee'],
    empty: {
      title: w.nobodySits,
      text: w.nobodySitsHint,
      action: keeps && { path: '/conseil/membres/1/installation', label: w.installIn(1) },
    },
    actions: keeps ? [{ path: '/conseil/membres/selection/groupe', label: w.changeGroup }] : [],
    recipients: keeps && (async (rows) => recipientsOf(visit, members, rows)),
  };
}

function columnsOf(visit: Visit, members: MembersFound, keeps: boolean): (ListColumn<HoldingNow> | false)[] {
  const w = inLang(memberWords, visit.lang);
  const { assembly, people, today } = members;
  const substitutes = new Map(
    assembly.substitutes.filter((one) => holdsOn(one, members.day)).map((one) => [one.number, one.personId]),
  );
  return [
    {
      type: 'text',
      id: 'nom',
      head: w.member,
      value: (row) => people.get(row.personId)?.name ?? null,
      cell: (row) => (
        <>
          <MemberLink visit={visit} members={members} held={row} />
          <SubstituteLine visit={visit} members={members} number={row.number} />
        </>
      ),
    },
    { type: 'number', id: 'siege', head: w.seat, summed: false, value: (row) => row.number },
    {
      type: 'choice',
      id: 'groupe',
      head: w.group,
      value: (row) => row.groupId,
      choices: assembly.groups.map((group) => ({ value: group.id, label: group.name })),
      filter: true,
    },
    { type: 'date', id: 'depuis', head: w.since, value: (row) => row.startsOn },
    {
      type: 'date',
      id: 'fin',
      head: w.leavesOn,
      value: (row) => row.endsOn,
      exportOnly: today.sitting.every((one) => one.endsOn === null),
    },
    {
      type: 'text',
      id: 'suppleant',
      head: substituteWords.substitute[visit.lang],
      value: (row) => people.get(substitutes.get(row.number) ?? '')?.name ?? null,
      exportOnly: true,
    },
    keeps && {
      type: 'text',
      id: 'courriel',
      head: w.email,
      value: (row) => people.get(row.personId)?.email ?? null,
      exportOnly: true,
    },
    members.communes.size > 0 && {
      type: 'text',
      id: 'commune',
      head: w.commune,
      value: (row) => members.communes.get(row.personId) ?? null,
    },
  ];
}

function recipientsOf(visit: Visit, members: MembersFound, rows: readonly HoldingNow[]): Recipient[] {
  if (!may(visit.viewer, memberPermissions, 'members.keep', members.assembly.organisationId))
    throw new Stop('FORBIDDEN');
  return rows.map(({ personId, number }) => {
    const email = members.people.get(personId)?.email;
    return {
      name: `${memberName(visit, members, personId)}, ${memberWords.seatNumber[visit.lang](number)}`,
      addresses: email ? [email] : [],
      personName: () => members.people.get(personId)?.name ?? null,
      organisation: members.assembly.name,
      showAddresses: true,
    };
  });
}
